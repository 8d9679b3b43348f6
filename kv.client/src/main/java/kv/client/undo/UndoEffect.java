package kv.client.undo;

import kv.client.keys.KeyOutcomeCounts;

/// What an undo does to a key of its action. All but the first three leave the key as it is.
public enum UndoEffect implements KeyOutcomeCounts.Worded {
    /// The key has its old name again, and its new name is as it was before.
    MOVED_BACK("moved back"),
    /// The key has its earlier value and lease again.
    RESTORED("restored"),
    /// The action has created the key.
    DELETED("deleted"),
    /// The key, or the old name of a renamed key, was written or deleted after the action.
    CHANGED("changed since"),
    /// The source of the copy no longer has the copied value.
    ONLY_COPY("only copy"),
    /// The lease of the earlier value has ended.
    LEASE_ENDED("lease ended"),
    /// The key belongs to a lock or an election.
    LOCK("lock"),
    /// The user may not read or write the key.
    DENIED("denied"),
    /// A compaction has removed the earlier value, or the history of a renamed key's old name.
    COMPACTED("compacted"),
    /// The key's values do not fit into one transaction.
    TOO_LARGE("too large"),
    /// The action got no response to its write.
    UNKNOWN("unknown outcome");

    private final String words;

    UndoEffect(String words) {
        this.words = words;
    }

    @Override
    public String words() {
        return words;
    }

    /// Whether the undo changes the key.
    public boolean writes() {
        return this == MOVED_BACK || this == RESTORED || this == DELETED;
    }
}
