package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import kv.api.pb.snappb.snapshot;
import kv.api.spi.storage.StorageEngine;
import kv.daemon.backup.output.ProgressLines;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupExpiry;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.EntryChainReader;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.RestoreMark;
import kv.member.cluster.version.ApplyRules;
import kv.member.offline.AccessReplay;
import kv.member.offline.EngineReplay;
import kv.net.FileThreads;
import kv.raft.model.InvariantError;
import kv.store.bolt.BoltStreamReader;
import kv.store.bolt.EngineLoader;
import kv.store.mvcc.MvccOptions;
import kv.store.wal.EncodedEntry;

/// Computes the state at a point of a backup. It loads a snapshot into a storage engine straight
/// from the target, and applies the entries after it. Used once, by one thread.
final class BackupReplay {

    private static final long PROGRESS_STEP_BYTES = 64L << 20;

    private final BackupArchive archive;
    private final RestorePoint point;
    private final InvalidRowPolicy invalidRows;
    private final PrintStream err;
    /// Ids of the members that wrote withdrawn snapshots. Their log entries are valid, but the
    /// revisions that they recorded come from their contradicted data, and are not checked.
    private final Set<Long> contradictedMemberIds = new HashSet<>();
    /// The settings with which the previous log piece was applied; null before the first piece.
    private ApplySettings settings;
    private long unreportedBytes;
    private boolean checksRevisions = true;
    private AccessCheck accessCheck = _ -> { };
    private Reached reached;

    /// Looks at the restored users and roles, and may refuse them.
    interface AccessCheck {
        void check(AccessReplay restored) throws IOException;
    }

    /// The log index and the revision of the restored state.
    ///
    /// @param revision the revision before `--bump-revision` is added
    record Reached(long index, long revision) {
    }

    private record IntactSnapshot(BackupPiece piece, BoltStreamReader rows) {
    }

    /// @param err receives progress and warnings
    BackupReplay(BackupArchive archive, RestorePoint point, InvalidRowPolicy invalidRows,
            PrintStream err) {
        this.archive = archive;
        this.point = point;
        this.invalidRows = invalidRows;
        this.err = err;
    }

    /// Lets the replay continue if its revisions differ from those that the backup has recorded.
    void skipRevisionCheck() {
        checksRevisions = false;
    }

    void checkAccessBy(AccessCheck check) {
        accessCheck = check;
    }

    /// Restores the state into an empty storage engine, and syncs the engine.
    ///
    /// @param bumpOf returns the bump for the restored revision, as in [Restore.Plan]
    void restoreInto(StorageEngine engine, LongUnaryOperator bumpOf) throws IOException {
        IntactSnapshot intact = findNewestSnapshot("loaded");
        BackupPiece snapshot = intact.piece();
        EngineLoader loader = new EngineLoader(engine);
        readRows(intact, loader::row);
        loader.finish(new EngineLoader.Contents(Set.of(), List.of(), snapshot.lastIndex()));
        Contents.check(engine);
        reached = EngineReplay.runOnLargeStack(() -> applyEntries(snapshot, engine));
        accessCheck.check(AccessReplay.of(engine, reached.index()));
        long revisionBump = bumpOf.applyAsLong(reached.revision());
        EngineLoader.amend(engine, new EngineLoader.Contents(Set.of(), revisionBump == 0 ? List.of()
                : RestoredRows.bumpedTo(engine, Math.addExact(reached.revision(), revisionBump)),
                reached.index()));
    }

    /// Reads every piece that [#restoreInto] needs, and fails in the same way if a piece is missing
    /// or damaged. Applies only the entries that change users or roles.
    void checkPieces() throws IOException {
        IntactSnapshot intact = findNewestSnapshot("read");
        var users = new AccessReplay(intact.piece().lastIndex());
        readRows(intact, users::addRow);
        EntryChainReader chain = entriesAfter(intact.piece());
        var progress = new ProgressLines(err, "checked");
        while (chain.reachedMoment().index() < point.index()
                && chain.reachedMoment().revision() < point.revision()) {
            LogPiece piece = nextPiece(chain);
            piece.entries().forEach(entry -> progress.add(entry.sizeBytes()));
            // Without the keys, only the moments tell where a revision is reached.
            long last = piece.moments().stream().filter(one -> one.revision() >= point.revision())
                    .mapToLong(BackupMoment::index).reduce(point.index(), Math::min);
            users.apply(piece.entries().stream().takeWhile(one -> one.index() <= last).toList());
        }
        accessCheck.check(users);
    }

    /// The state that [#restoreInto] has reached.
    Reached reached() {
        return reached;
    }

    /// The backup history and the log index from which the state was restored.
    RestoreMark mark() {
        return new RestoreMark(point.history().id(), reached.index());
    }

