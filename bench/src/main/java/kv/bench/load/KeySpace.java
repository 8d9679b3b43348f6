package kv.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Numbered keys of equal length, and unique, incompressible values.
///
/// @param keys number of keys
/// @param keyBytes length of a key, which ends with its number after leading zeros
/// @param valueBytes length of a value
/// @param random whether keys consist of random hexadecimal digits instead, like hashes
public record KeySpace(int keys, int keyBytes, int valueBytes, boolean random) {

    private static final byte[] PREFIX = "bench/".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    /// Checks that the largest number fits into a key.
    public KeySpace {
        int digits = Integer.toString(keys).length();
        if (keys < 1 || keyBytes < PREFIX.length + digits) {
            throw new IllegalArgumentException(
                    "keys of " + keyBytes + " bytes are too short for " + keys);
        }
    }

    /// Creates keys that end with their numbers.
    public KeySpace(int keys, int keyBytes, int valueBytes) {
        this(keys, keyBytes, valueBytes, false);
    }

    /// Returns the key with this number.
    public ByteString key(int number) {
        return UnsafeByteOperations.unsafeWrap(bytes(number));
    }

    /// Returns the key with this number as a new array.
    public byte[] bytes(int number) {
        return random ? randomKey(number) : numberedKey(number);
    }

    private byte[] randomKey(int number) {
        byte[] key = new byte[keyBytes];
        new SplittableRandom(number).nextBytes(key);
        for (int at = 0; at < keyBytes; at++) {
            key[at] = DIGITS[key[at] & 15];
        }
        return key;
    }

    private byte[] numberedKey(int number) {
        byte[] key = new byte[keyBytes];
        Arrays.fill(key, (byte) '0');
        System.arraycopy(PREFIX, 0, key, 0, PREFIX.length);
        int rest = number;
        for (int at = keyBytes - 1; rest > 0; at--) {
            key[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return key;
    }

    ByteString anyKey(SplittableRandom random) {
        return key(random.nextInt(keys));
    }

    /// Creates a new unique value.
    public ByteString value(SplittableRandom random) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        return UnsafeByteOperations.unsafeWrap(value);
    }
}
