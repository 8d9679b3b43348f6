package kv.client.copy;

/// What happened, or would happen, to a key.
public enum Outcome {
    /// The key did not exist.
    CREATED,
    /// The key had another value or lease.
    REPLACED,
    /// The key already was as wanted, for example after an interrupted attempt.
    SAME,
    /// The key has a value that must not be replaced. It was left as it is.
    KEPT,
    /// The lease of the key has ended, so the key was left out.
    EXPIRED
}
