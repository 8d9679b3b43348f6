package kv.store.file;

/// The next steps for an operator whose data directory is damaged. None of them destroys data.
public final class WaysOut {

    /// For any damage.
    public static final String DAMAGE = "keep the data directory DIR as it is. `kvd verify DIR`"
            + " lists the damage, and `kvd inspect DIR` shows what the member has. In a cluster"
            + " that has a majority, remove this member and add it again with an empty directory."
            + " Otherwise save the data with `kvd snapshot save FILE --data-dir DIR`, and restore"
            + " that file or a backup into a new directory.";

    /// For a damaged storage engine, which the log may be able to replace.
    public static final String DAMAGED_ENGINE = DAMAGE + " If the log still begins at entry 1, it"
            + " is enough to move the engine's directory out of DIR/member and start again.";

    /// For a directory without a log, whose most likely cause is a forgotten flag.
    public static final String MISSING_LOG =
            "check --wal-dir, or put the log back if it was moved. If it is lost, " + DAMAGE;

    private WaysOut() {
    }
}
