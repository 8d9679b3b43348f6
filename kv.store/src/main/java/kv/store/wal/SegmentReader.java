package kv.store.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import kv.store.file.StoreFile;

/// Reads the records of a segment in order and verifies the running checksum. Confined to its
/// creator, who also closes the file.
///
/// After [#next()] has returned [Step#RECORD], the accessors describe that record until the next
/// call. After [Step#DAMAGE], [#damage()] describes the damage, and only
/// [#skipDamage()] leads to more records.
final class SegmentReader {

    enum Step { RECORD, END, DAMAGE }

    private static final int WINDOW_BYTES = 1 << 20;
    private static final int CRC_FIELD = 2 << 3;
    private static final int CONTENT_FIELD = 3 << 3 | 2;

    private final StoreFile file;
    private final long fileBytes;
    private final RunningChecksum checksum;
    private ByteBuffer window;
    private long windowOffset;
    private long frameOffset;
    private long nextOffset;
    private int type;
    private int recordCrc;
    private int contentStart;
    private int contentBytes;
    private Damage damage;

    /// Creates a reader that starts at an offset.
    ///
    /// @param checksum the running checksum at that offset; reading updates it
    SegmentReader(StoreFile file, long offset, RunningChecksum checksum) {
        this(file, offset, checksum, WINDOW_BYTES);
    }

    /// Creates a reader that reads ahead by `windowBytes`.
    SegmentReader(StoreFile file, long offset, RunningChecksum checksum, int windowBytes) {
        this.file = file;
        this.fileBytes = file.sizeBytes();
        this.checksum = checksum;
        this.frameOffset = offset;
        this.nextOffset = offset;
        this.windowOffset = offset;
        this.window = allocate((int) Math.min(windowBytes, fileBytes)).limit(0);
    }

