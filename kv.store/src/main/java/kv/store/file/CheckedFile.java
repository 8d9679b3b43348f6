package kv.store.file;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import kv.store.file.FileAccess.OpenMode;

/// A file whose content is followed by its CRC-32C, for data that can be computed again. The
/// checksum shows if a power failure has left it incomplete.
public record CheckedFile(FileAccess files, Path path) {

    private static final int BUFFER_BYTES = 256 << 10;

    /// Writes the content of a file.
    public interface Encoder {

        /// Writes all of it.
        void encode(DataOutputStream out) throws IOException;
    }

    /// Reads the content of a file.
    ///
    /// @param <T> what the content means
    public interface Decoder<T> {

        /// Reads it.
        T decode(DataInputStream in) throws IOException;
    }

    /// Replaces the file, without a sync. If that fails, no file is left.
    public void write(Encoder content) throws IOException {
        write(content, false);
    }

    /// Like [#write(Encoder)], and syncs the content, piece by piece.
    public void writeDurably(Encoder content) throws IOException {
        write(content, true);
    }

    private void write(Encoder content, boolean synced) throws IOException {
        files.delete(path);
        try (StoreFile file = files.open(path, OpenMode.CREATE_NEW)) {
            var checked = new CheckedOutputStream(new Output(file, synced), new CRC32C());
            var out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER_BYTES));
            content.encode(out);
            out.flush();
            out.writeInt((int) checked.getChecksum().getValue());
            out.flush();
            if (synced) {
                file.sync();
            }
        } catch (BrokenStore | IOException | UncheckedIOException failed) {
            files.delete(path);
            throw cause(failed);
        }
    }

    /// Verifies the checksum and then reads the content, so the decoder never sees damaged data.
    public <T> T read(Decoder<T> content) throws IOException {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            var checked = new CheckedInputStream(buffered(file), new CRC32C());
            checked.skipNBytes(file.sizeBytes() - Integer.BYTES);
            int checksum = (int) checked.getChecksum().getValue();
            if (file.sizeBytes() < Integer.BYTES
                    || new DataInputStream(checked).readInt() != checksum) {
                throw new IOException("it is incomplete or damaged");
            }
            return content.decode(new DataInputStream(buffered(file)));
        } catch (BrokenStore failed) {
            throw cause(failed);
        }
    }

    /// Reads a number of bytes or items that follow, which a [Decoder] may then allocate.
    ///
    /// @throws IOException if so many cannot follow
    public static int readSize(DataInputStream in) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > in.available()) {
            throw new IOException("it has an invalid size: " + size);
        }
        return size;
    }

    /// The server can do without such a file, so a failure does not break the store.
    private static IOException cause(Throwable failed) {
        if (failed instanceof IOException itself) {
            return itself;
        }
        return failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    }

    private static InputStream buffered(StoreFile file) {
        return new BufferedInputStream(new Input(file), BUFFER_BYTES);
    }

    private static final class Output extends OutputStream {

        private final StoreFile file;
        private final boolean synced;
        private long offset;

        Output(StoreFile file, boolean synced) {
            this.file = file;
            this.synced = synced;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int size) {
            if (synced) {
                file.writePart(ByteBuffer.wrap(bytes, from, size), offset);
            } else {
                file.write(ByteBuffer.wrap(bytes, from, size), offset);
            }
            offset += size;
        }
    }

    private static final class Input extends InputStream {

        private final StoreFile file;
        private final long sizeBytes;
        private long offset;

        Input(StoreFile file) {
            this.file = file;
            sizeBytes = file.sizeBytes();
        }

        @Override
        public int available() {
            return Math.clamp(sizeBytes - offset, 0, Integer.MAX_VALUE);
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int size) {
            int read = file.read(ByteBuffer.wrap(bytes, from, size), offset);
            offset += read;
            return read == 0 && size > 0 ? -1 : read;
        }
    }
}
