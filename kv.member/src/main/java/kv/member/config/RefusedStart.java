package kv.member.config;

import java.util.Optional;

/// The server cannot start with this configuration. The code that catches the exception closes the
/// parts that have already started.
///
/// The message becomes the log record's `msg`, with etcd's text where etcd has one. [#reason()]
/// becomes its `error`, and [#nextStep()] is advice for the operator.
public final class RefusedStart extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String nextStep;

    private RefusedStart(String message, String reason, String nextStep, Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.nextStep = nextStep;
    }

    /// Creates an error.
    ///
    /// @param message the record's `msg`
    /// @param reason the record's `error`
    public static RefusedStart because(String message, String reason) {
        return new RefusedStart(message, reason, "", null);
    }

    /// Creates an error whose reason is the message of another exception.
    public static RefusedStart because(String message, Throwable cause) {
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new RefusedStart(message, reason, "", cause);
    }

    /// Returns the same error with advice for the operator, which its reason then does not repeat.
    public RefusedStart advise(String nextStep) {
        String repeated = " Next: " + nextStep;
        String finding = reason.endsWith(repeated)
                ? reason.substring(0, reason.length() - repeated.length()) : reason;
        return new RefusedStart(getMessage(), finding, nextStep, getCause());
    }

    /// The reason of the error.
    public String reason() {
        return reason;
    }

    /// Advice for the operator, if there is any.
    public Optional<String> nextStep() {
        return nextStep.isEmpty() ? Optional.empty() : Optional.of(nextStep);
    }
}
