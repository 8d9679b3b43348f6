package kv.daemon.backup;

/// A command has failed. Nothing was changed, unless the message says so.
final class SnapshotFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private SnapshotFailure(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    /// Creates a failure with the general exit code.
    static SnapshotFailure because(String message) {
        return new SnapshotFailure(1, message);
    }

    /// Creates a failure for invalid arguments, with etcdutl's exit code.
    static SnapshotFailure arguments(String message) {
        return new SnapshotFailure(128, message);
    }

    /// Creates a failure for an unsupported value of a flag, with etcdutl's exit code.
    static SnapshotFailure feature(String message) {
        return new SnapshotFailure(4, message);
    }

    /// Creates a failure with a specific exit code.
    static SnapshotFailure of(int exitCode, String message) {
        return new SnapshotFailure(exitCode, message);
    }

    int exitCode() {
        return exitCode;
    }
}
