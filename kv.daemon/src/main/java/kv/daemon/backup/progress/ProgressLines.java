package kv.daemon.backup.progress;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import kv.api.text.SizeText;

/// Prints how far long work is, one line for each 64 MiB. One thread at a time.
public final class ProgressLines {

    private static final long STEP_BYTES = 64L << 20;

    private final PrintStream err;
    private final String done;
    private long shownBytes;
    private long addedBytes;

    /// @param done the beginning of each line, such as `saved`
    public ProgressLines(PrintStream err, String done) {
        this.err = err;
        this.done = done;
    }

    /// Counts more bytes, and prints a line if it is due.
    public void add(long bytes) {
        addedBytes += bytes;
        reached(addedBytes);
    }

    /// Returns a stream that counts the blocks that pass through it.
    public OutputStream counting(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                target.write(bytes, offset, length);
                add(length);
            }
        };
    }

    /// Prints a line if it is due, for work of unknown size.
    public void reached(long bytes) {
        if (bytes - shownBytes >= STEP_BYTES) {
            shownBytes = bytes;
            err.println(done + " " + SizeText.of(bytes));
        }
    }

    /// Prints a line if it is due.
    public void reached(long bytes, long totalBytes) {
        if (bytes - shownBytes >= STEP_BYTES) {
            shownBytes = bytes;
            err.println(done + " " + SizeText.of(bytes) + " of " + SizeText.of(totalBytes));
        }
    }
}
