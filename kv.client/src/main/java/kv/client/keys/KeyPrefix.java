package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.Arrays;

/// Converts a key prefix to a range. Stateless.
public final class KeyPrefix {

    private static final ByteString ENDLESS = ByteString.copyFrom(new byte[1]);

    private KeyPrefix() {
    }

    /// Returns the exclusive end of the range of all keys that start with `prefix`. Returns a zero
    /// byte if the range extends to the last key.
    public static ByteString end(ByteString prefix) {
        byte[] end = prefix.toByteArray();
        for (int i = end.length - 1; i >= 0; i--) {
            if (end[i] != (byte) 0xff) {
                end[i]++;
                return ByteString.copyFrom(end, 0, i + 1);
            }
        }
        return ENDLESS;
    }

    /// Returns the longest prefix of both keys that does not end inside a character of UTF-8.
    public static ByteString common(ByteString one, ByteString other) {
        int size = Arrays.mismatch(one.toByteArray(), other.toByteArray());
        if (size < 0 || size == one.size()) {
            return one;
        }
        while (size > 0 && (one.byteAt(size) & 0xC0) == 0x80) {
            size--;
        }
        return one.substring(0, size);
    }
}
