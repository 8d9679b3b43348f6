package kv.member.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Detects whether the output goes to a terminal.
public final class Terminal {

    private Terminal() {
    }

    /// Whether standard error is a terminal. Without `/proc`, checks standard input and output
    /// instead, because the JDK has no such check for standard error.
    public static boolean onStandardError() {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty")
                    || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null && System.console().isTerminal();
        }
    }
}
