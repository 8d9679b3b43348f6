package kv.admin.frame;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.regex.Pattern;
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
        String[] parts = text.split("\\*", -1);
        var regex = new StringBuilder(Pattern.quote(parts[0]));
        for (int i = 1; i < parts.length; i++) {
            // The first occurrence of an inner part is the best one, so no other is tried.
            String part = Pattern.quote(parts[i]);
            regex.append(i < parts.length - 1 ? "(?>.*?" + part + ")" : ".*" + part);
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    /// Whether the values of a key are hidden.
    public boolean hide(ByteString key) {
        String text = key.toStringUtf8();
        return patterns.stream().anyMatch(pattern -> pattern.matcher(text).matches());
    }
}
