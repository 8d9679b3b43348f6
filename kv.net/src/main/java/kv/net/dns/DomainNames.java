package kv.net.dns;

import java.util.Arrays;
import java.util.regex.Pattern;

/// The syntax of names in DNS. As in Go, they may contain underscores.
final class DomainNames {

    private static final int MAX_LENGTH = 253;
    private static final Pattern LABEL = Pattern.compile("\\w([-\\w]{0,61}\\w)?");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]*");

    private DomainNames() {
    }

    /// Whether DNS can be asked for a name, which may have a final dot.
    static boolean valid(String name) {
        String relative = relative(name);
        return relative.length() <= MAX_LENGTH && !NUMBERS.matcher(relative).matches()
                && Arrays.stream(relative.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
    }

    /// Removes the final dot.
    static String relative(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
