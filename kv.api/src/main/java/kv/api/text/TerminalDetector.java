package kv.api.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Detects whether an output stream is a terminal. Without `/proc` it falls back to the JDK, which
/// only tells whether standard input and standard output are both terminals.
public final class TerminalDetector {

    private TerminalDetector() {
    }

    /// Whether standard output is a terminal.
    public static boolean isStdoutTerminal() {
        return isTerminal(1);
    }

    /// Whether standard error is a terminal.
    public static boolean isStderrTerminal() {
        return isTerminal(2);
    }

    private static boolean isTerminal(int descriptor) {
        try {
            String target =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty")
                    || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null; // Java 21 and 25 have one only on a terminal
        }
    }
}
