package kv.daemon.recover;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import kv.api.process.ResourceShortage;
import kv.api.text.SizeText;
import kv.daemon.backup.BackupEnd;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.Restore;
import kv.daemon.backup.StoppedDirectory;
import kv.daemon.backup.output.ProgressLines;
import kv.daemon.backup.restore.RestoreNotices;
import kv.daemon.backup.restore.RestoreSpace;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.RefusedStart;
import kv.member.loop.Clock;
import kv.member.offline.StoppedMemberState;
import kv.member.restore.RevisionBump;
import kv.member.storage.ReadOnlyEngine;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.DirectoryLock;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command `kvd recover`. It applies the survivor's whole log, because the last acknowledged
/// writes may be beyond the commit index that the survivor has stored.
@Command(name = "recover", description = "Creates a new cluster of one member from the data of a"
        + " stopped voter or replica. Use it when the quorum is lost for good, and shut off all"
        + " other members first. The revision is raised, so that watching clients read the data"
        + " again.")
public final class RecoverCommand implements Callable<Integer> {

    private static final long MAX_BUMP = Long.MAX_VALUE / 2;

    private final FileAccess files;
    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Spec
    private CommandSpec spec;

    @Mixin
    private final SourceOptions source = new SourceOptions();

    @Mixin
    private final NewMemberOptions member = new NewMemberOptions();

    @Option(names = "--bump-revision", paramLabel = "N", description = "add this number to the"
            + " revision (default: raise the revision above all that clients have seen)")
    private Optional<Long> givenBump = Optional.empty();

    @Option(names = "--dry-run", description = "check the flags and the data, but write nothing;"
            + " the survivor may still be running, and --from may be its present directory")
    private boolean dryRun;

    @Mixin
    private final EngineOptions settings = new EngineOptions();

    /// Where the new member gets its data.
    ///
    /// @param writer writes the data, and returns its exact revision before the bump
    private record Origin(
            long index, long revision, long neededBytes, ToLongFunction<Restore> writer) {
    }

    /// @param out receives the result and the next steps
    /// @param err receives progress and warnings
    public RecoverCommand(Providers providers, PrintStream out, PrintStream err) {
        this(DiskFiles.INSTANCE, providers, out, err);
    }

    RecoverCommand(FileAccess files, Providers providers, PrintStream out, PrintStream err) {
        this.files = files;
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        final String howToStart = member.complete(spec);
        checkBump();
        ClusterBootstrap cluster =
                member.newCluster(scheme -> providers.hasScheme(scheme, settings.plugins()));
        RecoveryTarget target = member.target(files);
        if (!dryRun) {
            target.requireApartFrom(source.directory());
            target.requireNotMovedInto(source.directory());
            source.walDirectory().ifPresent(target::requireApartFrom);
        }
        try (var backup = new BackupComparison(source.openBackup(
                member.configuredBackup(), providers, settings.plugins()), out, err)) {
            if (dryRun && isSurvivorRunning()) {
                checkRunningSurvivor(backup);
            } else {
                recover(backup, cluster, target);
            }
        } catch (IOException | RuntimeException | BrokenStore failure) {
            refuseIfDiskFull(failure, target);
            throw failure;
        }
        if (dryRun) {
            out.println("dry run: no obstacle was found; nothing was written");
        } else {
            warnOfOtherOwner(target);
            printSteps(cluster, howToStart);
        }
        return 0;
    }

    private void checkBump() {
        if (givenBump.filter(bump -> bump < 1 || bump > MAX_BUMP).isPresent()) {
            throw new ParameterException(
                    spec.commandLine(), "--bump-revision must be from 1 to " + MAX_BUMP);
        }
    }

    private boolean isSurvivorRunning() {
        try {
            SalvagedLog.requireUnused(source.log());
            return false;
        } catch (StoreRefusal usedOrUnreadable) {
            return Files.isReadable(source.log().path());
        }
    }

    private void checkRunningSurvivor(BackupComparison backup) throws IOException {
        Optional<BackupEnd> newer = backup.newerThan(source.log());
        if (newer.isPresent()) {
            newer.get().checkPieces();
        } else {
            source.survivorCheck(err).checkVerdict();
        }
        out.println("the survivor is running, so its alarms and the size of its data are not"
                + " checked; its disk has " + SizeText.of(files.freeBytes(source.directory()))
                + " free for a second copy");
    }

    private void recover(BackupComparison backup, ClusterBootstrap cluster, RecoveryTarget target)
            throws IOException {
        try (var survivor = StoppedDirectory.open(source.directory(), source.walDirectory())) {
            String engine = member.engineOr(survivor.provider(settings, providers).name());
            Optional<BackupEnd> newer = backup.newerThan(survivor.log());
            if (newer.isPresent()) {
                BackupComparison.requireReached(newer.get(), committedRevision(survivor));
                createMember(originOf(newer.get(), engine, target), cluster, target, engine);
                return;
            }
            try (ReadOnlyEngine stored = survivor.engine(settings, providers)) {
                createMember(originOf(stored, survivor.log()), cluster, target, engine);
            }
        }
    }

