package kv.recipes;

/// A write has got no clear answer. It was applied once or not at all, and it may still be applied.
public final class UnknownOutcomeException extends Exception {

    private static final long serialVersionUID = 1;

    /// @param cause null if only the answer is missing
    UnknownOutcomeException(String write, Exception cause) {
        super("it is unknown whether " + write + " was or will be applied"
                + (cause == null ? "" : " (" + cause.getMessage() + ")")
                + ": read the keys before you repeat it", cause);
    }
}
