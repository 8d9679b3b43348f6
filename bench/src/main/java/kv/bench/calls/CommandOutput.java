package kv.bench.calls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Counts a marker in a file that a command is still writing. Used by one thread.
final class CommandOutput implements Closeable {

    private static final int CHUNK_BYTES = 1 << 16;

    private final InputStream in;
    private final String marker;
    /// The end of the last chunk, which may be the beginning of a marker.
    private String rest = "";
    private long count;

    CommandOutput(Path file, String marker) throws IOException {
        in = Files.newInputStream(file);
        this.marker = marker;
    }

    /// The markers up to the present end of the file.
    long count() throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int length = in.read(chunk); length > 0; length = in.read(chunk)) {
            String text = rest + new String(chunk, 0, length, StandardCharsets.ISO_8859_1);
            count += Checks.occurrences(text, marker);
            rest = text.substring(Math.max(0, text.length() - marker.length() + 1));
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
