package kv.store.file;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.process.LibraryConflict;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;

/// Advice for an operator whose data directory cannot be used. None of the advised steps destroys
/// data.
public final class RecoveryAdvice {

    /// The advice for any kind of damaged data.
    public static final String FOR_DAMAGE = "keep the data directory DIR as it is. `kvd verify DIR`"
            + " lists the damage, and `kvd inspect DIR` shows what the member has. In a cluster"
            + " that has a majority, remove this member and add it again with an empty directory."
            + " Otherwise save the data with `kvd snapshot save FILE --data-dir DIR`, and restore"
            + " that file or a backup into a new directory.";

    /// The advice for a damaged storage engine, which may be rebuilt from the log.
    public static final String FOR_DAMAGED_ENGINE =
            FOR_DAMAGE + " If the log still begins at entry 1, it is enough to move the engine's"
                    + " directory out of DIR/member and start again.";

    /// The advice for a data directory without a log, most likely because `--wal-dir` was
    /// forgotten.
    public static final String FOR_MISSING_LOG =
            "check --wal-dir, or put the log back if it was moved. If it is lost, " + FOR_DAMAGE;

    /// What replaces [#FOR_DAMAGE] for a directory of etcd, which `kvd snapshot save` refuses.
    private static final String FOR_DAMAGE_OF_ETCD = "keep a copy of the data directory DIR. In a"
            + " cluster that has a majority, remove this member and add it again with an empty"
            + " directory; if a crash has only left the log behind the database, it is enough to"
            + " let etcd run on DIR until it has caught up. Without a majority, restore a backup,"
            + " or etcd's database with `kvd snapshot restore DIR/member/snap/db"
            + " --skip-hash-check`, into a new directory.";

    /// Bounds the walk along an exception's causes, which may form a cycle.
    private static final int MAX_CAUSES = 16;
    private static final Pattern DAMAGE_WORDS = Pattern.compile(" (is|are) damaged| checksum ");

    /// The advice for a failure that is not known to concern the stored data.
    private static final String FOR_UNKNOWN_FAILURE =
            "correct what the error names, then start again."
                    + " `kvd verify DIR` checks the stored data.";

    private RecoveryAdvice() {
    }

    /// Adapts any advice to a data directory that still belongs to etcd.
    public static String forEtcdDirectory(String advice) {
        int start = advice.indexOf(FOR_DAMAGE);
        return start < 0 ? advice : advice.substring(0, start) + FOR_DAMAGE_OF_ETCD;
    }

    /// Whether a storage engine has reported damage, in this failure or one of its causes.
    public static boolean isDamagedEngine(Throwable failure) {
        return ResourceShortage.in(failure).isEmpty() && LibraryConflict.in(failure).isEmpty()
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                        .anyMatch(RecoveryAdvice::reportsDamage);
    }

    /// Whether this exception reports damage. For an engine that does not throw [DamagedStorage],
    /// only the message shows it.
    private static boolean reportsDamage(Throwable failure) {
        return failure instanceof DamagedStorage || failure instanceof StorageException
                && DAMAGE_WORDS.matcher(String.valueOf(failure.getMessage())).find();
    }

    /// The advice for a failure whose own message gives none.
    public static String forFailure(Throwable failure) {
        return isDamagedEngine(failure) ? FOR_DAMAGED_ENGINE
                : ResourceShortage.in(failure).map(ResourceShortage::nextStep)
                        .or(() -> LibraryConflict.in(failure).map(LibraryConflict::nextStep))
                        .orElse(FOR_UNKNOWN_FAILURE);
    }
}
