package kv.shell.session;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import kv.api.KvException;

/// Ends a failed command, with a message and an exit code.
public final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final boolean outage;

    /// @param message the text for the user; empty if it was already printed
    public CommandFailure(ExitCode code, String message) {
        this(code, message, null);
    }

    /// @param cause the error of a call, which the state of the cluster may explain
    public CommandFailure(ExitCode code, String message, KvException cause) {
        this(code, message, cause, false);
    }

    private CommandFailure(ExitCode code, String message, KvException cause, boolean outage) {
        super(message, cause, false, false);
        this.code = code;
        this.outage = outage;
    }

    /// Returns the same failure, marked as an outage for [OutageRetry]: no server served the call.
    CommandFailure asOutage() {
        return new CommandFailure(code, getMessage(), (KvException) getCause(), true);
    }

    boolean isOutage() {
        return outage;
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
