package kv.daemon.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.LongConsumer;

/// Tells how many bytes pass through a stream.
final class CountedOutput extends FilterOutputStream {

    private final LongConsumer written;

    /// @param written receives the length of each write
    CountedOutput(OutputStream out, LongConsumer written) {
        super(out);
        this.written = written;
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
        written.accept(1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        written.accept(length);
    }
}
