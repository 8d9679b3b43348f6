package kv.bench.process;

import java.io.IOException;

/// Lets `strace` delay each read of a file by a process for 20 ms, until it is closed.
public final class ReadDelay implements AutoCloseable {

    private final Process strace;

    /// Begins to delay the reads.
    public ReadDelay(long pid) throws IOException {
        strace = new ProcessBuilder("strace", "-fqq", "-o", "/dev/null", "-e", "trace=pread64",
                "-e", "inject=pread64:delay_enter=20ms", "-p", Long.toString(pid))
                .inheritIO().start();
    }

    /// Fails if the reads have not been delayed.
    public void requireActive() throws IOException {
        if (!strace.isAlive()) {
            throw new IOException("strace cannot trace the server; run this group as root");
        }
    }

    @Override
    public void close() {
        strace.destroyForcibly().onExit().join();
    }
}