    /// @return 0 if the data is unreadable, which must not keep the recovery from the backup
    private long committedRevision(StoppedDirectory survivor) throws IOException {
        try (ReadOnlyEngine stored = survivor.engine(settings, providers)) {
            return Restore.revisionOf(
                    StoppedMemberState.read(stored.engine(), survivor.log(), false).rows());
        } catch (RuntimeException | BrokenStore unreadable) {
            err.println("warning: cannot read the survivor's revision: " + unreadable.getMessage());
            return 0;
        }
    }

    private Origin originOf(BackupEnd end, String engine, RecoveryTarget target)
            throws IOException {
        if (dryRun) {
            end.checkPieces();
        }
        return new Origin(end.moment().index(), end.moment().revision(),
                end.neededBytes(engine, target.dataDirectory()), end::restore);
    }

    private Origin originOf(ReadOnlyEngine stored, WalDirectory log) throws IOException {
        err.println("reading " + source.directory() + ", and applying its log");
        var state = StoppedMemberState.read(stored.engine(), log, true);
        source.survivorCheck(err).check(state);
        return new Origin(state.appliedPosition().index(), Restore.revisionOf(state.rows()),
                estimateBytes(state),
                restore -> restore.copyFrom(state.rows(), new ProgressLines(err, "copied")::add));
    }

    private void createMember(Origin origin, ClusterBootstrap cluster, RecoveryTarget target,
            String engine) throws IOException {
        long bump = givenBump.orElseGet(() -> defaultBump(origin.revision()));
        var restore = new Restore(files, settings.provider(engine, providers), settings.options(),
                new Restore.Plan(source.directory(), target.workDirectory(), target.outsideLog(),
                        cluster, true, bump));
        if (dryRun) {
            requireSpace(
                    origin.neededBytes(), RestoreSpace.nearestDirectory(target.dataDirectory()));
            return;
        }
        files.createDurably(target.dataDirectory());
        try (DirectoryLock _ = files.lock(target.dataDirectory())) {
            target.begin(cluster.clusterId()); // frees the space of an interrupted recovery
            requireSpace(origin.neededBytes(), target.dataDirectory());
            long revision = origin.writer().applyAsLong(restore);
            Path limits = DataDirectory.clientLimits(source.directory());
            if (files.exists(limits)) {
                files.replaceText(DataDirectory.clientLimits(target.workDirectory()),
                        Files.readString(limits));
            }
            target.publish();
            out.println("recovered index " + origin.index() + ", revision " + revision
                    + ", bumped to " + (revision + bump));
        }
    }

    private long defaultBump(long revision) {
        RestoreNotices.clockWarning(revision)
                .ifPresent(warning -> err.println("warning: " + warning));
        return RevisionBump.target(revision, Clock.SYSTEM.unixMs()) - revision;
    }

    /// After a crash, the latest values are only in the log.
    private static long estimateBytes(StoppedMemberState state) {
        return state.rows().sizes().inUseBytes() + state.log().tail().entries().stream()
                .mapToLong(entry -> entry.content().length).sum();
    }

    private void requireSpace(long neededBytes, Path directory) throws IOException {
        long freeBytes = files.freeBytes(directory);
        Optional<String> refusal = new RestoreSpace(directory, neededBytes, freeBytes).refusal();
        if (refusal.isPresent() && freeBytes > 0) { // some network file systems report no sizes
            throw RefusedStart.because("cannot recover", refusal.get());
        }
    }

    /// Replaces the usual advice to start the server again, which could found an empty cluster.
    private static void refuseIfDiskFull(Throwable failure, RecoveryTarget target) {
        if (ResourceShortage.in(failure).equals(Optional.of(ResourceShortage.SPACE))) {
            throw RefusedStart.because("cannot recover", "no space is left for "
                    + target.dataDirectory()
                    + target.outsideLog().map(log -> " or " + log).orElse("")
                    + ". Next: free space or inodes (see df and df -i) or choose another disk, and"
                    + " run kvd recover again.");
        }
    }

    /// Not a refusal, because any user may recover a copy for a rehearsal.
    private void warnOfOtherOwner(RecoveryTarget target) throws IOException {
        String oldOwner = Files.getOwner(source.directory().resolve("member")).getName();
        String newOwner = Files.getOwner(target.dataDirectory().resolve("member")).getName();
        if (!newOwner.equals(oldOwner)) {
            err.println("warning: the new files belong to user " + newOwner + ". If the member runs"
                    + " as user " + oldOwner + ", first run chown -R " + oldOwner + " on "
                    + target.dataDirectory()
                    + target.outsideLog().map(log -> " and " + log).orElse(""));
        }
    }

    private void printSteps(ClusterBootstrap cluster, String howToStart) {
        out.println(RestoreNotices.LOCKS);
        out.print("""
                %s is the only member of the new cluster %x.
                If you follow the steps of kvd init recover, continue there. Otherwise:
                1. Keep all members of the old cluster shut off, also after a reboot.
                2. Remove replica, join and force-new-cluster from this member's settings.
                   Then %s
                3. Check the result with kvsh status. Repeat recent changes of users and rights.
                4. Add the other members with --join and empty data directories. Move their old
                   directories aside and keep them: they may have the only copy of the last writes.
                5. Retire the unchanged original, %s: start no member on it again.
                   Delete it once you have checked the data and the new cluster has a backup.
                """.formatted(cluster.self().name(), cluster.clusterId(), howToStart,
                source.directory() + source.walDirectory().map(log -> " with " + log).orElse("")));
    }
}
