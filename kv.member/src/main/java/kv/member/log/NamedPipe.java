package kv.member.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Writes to a named pipe. The pipe is opened by the first write, because opening blocks until
/// there is a reader. It stays open, because the reader would take a close for the end of the
/// stream. When the reader has gone, a write waits for the next reader. One thread writes; any
/// thread may close it.
public final class NamedPipe extends OutputStream {

    private static final int TYPE_BITS = 0xF000;
    private static final int PIPE_TYPE = 0x1000;

    private final Path path;
    /// Null while the pipe is not open.
    private volatile OutputStream out;
    private volatile boolean closed;

    /// Creates the stream without opening the pipe yet.
    public NamedPipe(Path path) {
        this.path = path;
    }

    /// Whether a path leads to a pipe.
    public static boolean isAt(Path path) {
        return hasType(path, PIPE_TYPE);
    }

    static boolean hasType(Path path, int type) {
        try {
            return ((Integer) Files.getAttribute(path, "unix:mode") & TYPE_BITS) == type;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            openIfNeeded().write(bytes, from, length);
        } catch (IOException readerGone) {
            release();
            openIfNeeded().write(bytes, from, length);
        }
    }

    private OutputStream openIfNeeded() throws IOException {
        if (out == null && !closed) {
            out = Files.newOutputStream(path, StandardOpenOption.APPEND);
        }
        OutputStream open = out;
        if (closed || open == null) {
            release();
            throw new IOException(path + " is closed");
        }
        return open;
    }

    private void release() throws IOException {
        OutputStream open = out;
        out = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        release();
    }
}
