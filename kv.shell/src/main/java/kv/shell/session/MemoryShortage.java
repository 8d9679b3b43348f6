package kv.shell.session;

import java.io.PrintStream;

/// Reports in one line that memory has run out. Stateless.
public final class MemoryShortage {

    private MemoryShortage() {
    }

    /// Prints the line, and returns the exit code.
    public static int report(OutOfMemoryError error, PrintStream err) {
        // The operator + would first generate a class, which needs more memory.
        err.println("Error: out of memory (".concat(String.valueOf(error.getMessage())).concat(
                "): ask for less at once, or raise the limit, as with KVSH_JVM_OPTS=-Xmx2g"));
        return ExitCode.ERROR.number();
    }
}
