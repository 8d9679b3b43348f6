package kv.net.dns;

import java.util.Arrays;
import java.util.regex.Pattern;

/// The syntax of names in DNS. As in Go, they may contain underscores.
final class DomainNames {

    private static final int MAX_LENGTH = 253;
    private static final Pattern LABEL = Pattern.compile("\\w([-\\w]{0,61}\\w)?");
    private static final Pattern DIGITS_AND_DOTS = Pattern.compile("[0-9.]*");

    private DomainNames() {
    }

    /// Whether DNS can be asked for a name, which may have a final dot.
    static boolean isValid(String name) {
        String relative = withoutFinalDot(name);
        return relative.length() <= MAX_LENGTH && !DIGITS_AND_DOTS.matcher(relative).matches()
                && Arrays.stream(relative.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
    }

    /// Removes the final dot.
    static String withoutFinalDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
