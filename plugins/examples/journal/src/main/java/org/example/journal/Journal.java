package org.example.journal;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import kv.api.spi.storage.CommitPoint;

/// An append-only file of row changes. Its header says where the synced changes end, and has their
/// checksum and commit point. So what a crash leaves after that end is ignored, and any fault
/// before it is damage. The header lies in one sector, which a disk writes completely or not at
/// all.
final class Journal implements Closeable {

    private static final int HEADER_BYTES = 32;

    private final FileChannel file;
    private final CRC32C checksum = new CRC32C();
    private final DataOutputStream out;
    private volatile long endOffset = HEADER_BYTES;

    /// Opens or creates the file. Changes are written after the header, or after the changes that
    /// [#replay] has read.
    Journal(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE).position(HEADER_BYTES);
        out = new DataOutputStream(new BufferedOutputStream(
                new CheckedOutputStream(Channels.newOutputStream(file), checksum), 1 << 16));
    }

    /// Reads the synced changes, and returns their commit point.
    CommitPoint replay(Consumer<RowChange> reader) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        file.read(header, 0);
        if (header.getInt(HEADER_BYTES - Integer.BYTES) != checksumOf(header)) {
            throw new IOException("the header is damaged");
        }
        CommitPoint point = new CommitPoint(header.rewind().getLong(), header.getLong());
        long synced = header.getLong();
        DataInputStream in = new DataInputStream(new CheckedInputStream(
                new BufferedInputStream(Channels.newInputStream(file), 1 << 16), checksum));
        while (endOffset < synced) {
            RowChange change = RowChange.read(in);
            endOffset += change.sizeBytes();
            reader.accept(change);
        }
        if (endOffset != synced || header.getInt() != (int) checksum.getValue()) {
            throw new IOException("the changes are damaged");
        }
        file.position(endOffset);
        return point;
    }

    void append(RowChange change) throws IOException {
        change.write(out);
        endOffset += change.sizeBytes();
    }

    /// Syncs the changes before the header, which must never be ahead of them.
    void sync(CommitPoint point) throws IOException {
        out.flush();
        file.force(false);
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(point.sequence())
                .putLong(point.consistentIndex()).putLong(endOffset)
                .putInt((int) checksum.getValue());
        header.putInt(checksumOf(header)).flip();
        while (header.hasRemaining()) {
            file.write(header, header.position());
        }
        file.force(false);
    }

    long sizeBytes() {
        return endOffset;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static int checksumOf(ByteBuffer header) {
        CRC32C crc = new CRC32C();
        crc.update(header.array(), 0, HEADER_BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
