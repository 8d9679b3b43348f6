package kv.bench.load;

/// Prints the errors after which a client goes on, such as the end of a stream that the client
/// opens again. An error that repeats is printed only once in a row. Thread-safe.
public final class ToleratedErrors {

    private static final System.Logger LOG = System.getLogger("bench");

    private final String subject;
    private String lastError;

    /// @param subject what fails, such as "a watch stream"
    public ToleratedErrors(String subject) {
        this.subject = subject;
    }

    /// Prints an error to standard error, unless it equals the previous error.
    public synchronized void report(String error) {
        if (!error.equals(lastError)) {
            lastError = error;
            LOG.log(System.Logger.Level.WARNING, subject + " has failed: " + error);
        }
    }
}
