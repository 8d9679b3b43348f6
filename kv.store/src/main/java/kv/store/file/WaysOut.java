package kv.store.file;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.process.LibraryConflict;
import kv.api.process.Shortage;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;

/// The next steps for an operator whose data directory cannot be used. None of them destroys data.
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

    /// Causes may form a circle.
    private static final int MAX_CAUSES = 16;
    private static final Pattern DAMAGE_WORDS = Pattern.compile(" (is|are) damaged| checksum ");

    /// For a failure that is not known to concern the stored data.
    private static final String UNKNOWN = "correct what the error names, then start again."
            + " `kvd verify DIR` checks the stored data.";

    private WaysOut() {
    }

    /// Whether a storage engine has reported damage, in this failure or one of its causes.
    public static boolean isDamagedEngine(Throwable failure) {
        return Shortage.in(failure).isEmpty() && LibraryConflict.in(failure).isEmpty()
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                        .anyMatch(WaysOut::reportsDamage);
    }

    /// An engine that does not use [DamagedStorage] can say it only in words.
    private static boolean reportsDamage(Throwable failure) {
        return failure instanceof DamagedStorage || failure instanceof StorageException
                && DAMAGE_WORDS.matcher(String.valueOf(failure.getMessage())).find();
    }

    /// The next step after a failure that does not name one itself.
    public static String after(Throwable failure) {
        return isDamagedEngine(failure) ? DAMAGED_ENGINE
                : Shortage.in(failure).map(Shortage::nextStep)
                        .or(() -> LibraryConflict.in(failure).map(LibraryConflict::nextStep))
                        .orElse(UNKNOWN);
    }
}
