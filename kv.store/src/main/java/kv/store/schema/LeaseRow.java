package kv.store.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;

/// A row of table `lease`: an encoded `leasepb.Lease` under the lease's id. It does not contain the
/// deadline, so after a restart of the whole cluster every lease starts with its full time, or with
/// that of its last checkpoint.
///
/// @param id the lease's id; never 0, may be negative
/// @param ttlSeconds the granted time to live
/// @param remainingTtlSeconds the remaining time at the last checkpoint; 0 if there was none
public record LeaseRow(long id, long ttlSeconds, long remainingTtlSeconds) {

    /// Encodes a lease's id as the key of its row.
    public static byte[] key(long id) {
        return BigEndian.of(id);
    }

    /// Encodes the lease as the row's value.
    public byte[] encode() {
        byte[] row = new byte[sizeOf(1, id) + sizeOf(2, ttlSeconds)
                + sizeOf(3, remainingTtlSeconds)];
        CodedOutputStream out = CodedOutputStream.newInstance(row);
        try {
            write(out, 1, id);
            write(out, 2, ttlSeconds);
            write(out, 3, remainingTtlSeconds);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return row;
    }

    /// Decodes a row's value as the library does.
    ///
    /// @throws UncheckedIOException if the bytes are not a lease
    public static LeaseRow decode(byte[] row) {
        return read(row, false);
    }

    /// Decodes a row of a store. It ignores the wire type of a known field, for the same reason as
    /// [KeyValueCodec#readStored].
    ///
    /// @throws UncheckedIOException if no store has accepted these bytes
    public static LeaseRow decodeStored(byte[] row) {
        return read(row, true);
    }

    private static LeaseRow read(byte[] row, boolean anyWireType) {
        CodedInputStream in = CodedInputStream.newInstance(row);
        long[] fields = new long[4];
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int field = WireFormat.getTagFieldNumber(tag);
                if (field < fields.length && (anyWireType
                        || WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT)) {
                    fields[field] = in.readInt64();
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a row of table lease is not a Lease", e);
        }
        return new LeaseRow(fields[1], fields[2], fields[3]);
    }

    private static int sizeOf(int field, long number) {
        return number == 0 ? 0 : CodedOutputStream.computeInt64Size(field, number);
    }

    private static void write(CodedOutputStream out, int field, long number) throws IOException {
        if (number != 0) {
            out.writeInt64(field, number);
        }
    }
}
