package kv.store.range;

/// The stored state is inconsistent: a row that the key index refers to is missing, or a row cannot
/// be decoded. The process stops, because its responses could be wrong.
public final class InconsistentStore extends Error {

    private static final long serialVersionUID = 1L;

    private final boolean damage;

    /// @param message describes the contradiction and a safe next step
    public InconsistentStore(String message) {
        this(message, false);
    }

    private InconsistentStore(String message, boolean damage) {
        super(message);
        this.damage = damage;
    }

    /// Creates the error for a stored row that is not what was written.
    public static InconsistentStore damagedRow(String message) {
        return new InconsistentStore(message, true);
    }

    /// Whether the stored rows are wrong. A restart would serve them as they are.
    public boolean damage() {
        return damage;
    }

    /// Creates the error for a missing row that the key index refers to.
    public static InconsistentStore missingRow(long main, long sub) {
        return damagedRow("The index names revision " + main + "." + sub
                + ", but the storage engine has no such row. Next: compare this member's HashKV"
                + " with the others', then replace its data directory.");
    }
}
