package kv.shell.session;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/// Ends a failed command, with a message and an exit code.
public final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    /// @param message the text for the user; empty if it was already printed
    public CommandFailure(ExitCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /// The exit code of the process.
    public ExitCode code() {
        return code;
    }

    /// Describes an error. The messages of the most common ones are only the name of the file.
    public static String describe(IOException error) {
        return error.getMessage() + switch (error) {
            case NoSuchFileException _ -> ": no such file or directory";
            case AccessDeniedException _ -> ": permission denied";
            default -> "";
        };
    }
}
