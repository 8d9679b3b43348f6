package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.progress.ProgressLines;
import kv.member.backup.archive.ApplyInputs;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.EntryChain;
import kv.member.backup.archive.Expiry;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.member.cluster.version.ApplyRules;
import kv.member.offline.Replay;
import kv.net.FileThreads;
import kv.raft.model.InvariantError;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.file.DiskFiles;
import kv.store.mvcc.MvccOptions;
import kv.store.wal.EncodedEntry;

/// Computes the state at a point of a backup, and writes it as a snapshot file. It loads a snapshot
/// into a temporary storage engine, and applies the entries after it. Used once, by one thread.
final class BackupReplay {

    private static final long STEP_BYTES = 64L << 20;

    private final Archive archive;
    private final RestorePoint point;
    private final StorageProvider provider;
    private final StorageOptions options;
    private final PrintStream err;
    /// The writers of withdrawn snapshots. Their entries are those of the cluster, but the
    /// revisions that they have recorded follow from their own data.
    private final Set<Long> contradictedIds = new HashSet<>();
    /// Those of the previous piece; null before the first.
    private ApplyInputs inputs;
    private long unshownBytes;
    private boolean checksRevisions = true;
    private Reached reached;

    /// The state in the file.
    ///
    /// @param revision without the bump
    record Reached(long index, long revision) {
    }

    /// @param err receives progress and warnings
    BackupReplay(Archive archive, RestorePoint point, StorageProvider provider,
            StorageOptions options, PrintStream err) {
        this.archive = archive;
        this.point = point;
        this.provider = provider;
        this.options = options;
        this.err = err;
    }

    /// Accepts other revisions than the recorded ones.
    void skipRevisionCheck() {
        checksRevisions = false;
    }

    /// Writes the file.
    ///
    /// @param work an empty directory for temporary files
    /// @param revisionBump as in [Restore.Plan]
    void write(Path target, Path work, long revisionBump) {
        try {
            Path copy = work.resolve("snapshot.db");
            Piece snapshot = copyNewestSnapshot(copy);
            Path engineFiles = Files.createDirectory(work.resolve("engine"));
            try (StorageEngine engine = provider.open(engineFiles, options)) {
                load(copy, snapshot, engine);
                Files.delete(copy);
                reached = Replay.onLargeStack(() -> applyEntries(snapshot, engine));
                if (revisionBump > 0) {
                    EngineLoader.addRows(engine, RestoredRows.bumpedTo(
                            Math.addExact(reached.revision(), revisionBump)));
                }
                SnapshotWriter.write(engine, target, err);
            }
            DiskFiles.INSTANCE.deleteTree(engineFiles);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The state that [#write] has written.
    Reached reached() {
        return reached;
    }

    /// An older snapshot with more entries can take the place of a damaged one.
    private Piece copyNewestSnapshot(Path copy) throws IOException {
        for (Piece snapshot : point.snapshots()) {
            err.println("starting from the "
                    + BackupList.describe(archive, point.history(), snapshot));
            ProgressLines progress = new ProgressLines(err, "copied");
            try (OutputStream out = progress.counting(Files.newOutputStream(copy))) {
                archive.readSnapshot(snapshot, out);
                return snapshot;
            } catch (DamagedPiece damaged) {
                err.println("warning: " + damaged.getMessage());
            }
        }
        requireNotExpired(point.snapshots().getFirst().last());
        throw SnapshotFailure.because("history " + point.history().id() + " has no readable"
                + " snapshot before this moment. Next: see kvd backup verify for the moments that"
                + " can be reached; if they are in another history, choose it with --history.");
    }

    private void load(Path copy, Piece snapshot, StorageEngine engine) throws IOException {
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, copy)) {
            file.check();
            Contents.check(file);
            Replay.load(file, engine, snapshot.last(), new ProgressLines(err, "loaded")::reached);
        }
    }

    private Reached applyEntries(Piece snapshot, StorageEngine engine) {
        Replay replay = new Replay(engine, MvccOptions.defaults().withValueCacheBytes(0));
        EntryChain chain = archive.entriesAfter(
                point.history(), snapshot, Optional.of(FileThreads.parallel("kvd-read")));
        requireRecorded(List.of(snapshot.end()), replay);
        try {
            for (Piece withdrawn : point.excluded()) {
                archive.writerId(withdrawn).ifPresent(contradictedIds::add);
            }
            while (replay.index() < point.index() && replay.revision() < point.revision()) {
                apply(chain.next().orElseThrow(() -> RestorePoint.unreachable(
                        "the log ends early", point.history(), chain.reached())), replay);
            }
        } catch (DamagedPiece damaged) {
            requireNotExpired(chain.reached().index() + 1);
            throw RestorePoint.unreachable(damaged.getMessage(), point.history(), chain.reached());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        replay.finish();
        return new Reached(replay.index(), replay.revision());
    }

    private void requireNotExpired(long index) {
        try {
            if (new Expiry(archive).hasTaken(point.history(), index)) {
                throw SnapshotFailure.because("what this restore needs has expired meanwhile, and"
                        + " the retention has deleted it. Next: see kvd backup list for what is"
                        + " left.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void apply(LogPiece piece, Replay replay) {
        List<EncodedEntry> entries = piece.entries().stream()
                .takeWhile(entry -> entry.index() <= point.index()).toList();
        try {
            if (!piece.origin().inputs().equals(inputs)) {
                inputs = piece.origin().inputs();
                replay.use(inputs.minLeaseTtlSeconds(), inputs.maxLearners(),
                        ApplyRules.decode(inputs.assumedRules()));
            }
            replay.apply(entries, point.revision());
        } catch (InvariantError unknown) {
            throw SnapshotFailure.because(piece.piece().name() + " has an entry that this release"
                    + " cannot apply (" + unknown.getMessage() + "). Next: restore with kvd "
                    + piece.origin().release() + ", which wrote it.");
        }
        if (!contradictedIds.contains(piece.origin().memberId())) {
            requireRecorded(piece.moments(), replay);
        }
        unshownBytes += entries.stream().mapToLong(EncodedEntry::sizeBytes).sum();
        if (unshownBytes >= STEP_BYTES) {
            unshownBytes = 0;
            err.println("applied the entries up to " + (point.index() == Long.MAX_VALUE
                    ? "revision " + replay.revision() + " of " + point.revision()
                    : replay.index() + " of " + point.index()));
        }
    }

    /// A replay differs from the cluster if its snapshot or its log is from a member with wrong
    /// data.
    private void requireRecorded(List<Moment> moments, Replay replay) {
        for (Moment moment : moments) {
            if (checksRevisions && moment.index() == replay.index()
                    && moment.revision() != replay.revision()) {
                throw SnapshotFailure.because("the replay reaches revision " + replay.revision()
                        + ", but the cluster had " + moment + ". Next: restore an earlier moment,"
                        + " or accept the difference with --skip-revision-check.");
            }
        }
    }
}
