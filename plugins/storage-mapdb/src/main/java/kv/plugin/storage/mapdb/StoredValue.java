package kv.plugin.storage.mapdb;

import java.io.IOException;
import java.util.zip.CRC32C;
import kv.api.spi.storage.DamagedStorage;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;

/// The record format of a value: CRC32C, length, bytes. The checksum is verified on every read,
/// whereas that of a page is only verified on the first one.
final class StoredValue implements Serializer<byte[]> {

    static final StoredValue SERIALIZER = new StoredValue();

    private StoredValue() {
    }

    @Override
    public void serialize(DataOutput2 out, byte[] value) throws IOException {
        out.writeInt(checksum(value));
        out.writeInt(value.length);
        out.write(value);
    }

    @Override
    public byte[] deserialize(DataInput2 in, int available) throws IOException {
        int stored = in.readInt();
        int length = in.readInt();
        if (length < 0 || length > available) {
            throw new DamagedStorage("a value has length " + length + " in a record of length "
                    + available, null);
        }
        byte[] value = new byte[length];
        in.readFully(value);
        if (checksum(value) != stored) {
            throw new DamagedStorage("the checksum of a value is wrong", null);
        }
        return value;
    }

    private static int checksum(byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(value);
        return (int) crc.getValue();
    }
}
