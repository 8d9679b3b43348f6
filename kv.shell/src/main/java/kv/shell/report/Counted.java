package kv.shell.report;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Collectors;
import kv.shell.render.GoText;

/// Writes numbers with their nouns.
public final class Counted {

    private Counted() {
    }

    /// Returns a text such as `1 key` or `2 keys`.
    public static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    /// Returns a text such as `1 key: "a"` or `5 keys, such as "a", "b"`.
    public static String keys(long count, List<ByteString> sample) {
        return keys(count) + (count == 1 ? ": " : ", such as ")
                + sample.stream().map(GoText::quoted).collect(Collectors.joining(", "));
    }
}
