package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.function.Predicate;

/// Tells whether bytes contain a text, in linear time (Knuth, Morris and Pratt). The time of
/// [String#contains] can be the product of both lengths. Immutable.
final class ByteSearch implements Predicate<ByteString> {

    private final byte[] wanted;
    /// For each length of a partial match, the length of the next shorter one at the same place.
    private final int[] fallback;

    ByteSearch(ByteString text) {
        wanted = text.toByteArray();
        fallback = new int[wanted.length + 1];
        for (int i = 1; i < wanted.length; i++) {
            fallback[i + 1] = extend(fallback[i], wanted[i]);
        }
    }

    @Override
    public boolean test(ByteString bytes) {
        int matched = 0;
        for (ByteString.ByteIterator rest = bytes.iterator();
                matched < wanted.length && rest.hasNext(); ) {
            matched = extend(matched, rest.nextByte());
        }
        return matched == wanted.length;
    }

    private int extend(int matched, byte next) {
        int length = matched;
        while (length > 0 && wanted[length] != next) {
            length = fallback[length];
        }
        return wanted[length] == next ? length + 1 : 0;
    }
}
