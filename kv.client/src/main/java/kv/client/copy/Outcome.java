package kv.client.copy;

import kv.client.keys.KeyOutcomeCounts;

/// What happened, or would happen, to a key.
public enum Outcome implements KeyOutcomeCounts.Worded {
    /// The key did not exist.
    CREATED("new"),
    /// The key had another value or lease.
    REPLACED("changed"),
    /// The key already was as wanted, for example after an interrupted attempt.
    SAME("already there"),
    /// The key has a value that must not be replaced. It was left as it is.
    KEPT("kept"),
    /// The lease of the key has ended, so the key was left out.
    EXPIRED("expired"),
    /// The key belongs to a lock or an election, so it was left out.
    LOCK("lock"),
    /// Somebody has deleted the key since the export, so it was left out.
    DELETED("deleted since"),
    /// The key is missing, and the history no longer shows whether it was deleted since the export.
    UNKNOWN("maybe deleted");

    private final String words;

    Outcome(String words) {
        this.words = words;
    }

    @Override
    public String words() {
        return words;
    }

    /// Whether the key is as wanted afterwards.
    public boolean isDone() {
        return this == CREATED || this == REPLACED || this == SAME;
    }
}