    /// If a snapshot is damaged, an older one is used, and more entries are replayed.
    ///
    /// @param rowsVerb the word for the progress of [#readRows]
    private IntactSnapshot findNewestSnapshot(String rowsVerb) throws IOException {
        for (BackupPiece snapshot : point.snapshots()) {
            err.println("starting from the "
                    + BackupList.describe(archive, point.history(), snapshot));
            Optional<BoltStreamReader> intact = open(snapshot, rowsVerb);
            if (intact.isPresent()) {
                return new IntactSnapshot(snapshot, intact.get());
            }
        }
        requireNotExpired(point.snapshots().getFirst().lastIndex());
        throw SnapshotFailure.because("history " + point.history().id() + " has no readable"
                + " snapshot before this moment. Next: see kvd backup verify for the moments that"
                + " can be reached; if they are in another history, choose it with --history.");
    }

    /// Reads the whole snapshot once, to detect damage before any row is loaded into the engine.
    private Optional<BoltStreamReader> open(BackupPiece snapshot, String rowsVerb)
            throws IOException {
        Iterator<String> passes = List.of("checked", rowsVerb).iterator();
        try {
            return Optional.of(BoltStreamReader.open(Path.of(snapshot.name()), out -> archive
                    .readSnapshot(snapshot, new ProgressLines(err, passes.next()).counting(out))));
        } catch (DamagedPiece damaged) {
            err.println("warning: " + damaged.getMessage());
            return Optional.empty();
        }
    }

    private void readRows(IntactSnapshot snapshot, EngineLoader.RowSink sink) throws IOException {
        try {
            snapshot.rows().readRows(invalidRows.filter(Path.of(snapshot.piece().name()), sink));
        } catch (DamagedPiece damaged) {
            requireNotExpired(snapshot.piece().lastIndex());
            throw damaged;
        }
    }

    private Reached applyEntries(BackupPiece snapshot, StorageEngine engine) {
        EngineReplay replay =
                new EngineReplay(engine, MvccOptions.defaults().withValueCacheBytes(0));
        EntryChainReader chain = entriesAfter(snapshot);
        requireRecordedRevision(List.of(snapshot.endMoment()), replay);
        try {
            for (BackupPiece withdrawn : point.excludedSnapshots()) {
                archive.writerId(withdrawn).ifPresent(contradictedMemberIds::add);
            }
            while (replay.appliedIndex() < point.index() && replay.revision() < point.revision()) {
                apply(nextPiece(chain), replay);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        replay.runPendingCompactions();
        return new Reached(replay.appliedIndex(), replay.revision());
    }

    private EntryChainReader entriesAfter(BackupPiece snapshot) {
        return archive.entriesAfter(
                point.history(), snapshot, Optional.of(FileThreads.parallel("kvd-read")));
    }

    private LogPiece nextPiece(EntryChainReader chain) throws IOException {
        try {
            return chain.next().orElseThrow(() -> RestorePoint.unreachableFailure(
                    "the log ends early", point.history(), chain.reachedMoment()));
        } catch (DamagedPiece damaged) {
            requireNotExpired(chain.reachedMoment().index() + 1);
            throw RestorePoint.unreachableFailure(damaged.getMessage(), point.history(),
                    chain.reachedMoment());
        }
    }

    private void requireNotExpired(long index) {
        try {
            if (new BackupExpiry(archive).hasExpiredSince(point.history(), index)) {
                throw SnapshotFailure.because("what this restore needs has expired meanwhile, and"
                        + " the retention has deleted it. Next: see kvd backup list for what is"
                        + " left.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void apply(LogPiece piece, EngineReplay replay) {
        List<EncodedEntry> entries = piece.entries().stream()
                .takeWhile(entry -> entry.index() <= point.index()).toList();
        try {
            if (!piece.origin().applySettings().equals(settings)) {
                settings = piece.origin().applySettings();
                replay.useSettings(settings.minLeaseTtlSeconds(), settings.maxLearners(),
                        ApplyRules.decode(settings.assumedRules()));
            }
            replay.apply(entries, point.revision());
        } catch (InvariantError unknown) {
            throw SnapshotFailure.because(piece.piece().name() + " has an entry that this release"
                    + " cannot apply (" + unknown.getMessage() + "). Next: restore with kvd "
                    + piece.origin().release() + ", which wrote it.");
        }
        if (!contradictedMemberIds.contains(piece.origin().memberId())) {
            requireRecordedRevision(piece.moments(), replay);
        }
        unreportedBytes += entries.stream().mapToLong(EncodedEntry::sizeBytes).sum();
        if (unreportedBytes >= PROGRESS_STEP_BYTES) {
            unreportedBytes = 0;
            err.println("applied the entries up to " + (point.index() == Long.MAX_VALUE
                    ? "revision " + replay.revision() + " of " + point.revision()
                    : replay.appliedIndex() + " of " + point.index()));
        }
    }

    /// Fails if the replay's revision differs from the one recorded for the same index. That
    /// happens if the snapshot or the log comes from a member with corrupt data.
    private void requireRecordedRevision(List<BackupMoment> moments, EngineReplay replay) {
        for (BackupMoment moment : moments) {
            if (checksRevisions && moment.index() == replay.appliedIndex()
                    && moment.revision() != replay.revision()) {
                throw SnapshotFailure.because("the replay reaches revision " + replay.revision()
                        + ", but the cluster had " + moment + ". Next: restore an earlier moment,"
                        + " or accept the difference with --skip-revision-check.");
            }
        }
    }
}
