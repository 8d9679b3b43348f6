package kv.store.schema;

import com.google.protobuf.CodedOutputStream;

/// Variable-length numbers of Protobuf, in byte arrays. CodedOutputStream would need a new
/// instance for each array. Stateless.
public final class Varints {

    /// Maximum size of an encoded number.
    public static final int MAX = 10;

    private Varints() {
    }

    /// Length of an encoded number in bytes.
    public static int size(long number) {
        return CodedOutputStream.computeUInt64SizeNoTag(number);
    }

    /// Writes an encoded number.
    ///
    /// @return the offset after the last written byte
    public static int write(byte[] to, int offset, long number) {
        int at = offset;
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            to[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[at++] = (byte) rest;
        return at;
    }

    /// Returns the offset after the number that starts at `offset`.
    public static int end(byte[] from, int offset) {
        int at = offset;
        while (from[at] < 0) {
            at++;
        }
        return at + 1;
    }

    /// Decodes the number that starts at `offset`.
    public static long read(byte[] from, int offset) {
        long number = 0;
        int at = offset;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = from[at++];
            number |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                break;
            }
        }
        return number;
    }
}
