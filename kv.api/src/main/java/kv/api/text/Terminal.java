package kv.api.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Detects whether output goes to a terminal. The JDK only tells whether both standard input and
/// standard output are one; that is the answer on systems without `/proc`.
public final class Terminal {

    private Terminal() {
    }

    /// Whether standard output is a terminal.
    public static boolean onStandardOutput() {
        return isTerminal(1);
    }

    /// Whether standard error is a terminal.
    public static boolean onStandardError() {
        return isTerminal(2);
    }

    private static boolean isTerminal(int descriptor) {
        try {
            String target =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty")
                    || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException _) {
            return System.console() != null && System.console().isTerminal();
        }
    }
}
