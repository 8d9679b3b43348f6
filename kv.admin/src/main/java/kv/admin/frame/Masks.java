package kv.admin.frame;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keys whose values a page must not show until the user reveals one. This protects against glances
/// at the screen; what a user may read is decided by the cluster. Immutable.
///
/// @param patterns one for each kind of key
public record Masks(List<Pattern> patterns) {

    /// Creates masks from texts in which `*` stands for any characters. A text also counts without
    /// the spaces around it, so that the list `a, b` does not leave `b` unmasked.
    public static Masks of(List<String> texts) {
        return new Masks(texts.stream().flatMap(text -> Stream.of(text, text.strip())).distinct()
                .map(Masks::pattern).toList());
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(Arrays.stream(text.split("\\*", -1)).map(Pattern::quote)
                .collect(Collectors.joining(".*")), Pattern.DOTALL);
    }

    /// Whether the values of a key are hidden.
    public boolean hide(ByteString key) {
        String text = key.toStringUtf8();
        return patterns.stream().anyMatch(pattern -> pattern.matcher(text).matches());
    }
}
