package kv.member.log;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Keeps the newest lines of the log in memory, for the console. Thread-safe.
public final class RecentRecords implements AutoCloseable {

    static final int MAX_BYTES = 2 << 20;

    private final Deque<byte[]> lines = new ArrayDeque<>();
    private int bytes;
    private volatile Runnable onClose = () -> { };

    public RecentRecords() {
        // starts empty
    }

    void onClose(Runnable action) {
        onClose = action;
    }

    /// Ends the recording.
    @Override
    public void close() {
        onClose.run();
    }

    /// The lines, the oldest first.
    public synchronized List<String> lines() {
        return lines.stream().map(line -> new String(line, StandardCharsets.UTF_8)).toList();
    }

    /// Adds a line.
    public synchronized void write(byte[] line) {
        lines.add(line);
        bytes += line.length;
        while (bytes > MAX_BYTES) {
            bytes -= lines.remove().length;
        }
    }
}
