package kv.store.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;

/// The encoded `mvccpb.KeyValue`, which is the value of every row of table `key` and is sent to
/// clients unchanged. The fields are in the order of their numbers, and zero or empty ones are
/// omitted.
///
/// It is written directly into the caller's buffer, without a message object: call [#sizeOf],
/// reserve that many bytes, then call [#write].
public final class KeyValueCodec {

    private static final int KEY = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int CREATE_REVISION = 2 << 3;
    private static final int MOD_REVISION = 3 << 3;
    private static final int VERSION = 4 << 3;
    private static final int VALUE = 5 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int LEASE = 6 << 3;

    /// The tags by the numbers of their fields.
    private static final int[] TAGS =
            {0, KEY, CREATE_REVISION, MOD_REVISION, VERSION, VALUE, LEASE};
    private static final byte[] NO_KEY = {};

    private KeyValueCodec() {
    }

    /// The fields of a KeyValue other than key and value; all are zero in a tombstone.
    ///
    /// @param createRevision revision of the put that created the key
    /// @param modRevision revision of this put
    /// @param version number of puts since the key was created, including this one
    /// @param lease id of the attached lease; 0 for none
    public record Stamp(long createRevision, long modRevision, long version, long lease) {

        /// The fields of a tombstone.
        public static final Stamp TOMBSTONE = new Stamp(0, 0, 0, 0);
    }

    /// Size of the encoded KeyValue in bytes.
    public static int sizeOf(byte[] key, Stamp stamp, int valueSize) {
        return bytesSize(key.length) + numberSize(stamp.createRevision)
                + numberSize(stamp.modRevision) + numberSize(stamp.version)
                + bytesSize(valueSize) + numberSize(stamp.lease);
    }

    /// The length of a value whose field takes `fieldBytes`, with its tag and its encoded length.
    public static int valueSize(int fieldBytes) {
        int size = Math.max(0, fieldBytes - 2);
        while (size > 0 && bytesSize(size) > fieldBytes) {
            size--;
        }
        return size;
    }

    /// Encodes a KeyValue into an array.
    ///
    /// @return the offset after the last written byte
    public static int write(byte[] to, int offset, byte[] key, Stamp stamp, ByteString value) {
        int at = writeLength(to, offset, KEY, key.length);
        System.arraycopy(key, 0, to, at, key.length);
        at += key.length;
        at = writeNumber(to, at, CREATE_REVISION, stamp.createRevision);
        at = writeNumber(to, at, MOD_REVISION, stamp.modRevision);
        at = writeNumber(to, at, VERSION, stamp.version);
        at = writeLength(to, at, VALUE, value.size());
        value.copyTo(to, at);
        at += value.size();
        return writeNumber(to, at, LEASE, stamp.lease);
    }

    /// Returns the encoding as a new array.
    public static byte[] encode(byte[] key, Stamp stamp, ByteString value) {
        byte[] encoded = new byte[sizeOf(key, stamp, value.size())];
        write(encoded, 0, key, stamp, value);
        return encoded;
    }

    /// The fields of a decoded KeyValue. The value is not copied; only its position is given.
    ///
    /// @param key the user's key
    /// @param stamp the other fields
    /// @param valueOffset offset of the value in the array that was read
    /// @param valueSize length of the value; 0 if there is none
    /// @param ordered whether the row has only known fields, each once, in the order of their
    ///     numbers
    public record Fields(byte[] key, Stamp stamp, int valueOffset, int valueSize, boolean ordered) {
    }

    /// Decodes a KeyValue as the library does.
    ///
    /// @throws UncheckedIOException if the bytes are not a KeyValue
    public static Fields read(byte[] from, int offset, int length) {
        return decode(from, offset, length, false);
    }

    /// Decodes a row of a store. Unlike [#read], it ignores the wire type of a known field.
    /// Releases up to 0.9.0 have let such rows in, and the key index, hashes and apply must be the
    /// same on all members. The results differ only for an [InvalidRow].
    ///
    /// @throws UncheckedIOException if no store has accepted these bytes
    public static Fields readStored(byte[] from, int offset, int length) {
        return decode(from, offset, length, true);
    }

