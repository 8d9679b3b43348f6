package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageProvider;
import kv.client.file.PrivateFile;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.backup.restore.RestoreSpace;
import kv.daemon.backup.restore.RestoredCluster;
import kv.daemon.backup.restore.RevisionBump;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.HistoryAncestry;
import kv.store.file.BrokenStore;
import kv.store.file.DiskFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `backup restore`.
@Command(name = "restore", description = "Restores a moment into a new data directory or a snapshot"
        + " file. Every member of the cluster restores the same index.")
final class BackupRestore implements Callable<Integer> {

    /// The largest `--bump-revision`. It leaves half of the number range for later revisions.
    private static final long MAX_REVISION_BUMP = Long.MAX_VALUE / 2;
    private static final long DEFAULT_BUMP = 1_000_000_000;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;
    private final long clockRevision = RevisionBump.clockRevision(Instant.now());

    @Mixin
    private final TargetOptions.OptionalUrl source = new TargetOptions.OptionalUrl();

    @Mixin
    private final RestoreGoalOptions moment = new RestoreGoalOptions();

    @Mixin
    private final DirectoryOptions member = new DirectoryOptions();

    @Option(names = "--snapshot-file", paramLabel = "FILE",
            description = "write a snapshot file instead of a data directory")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--bump-revision", paramLabel = "N",
            description = "add this number to the revision; 0 keeps the revision and the history"
                    + " (default: " + DEFAULT_BUMP + "; for a snapshot file, more if the clock's"
                    + " revision is higher)")
    private Optional<Long> givenBump = Optional.empty();

    @Option(names = "--mark-compacted", description = "mark revisions up to the new one as"
            + " compacted; implied by a bump")
    private Optional<Boolean> markCompacted = Optional.empty();

    @Mixin
    private final Tolerance tolerance = new Tolerance();

    @Option(names = "--once", description = "for a command that runs before each start: do nothing"
            + " if the member is restored, or if the new cluster has written to the backup")
    private boolean once;

    /// The flags that accept data which a restore otherwise refuses.
    private static final class Tolerance {

        @Option(names = "--skip-revision-check", description = "go on if the replay reaches other"
                + " revisions than the leader has recorded")
        private boolean skipRevisionCheck;

        @Option(names = InvalidRowPolicy.FLAG, description = InvalidRowPolicy.HELP)
        private boolean repairInvalidRows;

        @Option(names = RestorePoint.ALLOW_WITHDRAWN, description = "also use snapshots that were"
                + " withdrawn because a majority contradicted their writer")
        private boolean allowWithdrawn;
    }

    BackupRestore(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        checkFlags();
        boolean dryRun = member.isDryRun(once);
        member.configFile().apply(file.isEmpty()).ifPresent(source::fillFrom);
        RestoreGoal goal = moment.goal();
        StorageProvider provider = member.provider(source.settings(), providers);
        Restore.requireDurable(provider);
        // Before the target is opened, so that an outage there blocks no member that has data.
        if (once && member.isRestored(newCluster(), out)) {
            return 0;
        }
        try (BackupTarget target = source.open(providers, err)) {
            BackupArchive archive = new BackupArchive(target);
            List<BackupHistory> all = archive.histories();
            if (once && hasNewClusterWritten(new HistoryAncestry(archive, all))) {
                return 0;
            }
            RestorePoint found = goal.find(archive, source.select(all), err);
            RestorePoint point =
                    tolerance.allowWithdrawn ? found : found.withoutWithdrawn(archive, err);
            if (once) {
                requireFixedMoment(goal, point.history());
            }
            long used = all.stream().mapToLong(one -> RestoreGoal.lastMoment(one).revision())
                    .max().orElse(0);
            if (givenBump.isEmpty() && !(file.isPresent() && clockRevision > used)) {
                requireDefaultBumpSuffices(point, used);
            }
            var replay = new BackupReplay(archive, point, tolerance.repairInvalidRows
                    ? InvalidRowPolicy.repair(err) : InvalidRowPolicy.REFUSE, err);
            if (tolerance.skipRevisionCheck) {
                replay.skipRevisionCheck();
            }
            RestoreSpace space = requireSpace(archive, point, provider);
            if (dryRun) {
                checkWithoutWriting(replay, point);
                return 0;
            }
            String next = restore(replay, provider, space);
            report(point.history(), replay.reached(), used);
            out.println(next);
        } catch (BrokenStore broken) {
            throw SnapshotFailure.because(broken.getMessage());
        }
        return 0;
    }

    private RestoredCluster newCluster() {
        return member.newCluster(source.settings(), providers);
    }

    private boolean hasNewClusterWritten(HistoryAncestry backup) throws IOException {
        RestoredCluster cluster = newCluster();
        Optional<BackupHistory> history = cluster.historyIn(backup);
        history.ifPresent(written -> out.println("nothing is restored: cluster " + cluster
                + " has already written history " + written.id() + ". Next: start the member with"
                + " --initial-cluster-state=existing; if that cluster is lost too, restore this"
                + " history with another --initial-cluster-token."));
        return history.isPresent();
    }

    /// Refuses a time beyond the end of the backup. Members restore at different times, and a
    /// former leader may extend the backup in between, so they could restore different states.
    private static void requireFixedMoment(RestoreGoal goal, BackupHistory history) {
        BackupMoment end = RestoreGoal.lastMoment(history);
        if (goal.coordinate() == RestoreGoal.Coordinate.TIME && goal.value() > end.timeMs()) {
            throw SnapshotFailure.because("--once needs a moment that cannot move, and the backup"
                    + " ends at " + end + ". Next: restore that with "
                    + RestorePoint.flags(history, end.index()) + ".");
        }
    }

    private long revisionBump() {
        return givenBump.orElse(DEFAULT_BUMP);
    }

    /// The bump of a restored revision. A restored etcd never writes to this backup, so only the
    /// clock knows what its clients have seen. The clock cannot serve for directories, which all
    /// members must restore to the same revision.
    private long bumpOf(long revision) {
        return givenBump.isEmpty() && file.isPresent()
                ? Math.max(DEFAULT_BUMP, clockRevision - revision) : revisionBump();
    }

    /// Fails unless half of the default revision bump remains for revisions that clients have seen
    /// but the backup is missing. The bump is not raised automatically, because members that
    /// restore later would choose another value.
    ///
    /// @param used the highest revision of all histories
    private static void requireDefaultBumpSuffices(RestorePoint point, long used) {
        long behind = used - point.snapshots().getFirst().revision();
        if (behind > DEFAULT_BUMP / 2) {
            throw SnapshotFailure.because("the backup has revisions up to " + used + ", so the"
                    + " default bump is too small. Next: if another member is restored already,"
                    + " restore the same moment, with the --bump-revision that its restore has"
                    + " printed; otherwise give --bump-revision "
                    + Math.ceilDiv(behind + DEFAULT_BUMP / 2, DEFAULT_BUMP) * DEFAULT_BUMP + ".");
        }
    }

    private void checkFlags() {
        if (revisionBump() < 0 || revisionBump() > MAX_REVISION_BUMP) {
            throw SnapshotFailure.arguments(
                    "--bump-revision must be from 0 to " + MAX_REVISION_BUMP);
        }
        if (markCompacted.filter(mark -> mark != revisionBump() > 0).isPresent()) {
            throw SnapshotFailure.arguments(
                    "revisions are marked as compacted exactly if --bump-revision is not 0");
        }
        if (file.isPresent() && member.namesDirectory()) {
            throw SnapshotFailure.arguments("give either --snapshot-file or directories");
        }
        if (file.isPresent() && once) {
            throw SnapshotFailure.arguments("give either --snapshot-file or --once");
        }
    }

    private RestoreSpace requireSpace(BackupArchive archive, RestorePoint point,
            StorageProvider provider) throws IOException {
        var space = RestoreSpace.of(archive, new RestoreSpace.Plan(point.snapshots().getFirst(),
                point.lastPiece(), provider.name(), file.isPresent()),
                file.orElseGet(member::directory));
        space.refusal().ifPresent(reason -> {
            throw SnapshotFailure.because(reason);
        });
        return space;
    }

    private void checkWithoutWriting(BackupReplay replay, RestorePoint point) throws IOException {
        if (file.isEmpty()) {
            newCluster(); // refuses invalid members
        }
        replay.checkPieces();
        out.println("dry run: this moment of history " + point.history().id()
                + " can be restored; nothing was written");
    }

    /// @return the next step for the operator
    private String restore(BackupReplay replay, StorageProvider provider, RestoreSpace space)
            throws IOException {
        try {
            return file.isPresent()
                    ? restoreToFile(replay, provider) : restoreToDirectory(replay, provider);
        } catch (IOException | RuntimeException failed) {
            space.explain(failed).ifPresent(reason -> {
                throw SnapshotFailure.because(reason);
            });
            throw failed;
        }
    }

    private String restoreToFile(BackupReplay replay, StorageProvider provider) throws IOException {
        Path path = file.orElseThrow();
        PrivateFile.requireRegular(path);
        Path work = Files.createTempDirectory(
                path.toAbsolutePath().getParent(), path.getFileName() + ".work");
        try (StorageEngine engine = provider.open(work, source.settings().options())) {
            replay.restoreInto(engine, this::bumpOf);
            SnapshotWriter.write(engine, path, err);
        } finally {
            DiskFiles.INSTANCE.deleteTree(work);
        }
        return "Snapshot saved at " + path;
    }

    private String restoreToDirectory(BackupReplay replay, StorageProvider provider) {
        Restore.Plan plan =
                member.plan(Path.of(""), true, revisionBump(), source.settings(), providers);
        new Restore(DiskFiles.INSTANCE, provider, source.settings().options(), plan).run(replay)
                .forEach(warning -> err.println("warning: " + warning));
        return member.howToStart();
    }

    private void report(BackupHistory history, BackupReplay.Reached reached, long used) {
        long bump = bumpOf(reached.revision());
        long bumped = reached.revision() + bump;
        if (bump > 0 && bumped <= used) {
            err.println("warning: the backup has revisions up to " + used + ", which clients may"
                    + " remember. Unless another member was restored with these flags, restore"
                    + " again with a larger --bump-revision.");
        }
        BackupMoment end = RestoreGoal.lastMoment(history);
        if (end.revision() > reached.revision()) {
            err.println("the backup has later writes, which are not restored; it ends at " + end);
        }
        out.println("restored index " + reached.index() + ", revision " + reached.revision()
                + (bump > 0 ? ", bumped to " + bumped : ""));
        out.println("other members must restore with "
                + RestorePoint.flags(history, reached.index()) + " --bump-revision " + bump
                + (tolerance.allowWithdrawn ? " " + RestorePoint.ALLOW_WITHDRAWN : "")
                + (tolerance.repairInvalidRows ? " " + InvalidRowPolicy.FLAG : ""));
        if (givenBump.isEmpty() && file.isPresent()) {
            out.println("copy this one file to all members: another run can take another bump"
                    + " from the clock");
        }
    }
}
