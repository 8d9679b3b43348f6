package kv.plugin.storage.rocksdb;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;

/// Verifies a RocksDB blob file, which holds large values. RocksDB checks a value only when it is
/// read, and then does not name the file. The format is described in its `blob_log_format.h`.
/// Stateless.
final class BlobFile {

    private static final int MAGIC = 0x248f37;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 30;
    private static final int RECORD_HEAD_BYTES = 32;
    private static final int FOOTER_BYTES = 32;
    private static final int BUFFER_BYTES = 64 << 10;

    private BlobFile() {
    }

    static boolean isBlobFile(Path file) {
        return file.toString().endsWith(".blob");
    }

    /// Checks only that the file exists and ends with a valid footer.
    static void requireWhole(Path file) throws RocksDBException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            require(in.length() >= HEADER_BYTES + FOOTER_BYTES, "length", in.length());
            in.seek(in.length() - FOOTER_BYTES);
            ByteBuffer footer = read(in, FOOTER_BYTES);
            require(footer.getInt(0) == MAGIC && checksumFollows(footer, FOOTER_BYTES - 4),
                    "end", in.length());
        } catch (IOException e) {
            throw damaged(file, e);
        }
    }

    /// Checks every byte, without decompressing the values.
    static void verify(Path file, int familyId) throws RocksDBException {
        requireWhole(file);
        long end = file.toFile().length() - FOOTER_BYTES;
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(new FileInputStream(file.toFile()), BUFFER_BYTES))) {
            require(read(in, HEADER_BYTES).equals(header(familyId)), "header", 0);
            byte[] buffer = new byte[BUFFER_BYTES];
            long at = HEADER_BYTES;
            while (at < end) {
                at += verifyRecord(in, at, buffer);
            }
        } catch (IOException e) {
            throw damaged(file, e);
        }
    }

    /// The header has no checksum, but is the same in all files.
    private static ByteBuffer header(int familyId) {
        return ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(MAGIC).putInt(VERSION).putInt(familyId)
                .put((byte) 0).put(CompressionType.LZ4_COMPRESSION.getValue()).clear();
    }

    /// A record's head begins with the lengths of key and value, and ends with the checksum of the
    /// head and that of key and value.
    ///
    /// @return the size of the record
    private static long verifyRecord(DataInput in, long at, byte[] buffer) throws IOException {
        ByteBuffer head = read(in, RECORD_HEAD_BYTES);
        require(checksumFollows(head, RECORD_HEAD_BYTES - 8), "checksum", at);
        long rowBytes = head.getLong() + head.getLong();
        CRC32C checksum = new CRC32C();
        for (long left = rowBytes; left > 0; left -= buffer.length) {
            int length = (int) Math.min(left, buffer.length);
            in.readFully(buffer, 0, length);
            checksum.update(buffer, 0, length);
        }
        require(masked(checksum) == head.getInt(RECORD_HEAD_BYTES - 4), "checksum", at);
        return RECORD_HEAD_BYTES + rowBytes;
    }

    private static boolean checksumFollows(ByteBuffer bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, length);
        return masked(checksum) == bytes.getInt(length);
    }

    /// A checksum in the masked form in which RocksDB stores it.
    private static int masked(CRC32C checksum) {
        return Integer.rotateRight((int) checksum.getValue(), 15) + 0xa282ead8;
    }

    private static ByteBuffer read(DataInput in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static void require(boolean right, String part, long at) throws IOException {
        if (!right) {
            throw new IOException("wrong " + part + " at offset " + at);
        }
    }

    private static RocksDBException damaged(Path file, IOException e) {
        return new RocksDBException(
                file + (Files.notExists(file) ? " is missing" : ": " + e.getMessage()));
    }
}
