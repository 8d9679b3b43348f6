package kv.client.manual;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the plain text of a help to Markdown that also fits into a table's cell. Stateless.
public final class MarkdownText {

    /// Markdown would make a link of a URL, and some renderers join the dashes of a flag.
    private static final Pattern CODE_OR_MARKUP = Pattern.compile(
            "(?<code>(?<![\\w-])--[a-z][\\w-]*|\\b[a-z0-9]+://[^\\s,;)|]*[^\\s,;)|.])"
                    + "|[\\\\`*\\[\\]<&|]|(?<!\\w)_");

    private MarkdownText() {
    }

    /// Returns Markdown that shows the text as it is, with flags and URLs as code.
    public static String of(String text) {
        return CODE_OR_MARKUP.matcher(text.replace("\n", " ")).replaceAll(match ->
                Matcher.quoteReplacement(match.group("code") == null
                        ? escape(match.group()) : code(match.group())));
    }

    /// Returns the text as code. Renderers disagree about `|` in a cell's code, except as HTML.
    public static String code(String text) {
        if (text.isEmpty()) {
            return "";
        }
        return text.contains("|")
                ? "<code>" + text.replace("|", "&#124;") + "</code>" : "`" + text + "`";
    }

    private static String escape(String sign) {
        return switch (sign) {
            case "<" -> "&lt;";
            case "&" -> "&amp;";
            default -> "\\" + sign;
        };
    }
}