    private static ByteBuffer allocate(int sizeBytes) {
        return ByteBuffer.allocate(sizeBytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    Step next() {
        frameOffset = nextOffset;
        long left = fileBytes - frameOffset;
        if (left < Frame.WORD_BYTES) {
            return isZeroFrom(frameOffset)
                    ? Step.END
                    : damaged(Damage.Kind.END_OF_FILE, 0, "ends inside a length word");
        }
        long word = window(frameOffset, Frame.WORD_BYTES).getLong(at(frameOffset));
        if (word == 0) {
            return isZeroFrom(frameOffset)
                    ? Step.END
                    : damaged(Damage.Kind.ZERO_WORD, 0, "has zeros where a record should start,"
                            + " and other data after them");
        }
        if (!Frame.isValid(word)) {
            return damaged(Damage.Kind.BAD_WORD, Frame.recordBytes(word),
                    "has an invalid length word");
        }
        long recordBytes = Frame.recordBytes(word);
        if (Frame.WORD_BYTES + recordBytes > left) {
            return damaged(Damage.Kind.END_OF_FILE, recordBytes, "ends inside a record");
        }
        return read((int) recordBytes);
    }

    private Step read(int recordBytes) {
        long recordOffset = frameOffset + Frame.WORD_BYTES;
        window(recordOffset, recordBytes);
        try {
            parse(at(recordOffset), recordBytes);
        } catch (IOException malformed) {
            return damaged(Damage.Kind.BAD_RECORD, recordBytes, "has an invalid record");
        }
        nextOffset = frameOffset + Frame.frameBytes(recordBytes);
        if (type == Frame.CRC) {
            return readChecksum(recordBytes);
        }
        checksum.update(window.array(), contentStart, contentBytes);
        return checksum.value() == recordCrc
                ? Step.RECORD
                : damaged(Damage.Kind.BAD_RECORD, recordBytes,
                        "has a record with a wrong checksum");
    }

    private Step readChecksum(int recordBytes) {
        if (checksum.value() != 0 && checksum.value() != recordCrc) {
            return damaged(Damage.Kind.BAD_RECORD, recordBytes,
                    "does not continue the checksum of the segment before it");
        }
        checksum.restart(recordCrc);
        return Step.RECORD;
    }

    private void parse(int start, int recordBytes) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(window.array(), start, recordBytes);
        expect(in.readTag() == 1 << 3);
        long number = in.readInt64();
        expect(number >= Frame.METADATA && number <= Frame.SNAPSHOT);
        type = (int) number;
        expect(in.readTag() == CRC_FIELD);
        recordCrc = in.readUInt32();
        if (in.isAtEnd()) {
            contentStart = start + recordBytes;
            contentBytes = 0;
            return;
        }
        expect(type != Frame.CRC && in.readTag() == CONTENT_FIELD);
        contentBytes = in.readUInt32();
        contentStart = start + in.getTotalBytesRead();
        expect(contentBytes == start + recordBytes - contentStart);
    }

    private static void expect(boolean sound) throws IOException {
        if (!sound) {
            throw new IOException();
        }
    }

    /// Continues behind the first frame, at or after the current one, that has the form of a
    /// record. Its content cannot be verified, but the checksum in it verifies the next record.
    ///
    /// @return false if there is no such frame
    boolean skipDamage() {
        for (long at = frameOffset; at + 2 * Frame.WORD_BYTES <= fileBytes;
                at += Frame.ALIGNMENT_BYTES) {
            long word = window(at, 2 * Frame.WORD_BYTES).getLong(at(at));
            if (Frame.isValid(word) && parses(at + Frame.WORD_BYTES, Frame.recordBytes(word))) {
                checksum.restart(recordCrc);
                nextOffset = at + Frame.frameBytes(Frame.recordBytes(word));
                return true;
            }
        }
        return false;
    }

    private boolean parses(long recordOffset, long recordBytes) {
        // Most numbers in a value that look like a length are rejected without a long read.
        if (recordOffset + recordBytes > fileBytes || window.get(at(recordOffset)) != 1 << 3
                || window.get(at(recordOffset) + 2) != CRC_FIELD) {
            return false;
        }
        try {
            window(recordOffset, (int) recordBytes);
            parse(at(recordOffset), (int) recordBytes);
            return true;
        } catch (IOException malformed) {
            return false;
        }
    }

    /// Whether the rest of the file is zeros.
    private boolean isZeroFrom(long offset) {
        for (long at = offset; at < fileBytes; at += WINDOW_BYTES) {
            int length = (int) Math.min(WINDOW_BYTES, fileBytes - at);
            if (!isZero(window(at, length).array(), at(at), length)) {
                return false;
            }
        }
        return true;
    }

    static boolean isZero(byte[] bytes, int start, int length) {
        return length <= 0 || bytes[start] == 0
                && Arrays.mismatch(bytes, start, start + length - 1,
                        bytes, start + 1, start + length) < 0;
    }

    /// Loads a part of the file into the buffer.
    private ByteBuffer window(long offset, int length) {
        if (offset < windowOffset || offset + length > windowOffset + window.limit()) {
            if (window.capacity() < length) {
                window = allocate(Integer.highestOneBit(length) << 1);
            }
            windowOffset = offset;
            file.read(window.clear(), offset);
            window.flip();
        }
        return window;
    }

    private int at(long offset) {
        return (int) (offset - windowOffset);
    }

    private Step damaged(Damage.Kind kind, long recordBytes, String problem) {
        damage = new Damage(file.path(), frameOffset, kind, recordBytes, problem);
        return Step.DAMAGE;
    }

    /// Start of the record's frame; after [Step#END], the offset for the next record.
    long offset() {
        return frameOffset;
    }

    /// Start of the frame after the current record.
    long nextOffset() {
        return nextOffset;
    }

    int type() {
        return type;
    }

    ByteString copyOfContent() {
        return ByteString.copyFrom(window.array(), contentStart, contentBytes);
    }

    /// The content of the current record; valid until the next call of [#next()].
    CodedInputStream content() {
        return CodedInputStream.newInstance(window.array(), contentStart, contentBytes);
    }

    Damage damage() {
        return damage;
    }

    /// Describes a valid record that must not occur at this position.
    Damage misplaced(String problem) {
        return new Damage(
                file.path(), frameOffset, Damage.Kind.BAD_SEQUENCE, contentBytes, problem);
    }
}
