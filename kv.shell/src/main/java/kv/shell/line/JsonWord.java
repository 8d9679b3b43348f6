package kv.shell.line;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A JSON value in a command line: JSON tokens and variables, from a bracket to the one that closes
/// it. The order of the tokens is hardly checked, because JSON with a surplus comma must keep its
/// quotes too.
///
/// @param end index after the last token
/// @param depth the number of brackets that are still open at `end`
public record JsonWord(int end, int depth) {

    private static final String STRING = "\"(?:[^\"\\\\\n]|\\\\.)*+\"";
    static final Pattern TOKEN = token("\\s", "\\z");
    /// The tokens if a line feed is the end of the text.
    static final Pattern TOKEN_IN_LINE = token("[\\s&&[^\n]]", "\n|\\z");

    /// A brace needs a name and a colon after it, because `{"a b"}` is a shell's quoting.
    private static Pattern token(String blank, String end) {
        return Pattern.compile(STRING + "|[\\[\\]},:]|" + blank + "++"
                + "|\\{(?=" + blank + "*+(?:}|" + end + "|" + STRING + blank + "*+(?::|" + end
                + ")))|-?\\d[\\d.eE+-]*+|true|false|null|\\$\\w++|\\$\\{\\w++}");
    }

    /// Reads tokens until all brackets are closed, or something else follows.
    ///
    /// @param open the number of brackets that earlier lines have left open
    public static JsonWord scan(String text, int start, int open) {
        Matcher token = TOKEN.matcher(text);
        int end = start;
        int depth = open;
        while ((depth > 0 || end == start) && token.region(end, text.length()).lookingAt()) {
            char first = text.charAt(end);
            depth += isBracket(first) ? 1 : first == '}' || first == ']' ? -1 : 0;
            end = token.end();
        }
        return new JsonWord(end, depth);
    }

    /// The number of brackets that a further line can close; 0 if the JSON ends before the text.
    public int openBracketCount(String text) {
        return end == text.length() ? depth : 0;
    }

    static boolean isBracket(char c) {
        return c == '{' || c == '[';
    }
}
