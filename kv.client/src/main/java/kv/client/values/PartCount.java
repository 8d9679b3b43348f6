package kv.client.values;

import com.google.protobuf.ByteString;
import java.util.stream.IntStream;

/// Counts the parts of a value without parsing it. A line or an element takes about 100 bytes of
/// the heap, however short it is. Stateless.
public final class PartCount {

    private PartCount() {
    }

    /// The number of line feeds.
    public static long ofLines(ByteString value) {
        return count(value, "\n");
    }

    /// The number of commas and opening brackets, which is an upper bound of the JSON elements.
    public static long ofJsonElements(ByteString value) {
        return count(value, ",[{");
    }

    private static long count(ByteString value, String signs) {
        return IntStream.range(0, value.size())
                .filter(i -> signs.indexOf(value.byteAt(i)) >= 0).count();
    }
}
