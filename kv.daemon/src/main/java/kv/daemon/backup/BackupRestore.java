package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageProvider;
import kv.client.file.PrivateFile;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.backup.restore.LaterAccess;
import kv.daemon.backup.restore.RestoreNotices;
import kv.daemon.backup.restore.RestoreSpace;
import kv.daemon.backup.restore.RestoredCluster;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.PieceOrigin;
import kv.member.cluster.ClusterBootstrap;
import kv.member.loop.Clock;
import kv.member.restore.RevisionBump;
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
    /// Exceeds the revisions that clients may have seen after the end of the backup.
    private static final long BUMP_UNIT = 1_000_000_000;
    private static final String ALLOW_OLD_ACCESS = "--allow-old-access";

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Mixin
    private final TargetOptions.OptionalUrl source = new TargetOptions.OptionalUrl();

    @Mixin
    private final RestoreGoalOptions moment = new RestoreGoalOptions();

    @Mixin
    private final DirectoryOptions member = new DirectoryOptions();

    @Option(names = "--snapshot-file", paramLabel = "FILE",
            description = "write a snapshot file instead of a data directory")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--bump-revision", paramLabel = "N", description = RestoreNotices.BUMP_HELP)
    private Optional<Long> givenBump = Optional.empty();

    @Option(names = "--mark-compacted", description = "mark revisions up to the new one as"
            + " compacted; implied by a bump")
    private Optional<Boolean> markCompacted = Optional.empty();

    @Mixin
    private final Tolerance tolerance = new Tolerance();

    @Mixin
    private final Use use = new Use();

    /// The flags for a command that runs more than once.
    private static final class Use {

        @Option(names = "--once", description = "for a command that runs before each start: do"
                + " nothing if the member is restored, or if the new cluster has written to the"
                + " backup")
        private boolean once;

        @Option(names = "--each-member", description = "for a command that runs on each member"
                + " with the same moment or without one: members that restore different data get"
                + " different cluster ids")
        private boolean eachMember;
    }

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

        @Option(names = ALLOW_OLD_ACCESS, description = "go on although users, passwords or"
                + " permissions that were withdrawn after the restored moment are valid again")
        private boolean allowOldAccess;

        /// The flags that the other members need too.
        String flags() {
            return (allowWithdrawn ? " " + RestorePoint.ALLOW_WITHDRAWN : "")
                    + (repairInvalidRows ? " " + InvalidRowPolicy.FLAG : "")
                    + (allowOldAccess ? " " + ALLOW_OLD_ACCESS : "");
        }
    }

    BackupRestore(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        checkFlags();
        boolean dryRun = member.isDryRun(use.once);
        member.configFile().apply(file.isEmpty()).ifPresent(source::fillFrom);
        RestoreGoal goal = moment.goal();
        StorageProvider provider = member.provider(source.settings(), providers);
        Restore.requireDurable(provider);
        // Before the target is opened, so that an outage there blocks no member that has data.
        if (use.once && member.isRestored(newCluster(), out)) {
            return 0;
        }
        try (BackupTarget target = source.open(providers, err)) {
            BackupArchive archive = new BackupArchive(target);
            var backup = new HistoryAncestry(archive, archive.histories());
            if (use.once && hasNewClusterWritten(backup)) {
                return 0;
            }
            Optional<RestorePoint> ofOthers = pointOfStartedMembers(backup);
            RestorePoint found = ofOthers.isPresent() ? ofOthers.get()
                    : goal.find(archive, source.select(backup.histories()), err);
            if (use.once && !moment.isGiven()) {
                throw movingMomentFailure(found);
            }
            restore(backup, tolerance.allowWithdrawn ? found : found.withoutWithdrawn(archive, err),
                    provider, dryRun);
        } catch (BrokenStore broken) {
            throw SnapshotFailure.because(broken.getMessage());
        }
        return 0;
    }

    private void restore(HistoryAncestry backup, RestorePoint point, StorageProvider provider,
            boolean dryRun) throws IOException {
        long used = backup.histories().stream()
                .mapToLong(one -> RestoreGoal.lastMoment(one).revision()).max().orElse(0);
        if (givenBump.isEmpty()) {
            checkDefaultBump(point, used);
        }
        BackupReplay replay = newReplay(backup, point);
        RestoreSpace space = requireSpace(backup.archive(), point, provider);
        if (dryRun) {
            checkWithoutWriting(replay, point);
            return;
        }
        String tokenFlag = file.isPresent() ? "" : chooseToken(backup, point);
        long nowMs = Clock.SYSTEM.unixMs();
        // The clock cannot serve for directories, which all members must restore alike.
        LongUnaryOperator bumpOf = revision -> givenBump.orElse(file.isEmpty()
                ? Restore.PENDING_BUMP : RevisionBump.target(used, nowMs) - revision);
        String next = write(space, () -> file.isPresent() ? restoreToFile(replay, provider, bumpOf)
                : restoreToDirectory(replay, provider));
        long bump = bumpOf.applyAsLong(replay.reached().revision());
        warnOfLaterRevisions(point.history(), replay.reached().revision(), bump, used);
        report(point.history(), replay.reached(), bump, tokenFlag);
        out.println(next);
    }

    /// The former end of the backup, if other members have restored it with this command and token,
    /// and have moved the end since.
    private Optional<RestorePoint> pointOfStartedMembers(HistoryAncestry backup)
            throws IOException {
        if (!use.eachMember || moment.isGiven() || !member.cluster().hasToken()) {
            return Optional.empty();
        }
        for (BackupHistory history : backup.histories()) {
            HistoryLineage lineage = backup.lineageOf(history);
            Optional<RestorePoint> point = backup.parent(lineage)
                    .map(parent -> new RestorePoint(parent, lineage.parentIndex(), Long.MAX_VALUE))
                    .filter(restored -> !restored.snapshots().isEmpty());
            if (point.isPresent() && isLateFor(point.get(), backup, history)) {
                return point;
            }
        }
        return Optional.empty();
    }

    /// Whether the other members have restored a point, and have then written a history.
    ///
    /// @throws SnapshotFailure if the writer is not one of the others. The command is then being
    ///     repeated after a later disaster, and would leave out that history
    private boolean isLateFor(RestorePoint point, HistoryAncestry backup, BackupHistory history)
            throws IOException {
        ClusterBootstrap ids = member.cluster().idsBoundTo(point.name());
        PieceOrigin writer = backup.writer(history).orElseThrow();
        if (writer.clusterId() != ids.clusterId()) {
            return false;
        }
        if (ids.others().stream().noneMatch(other -> other.id() == writer.memberId())) {
            throw SnapshotFailure.because("this command has restored a cluster before, which has"
                    + " written history " + history.id() + ". Next: to restore that history, repeat"
                    + " kvd init restore, or give all members a new --initial-cluster-token.");
        }
        err.println("warning: the other members have already written history " + history.id()
                + ". This member gets those writes only from them. If they are lost, restore all"
                + " members with a new --initial-cluster-token.");
        return true;
    }

    private BackupReplay newReplay(HistoryAncestry backup, RestorePoint point) {
        var replay = new BackupReplay(backup.archive(), point, tolerance.repairInvalidRows
                ? InvalidRowPolicy.repair(err) : InvalidRowPolicy.REFUSE, err);
        if (tolerance.skipRevisionCheck) {
            replay.skipRevisionCheck();
        }
        replay.checkAccessBy(restored -> onWithdrawnAccess(
                new LaterAccess(backup, err).withdrawnAfter(point.history(), restored)));
        return replay;
    }

    private void onWithdrawnAccess(List<String> withdrawn) {
        if (withdrawn.isEmpty()) {
            return;
        }
        String finding = "this moment grants access that was withdrawn later:\n  "
                + String.join("\n  ", withdrawn) + "\nNext: ";
        if (!tolerance.allowOldAccess) {
            throw SnapshotFailure.because(finding + "restore a later moment, or add "
                    + ALLOW_OLD_ACCESS + ", and repeat these changes of users and roles.");
        }
        err.println("warning: " + finding + "repeat these changes before clients can connect.");
    }

    /// Replaces a missing token, because the default one may give the ids of the old cluster.
    ///
    /// @return the flag with which the other members get the same token, if they need one
    private String chooseToken(HistoryAncestry backup, RestorePoint point) throws IOException {
        if (use.once || member.cluster().hasToken() && !use.eachMember) {
            return "";
        }
        if (member.cluster().hasToken()) {
            member.cluster().bindToken(point.name());
            return "";
        }
        if (member.clusterBootstrap(source.settings(), providers).others().isEmpty()) {
            member.cluster().bindToken(Long.toHexString(new SecureRandom().nextLong()));
            return "";
        }
        String token = member.cluster().bindToken(point.name());
        newCluster().historyIn(backup).ifPresent(written -> err.println("warning: a cluster with"
                + " these ids has already written history " + written.id() + ". Unless this member"
                + " belongs to that cluster, restore all members with a new"
                + " --initial-cluster-token."));
        return " --initial-cluster-token " + token;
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

    /// Members restore at different times, and a former leader may extend the backup in between.
    private static SnapshotFailure movingMomentFailure(RestorePoint end) {
        return SnapshotFailure.because("--once needs a moment that cannot move, and the backup ends"
                + " at " + RestoreGoal.lastMoment(end.history()) + ". Next: restore that with "
                + RestorePoint.flags(end.history(), end.index()) + ".");
    }

    /// The first leader knows only the restored revision and its clock. So fails if another history
    /// is ahead of both. The bump is not raised automatically, because members that restore later
    /// would choose another value.
    ///
    /// @param used the highest revision of all histories
    private void checkDefaultBump(RestorePoint point, long used) {
        Optional<String> aheadOfClock = RestoreNotices.clockWarning(used);
        long behind = used - point.snapshots().getFirst().revision();
        if (aheadOfClock.isPresent() && file.isEmpty() && behind > BUMP_UNIT / 2) {
            throw SnapshotFailure.because("the backup has revisions up to " + used + ", ahead of"
                    + " this machine's clock, so the default bump is too small. Next: correct the"
                    + " clock, or give all members --bump-revision "
                    + Math.ceilDiv(behind + BUMP_UNIT / 2, BUMP_UNIT) * BUMP_UNIT + ".");
        }
        aheadOfClock.ifPresent(warning -> err.println("warning: " + warning));
    }

    private void checkFlags() {
        if (givenBump.filter(bump -> bump < 0 || bump > MAX_REVISION_BUMP).isPresent()) {
            throw SnapshotFailure.arguments(
                    "--bump-revision must be from 0 to " + MAX_REVISION_BUMP);
        }
        if (markCompacted.filter(mark -> mark == givenBump.equals(Optional.of(0L))).isPresent()) {
            throw SnapshotFailure.arguments(
                    "revisions are marked as compacted exactly if --bump-revision is not 0");
        }
        if (file.isPresent() && member.namesDirectory()) {
            throw SnapshotFailure.arguments("give either --snapshot-file or directories");
        }
        if (file.isPresent() && use.once) {
            throw SnapshotFailure.arguments("give either --snapshot-file or --once");
        }
        if (use.eachMember && (file.isPresent() || use.once)) {
            throw SnapshotFailure.arguments(
                    "--each-member goes with neither --snapshot-file nor --once");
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

    /// Writes the result, and returns the next step for the operator.
    private interface Writing {
        String run() throws IOException;
    }

    private static String write(RestoreSpace space, Writing writing) throws IOException {
        try {
            return writing.run();
        } catch (IOException | RuntimeException failed) {
            space.explain(failed).ifPresent(reason -> {
                throw SnapshotFailure.because(reason);
            });
            throw failed;
        }
    }

    private String restoreToFile(BackupReplay replay, StorageProvider provider,
            LongUnaryOperator bumpOf) throws IOException {
        Path path = file.orElseThrow();
        PrivateFile.requireRegular(path);
        Path work = Files.createTempDirectory(
                path.toAbsolutePath().getParent(), path.getFileName() + ".work");
        try (StorageEngine engine = provider.open(work, source.settings().options())) {
            replay.restoreInto(engine, bumpOf);
            SnapshotWriter.write(engine, path, err);
        } finally {
            DiskFiles.INSTANCE.deleteTree(work);
        }
        return "Snapshot saved at " + path;
    }

    private String restoreToDirectory(BackupReplay replay, StorageProvider provider) {
        Restore.Plan plan = member.plan(Path.of(""), true, givenBump.orElse(Restore.PENDING_BUMP),
                source.settings(), providers);
        new Restore(DiskFiles.INSTANCE, provider, source.settings().options(), plan).run(replay)
                .forEach(warning -> err.println("warning: " + warning));
        return member.howToStart();
    }

    private void warnOfLaterRevisions(BackupHistory history, long revision, long bump, long used) {
        if (bump > 0 && revision + bump <= used) {
            err.println("warning: the backup has revisions up to " + used + ", which clients may"
                    + " remember. Unless another member was restored with these flags, restore"
                    + " again without --bump-revision.");
        }
        BackupMoment end = RestoreGoal.lastMoment(history);
        if (end.revision() > revision) {
            err.println("the backup has later writes, which are not restored; it ends at " + end);
        }
    }

    private void report(BackupHistory history, BackupReplay.Reached reached, long bump,
            String tokenFlag) {
        boolean pending = bump == Restore.PENDING_BUMP;
        out.println("restored index " + reached.index() + ", revision " + reached.revision()
                + (bump > 0 ? ", bumped to " + (reached.revision() + bump) : ""));
        if (!use.eachMember) {
            out.println("other members must restore with "
                    + RestorePoint.flags(history, reached.index())
                    + (pending ? "" : " --bump-revision " + bump) + tokenFlag + tolerance.flags());
        }
        if (pending) {
            out.println(RestoreNotices.PENDING_BUMP);
        } else if (givenBump.isEmpty()) {
            out.println("copy this one file to all members: another run can take another bump"
                    + " from the clock");
        }
        out.println(RestoreNotices.LOCKS);
    }
}
