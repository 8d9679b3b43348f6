package kv.bench.calls;

import java.util.List;
import java.util.regex.Pattern;

/// The rows that `--only` selects. A pattern is a name up to its end or a slash, and `*` stands for
/// any text.
record Selection(List<String> patterns) {

    boolean has(String name) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, name));
    }

    List<Load> of(List<Load> loads) {
        return loads.stream().filter(load -> has(load.name())).toList();
    }

    /// The patterns that select none of these names.
    List<String> unused(List<String> names) {
        return patterns.stream()
                .filter(pattern -> names.stream().noneMatch(name -> matches(pattern, name)))
                .toList();
    }

    private static boolean matches(String pattern, String name) {
        return name.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q") + "(/.*)?");
    }
}
