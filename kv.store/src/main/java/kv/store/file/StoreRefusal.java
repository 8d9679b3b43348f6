package kv.store.file;

import java.nio.file.Path;

/// The server must not start on this directory: it is locked, cannot be written, belongs to another
/// engine, or its log is damaged. Nothing was changed on disk. Thrown only at start; the process
/// prints the message and exits with 1.
public final class StoreRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// Value of [#offset()] if the problem has no position.
    public static final long NO_OFFSET = -1;

    private final transient Path file;
    private final long offset;
    private final String nextStep;
    private final String finding;

    /// Creates the error for a problem with a file or directory as a whole.
    public StoreRefusal(Path file, String problem, String nextStep) {
        this(file, NO_OFFSET, problem, nextStep);
    }

    /// Creates the error for a problem at an offset in a file.
    ///
    /// @param problem describes the problem; follows the file name in the message and completes its
    ///     sentence
    /// @param nextStep a safe next step for the operator
    public StoreRefusal(Path file, long offset, String problem, String nextStep) {
        this(file + (offset == NO_OFFSET ? " " : " at offset " + offset + " ") + problem,
                file, offset, nextStep);
    }

    private StoreRefusal(String text, Path file, long offset, String nextStep) {
        super(text + ". Next: " + nextStep);
        this.finding = text;
        this.file = file;
        this.offset = offset;
        this.nextStep = nextStep;
    }

    /// The file or directory concerned; null only in a deserialized copy of the exception.
    public Path file() {
        return file;
    }

    /// Position of the problem in the file, or [#NO_OFFSET].
    public long offset() {
        return offset;
    }

    /// The message without the next step.
    public String finding() {
        return finding;
    }

    /// A safe next step for the operator.
    public String nextStep() {
        return nextStep;
    }
}
