package kv.daemon.backup.output;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import kv.api.text.SizeText;

/// Prints the progress of a long operation, one line for each 64 MiB. One thread at a time.
public final class ProgressLines {

    private static final long STEP_BYTES = 64L << 20;

    private final PrintStream err;
    private final String linePrefix;
    private long lastPrintedBytes;
    private long addedBytes;

    /// @param linePrefix the beginning of each line, such as `saved`
    public ProgressLines(PrintStream err, String linePrefix) {
        this.err = err;
        this.linePrefix = linePrefix;
    }

    /// Adds to the processed bytes, and prints a line after every 64 MiB.
    public void add(long bytes) {
        addedBytes += bytes;
        onProgress(addedBytes);
    }

    /// Returns a stream that counts the byte arrays written through it as progress.
    public OutputStream counting(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                target.write(bytes, offset, length);
                add(length);
            }
        };
    }

    /// Takes the bytes processed so far of an unknown total, and prints a line after every 64 MiB.
    public void onProgress(long bytes) {
        if (bytes - lastPrintedBytes >= STEP_BYTES) {
            lastPrintedBytes = bytes;
            err.println(linePrefix + " " + SizeText.of(bytes));
        }
    }

    /// Takes the bytes processed so far and their total, and prints a line after every 64 MiB.
    public void onProgress(long bytes, long totalBytes) {
        if (bytes - lastPrintedBytes >= STEP_BYTES) {
            lastPrintedBytes = bytes;
            err.println(linePrefix + " " + SizeText.of(bytes) + " of " + SizeText.of(totalBytes));
        }
    }
}
