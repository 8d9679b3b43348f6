package kv.store.index;

import com.google.protobuf.ByteString;
import java.util.zip.CRC32C;
import kv.store.schema.KeyValueCodec;

/// A version of a key: a put, or a deletion, which is called a tombstone.
///
/// @param key the key; the array must not be changed
/// @param main revision of the change
/// @param sub position of the change among those of its revision
/// @param version number of puts since the key was created, including this one; 0 for a tombstone
/// @param create revision at which the key was created; 0 for a tombstone
/// @param lease id of the lease in the row, 0 for none
/// @param rowBytes size of the stored row, so that the size of a response is known before its rows
///     are read; 0 for a tombstone
/// @param checksum of the stored row, so that members compare their data without reading it; 0 for
///     a tombstone
public record Hit(byte[] key, long main, long sub, long version, long create, long lease,
        int rowBytes, int checksum) {

    /// About the most that an engine stores for a row beside its value.
    private static final int ROW_OVERHEAD_BYTES = 64;

    /// Creates a version without a row that could be read: a tombstone, or an entry of an index
    /// that does not refer to rows.
    public Hit(byte[] key, long main, long sub, long version, long create, long lease) {
        this(key, main, sub, version, create, lease, 0, 0);
    }

    /// Computes the checksum of a row's value.
    public static int checksum(byte[] bytes, int offset, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, offset, length);
        return (int) checksum.getValue();
    }

    /// Whether the key was deleted.
    public boolean tombstone() {
        return version == 0;
    }

    /// What the row takes in an engine that does not compress. A tombstone's row has only the key.
    public long weightBytes(int keyBytes) {
        return ROW_OVERHEAD_BYTES + (tombstone() ? keyBytes : rowBytes);
    }

    /// Encodes the version as a `KeyValue` message without its value.
    public byte[] encodeWithoutValue() {
        return KeyValueCodec.encode(key, stamp(), ByteString.EMPTY);
    }

    /// Size of the message that [#encodeWithoutValue] returns.
    public int sizeWithoutValue() {
        return KeyValueCodec.sizeOf(key, stamp(), 0);
    }

    /// The length of the value, which follows from the size of the row.
    public int valueBytes() {
        return KeyValueCodec.valueSize(rowBytes - sizeWithoutValue());
    }

    private KeyValueCodec.Stamp stamp() {
        return new KeyValueCodec.Stamp(create, main, version, lease);
    }
}
