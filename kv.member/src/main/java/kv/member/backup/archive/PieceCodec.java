package kv.member.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import kv.raft.model.EntryKind;
import kv.store.wal.EncodedEntry;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import net.jpountz.xxhash.XXHashFactory;

/// Encodes and decodes a backup piece: an LZ4 file whose first frame is a skippable frame with the
/// header.
///
/// Deflate would exceed the backup's CPU budget per put several times, and LZ4 in plain Java needs
/// three times the CPU of the native library. So the native library compresses and checksums, if it
/// can be loaded. Bytes from the target are only given to Java code.
final class PieceCodec {

    private static final int SKIPPABLE_FRAME = 0x184D2A5B;
    private static final int FRAME_HEAD_BYTES = 2 * Integer.BYTES;
    private static final int MAX_HEADER_BYTES = 4 << 20;

    private PieceCodec() {
    }

    /// Writes the header.
    ///
    /// @return the stream for the content; closing it ends the piece and closes `out`
    static OutputStream writeHeader(BackupPiece piece, PieceHeader header, OutputStream out)
            throws IOException {
        byte[] json = PieceHeaderJson.encode(piece, header).getBytes(UTF_8);
        out.write(littleEndian(new byte[FRAME_HEAD_BYTES + Integer.BYTES + json.length])
                .putInt(SKIPPABLE_FRAME).putInt(Integer.BYTES + json.length)
                .putInt(checksum(json)).put(json).array());
        return new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_64KB, -1,
                LZ4Factory.fastestInstance().fastCompressor(),
                XXHashFactory.fastestInstance().hash32(),
                FLG.Bits.BLOCK_INDEPENDENCE, FLG.Bits.BLOCK_CHECKSUM);
    }

    /// Reads the header, and no more.
    static PieceHeader readHeader(BackupPiece piece, InputStream in) throws IOException {
        ByteBuffer head = littleEndian(readExactly(piece, in, FRAME_HEAD_BYTES + Integer.BYTES));
        if (head.getInt() != SKIPPABLE_FRAME) {
            throw new DamagedPiece(piece, "does not begin like a piece of a backup; if it is"
                    + " encrypted, give the key file");
        }
        int length = head.getInt() - Integer.BYTES;
        if (length < 0 || length > MAX_HEADER_BYTES) {
            throw new DamagedPiece(piece, "has a header of an impossible length");
        }
        byte[] json = readExactly(piece, in, length);
        if (head.getInt() != checksum(json)) {
            throw new DamagedPiece(piece, "has a header with a wrong checksum");
        }
        return PieceHeaderJson.decode(piece, new String(json, UTF_8));
    }

    /// Opens the content after the header. Each block is checked before it is read.
    static InputStream openContent(InputStream in) throws IOException {
        return new LZ4FrameInputStream(in, LZ4Factory.safeInstance().safeDecompressor(),
                XXHashFactory.safeInstance().hash32());
    }

    static long sizeBytes(List<EncodedEntry> entries) {
        long size = 0;
        for (EncodedEntry entry : entries) {
            size += CodedOutputStream.computeUInt64SizeNoTag(entry.term())
                    + CodedOutputStream.computeUInt32SizeNoTag(entry.type())
                    + CodedOutputStream.computeByteArraySizeNoTag(entry.content());
        }
        return size;
    }

    static void writeEntries(List<EncodedEntry> entries, OutputStream out) throws IOException {
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        for (EncodedEntry entry : entries) {
            coded.writeUInt64NoTag(entry.term());
            coded.writeUInt32NoTag(entry.type());
            coded.writeByteArrayNoTag(entry.content());
        }
        coded.flush();
    }

    static List<EncodedEntry> readEntries(BackupPiece piece, InputStream in) throws IOException {
        CodedInputStream coded = CodedInputStream.newInstance(in);
        List<EncodedEntry> entries = new ArrayList<>();
        for (long index = piece.firstIndex(); index <= piece.lastIndex(); index++) {
            long term = coded.readUInt64();
            int type = coded.readUInt32();
            if (term <= 0 || type < 0 || type >= EntryKind.values().length) {
                throw new DamagedPiece(piece, "has an invalid entry at index " + index);
            }
            entries.add(EncodedEntry.of(index, term, type, coded.readByteArray()));
        }
        if (!coded.isAtEnd()) {
            throw new DamagedPiece(piece, "has more entries than its name says");
        }
        return entries;
    }

    private static byte[] readExactly(BackupPiece piece, InputStream in, int length)
            throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new DamagedPiece(piece, "ends within its header");
        }
        return bytes;
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