    /// Decodes only the user's key in a row of a store.
    ///
    /// @throws UncheckedIOException if no store has accepted these bytes
    public static byte[] key(byte[] from) {
        return readStored(from, 0, from.length).key();
    }

    /// Returns a row of a store as [#write] encodes its fields, which is nearly always the same
    /// array.
    ///
    /// @throws UncheckedIOException if no store has accepted these bytes
    public static byte[] normalize(byte[] row) {
        Fields fields = readStored(row, 0, row.length);
        return fields.ordered && sizeOf(fields.key, fields.stamp, fields.valueSize) == row.length
                ? row : encode(fields.key, fields.stamp,
                        ByteString.copyFrom(row, fields.valueOffset, fields.valueSize));
    }

    private static Fields decode(byte[] from, int offset, int length, boolean anyWireType) {
        try {
            Fields usual = decodeOrdered(from, offset, length);
            return usual != null ? usual : decodeAny(from, offset, length, anyWireType);
        } catch (IOException e) {
            throw new UncheckedIOException("a row of table key is not a KeyValue", e);
        }
    }

    /// The fast way for the rows that kvd and etcd write; null for a row that is not ordered.
    private static Fields decodeOrdered(byte[] from, int offset, int length) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(from, offset, length);
        in.readTag();
        byte[] key = NO_KEY;
        if (in.getLastTag() == KEY) {
            key = in.readByteArray();
            in.readTag();
        }
        long create = readNumber(in, CREATE_REVISION);
        long mod = readNumber(in, MOD_REVISION);
        long version = readNumber(in, VERSION);
        int valueOffset = offset;
        int valueSize = 0;
        if (in.getLastTag() == VALUE) {
            valueSize = in.readRawVarint32();
            valueOffset += in.getTotalBytesRead();
            in.skipRawBytes(valueSize);
            in.readTag();
        }
        var stamp = new Stamp(create, mod, version, readNumber(in, LEASE));
        return in.getLastTag() == 0 ? new Fields(key, stamp, valueOffset, valueSize, true) : null;
    }

    /// Reads a number and the next tag, if the last tag is this one.
    private static long readNumber(CodedInputStream in, int tag) throws IOException {
        if (in.getLastTag() != tag) {
            return 0;
        }
        long number = in.readInt64();
        in.readTag();
        return number;
    }

    private static Fields decodeAny(byte[] from, int offset, int length, boolean anyWireType)
            throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(from, offset, length);
        byte[] key = NO_KEY;
        long create = 0;
        long mod = 0;
        long version = 0;
        long lease = 0;
        int valueOffset = offset;
        int valueSize = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            switch (anyWireType && number < TAGS.length ? TAGS[number] : tag) {
                case KEY -> key = in.readByteArray();
                case CREATE_REVISION -> create = in.readInt64();
                case MOD_REVISION -> mod = in.readInt64();
                case VERSION -> version = in.readInt64();
                case VALUE -> {
                    valueSize = in.readRawVarint32();
                    valueOffset = offset + in.getTotalBytesRead();
                    in.skipRawBytes(valueSize);
                }
                case LEASE -> lease = in.readInt64();
                default -> in.skipField(tag);
            }
        }
        return new Fields(
                key, new Stamp(create, mod, version, lease), valueOffset, valueSize, false);
    }

    private static int numberSize(long number) {
        return number == 0 ? 0 : 1 + CodedOutputStream.computeUInt64SizeNoTag(number);
    }

    private static int bytesSize(int length) {
        return length == 0 ? 0 : 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    private static int writeNumber(byte[] to, int at, int tag, long number) {
        if (number == 0) {
            return at;
        }
        to[at] = (byte) tag;
        return Varints.write(to, at + 1, number);
    }

    private static int writeLength(byte[] to, int at, int tag, int length) {
        if (length == 0) {
            return at;
        }
        to[at] = (byte) tag;
        return Varints.write(to, at + 1, length);
    }
}
