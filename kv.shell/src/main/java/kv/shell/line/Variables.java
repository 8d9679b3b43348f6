package kv.shell.line;

import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds `$name` and `${name}` in a text. They are text, too, if no variable has this name.
///
/// @param values the values by their names
public record Variables(Map<String, String> values) {

    /// The error for an argument that is an empty variable without quotes. With an empty argument,
    /// `del $p --prefix` would delete all keys; without it, `del $from $to` another key.
    public static final String EMPTY =
            "a variable is empty: give it a value, or put double quotes around it";

    private static final Pattern REFERENCE =
            Pattern.compile("\\$(?:([A-Za-z_][A-Za-z0-9_]*)|\\{([A-Za-z_][A-Za-z0-9_]*)})");
    /// JSON's escaped backslash, or a reference with or without a backslash before it.
    private static final Pattern IN_JSON = Pattern.compile("\\\\\\\\|\\\\?" + REFERENCE.pattern());

    /// Replaces all variables by their values.
    public String expand(String text) {
        return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found)));
    }

    /// Like [#expand], but a backslash protects a variable, as it does in double quotes.
    String expandInJson(String json) {
        return IN_JSON.matcher(json).replaceAll(found -> {
            String text = found.group();
            return Matcher.quoteReplacement(text.startsWith("$") ? value(found)
                    : at(text, 1).map(MatchResult::group).orElse(text));
        });
    }

    /// Finds a variable that exists, at the index of its `$`.
    Optional<MatchResult> at(String text, int dollar) {
        Matcher found = REFERENCE.matcher(text).region(dollar, text.length());
        return found.lookingAt() && values.containsKey(name(found))
                ? Optional.of(found.toMatchResult()) : Optional.empty();
    }

    String value(MatchResult found) {
        return values.getOrDefault(name(found), found.group());
    }

    private static String name(MatchResult found) {
        return found.group(1) == null ? found.group(2) : found.group(1);
    }
}
