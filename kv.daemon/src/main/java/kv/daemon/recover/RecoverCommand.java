package kv.daemon.recover;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.process.ResourceShortage;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.Restore;
import kv.daemon.backup.StoppedDirectory;
import kv.daemon.backup.disk.RestoreSpace;
import kv.daemon.backup.progress.ProgressLines;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.RefusedStart;
import kv.member.loop.Clock;
import kv.member.offline.StoppedMemberState;
import kv.member.storage.ReadOnlyEngine;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.DirectoryLock;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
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

    private static final long MIN_DEFAULT_BUMP = 1_000_000_000;
    private static final long MAX_BUMP = Long.MAX_VALUE / 2;

    private final FileAccess files;
    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Spec
    private CommandSpec spec;

    @Option(names = "--from", required = true, paramLabel = "DIR",
            description = "the survivor's data directory, which stays unchanged")
    private Path from;

    @Option(names = "--from-wal-dir", paramLabel = "DIR",
            description = "the survivor's log, if the survivor had a --wal-dir")
    private Optional<Path> fromWal = Optional.empty();

    @Mixin
    private final NewMemberOptions member = new NewMemberOptions();

    /// The default grows with time. With a constant, a second recovery from the same data would
    /// issue the revisions of the first recovery again.
    @Option(names = "--bump-revision", paramLabel = "N", description = "add this number to the"
            + " revision (default: the Unix time in milliseconds)")
    private long revisionBump = Math.max(MIN_DEFAULT_BUMP, Clock.SYSTEM.unixMs());

    @Option(names = "--allow-damage",
            description = "accept a survivor whose log is incomplete, or whose data may be wrong")
    private boolean allowDamage;

    @Mixin
    private final EngineOptions settings = new EngineOptions();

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
        target.requireApartFrom(from);
        target.requireNotMovedInto(from);
        fromWal.ifPresent(target::requireApartFrom);
        try (StoppedDirectory survivor = StoppedDirectory.open(from, fromWal);
                ReadOnlyEngine stored = survivor.engine(settings, providers)) {
            String engine = member.engineOr(survivor.directory().engine().orElseThrow());
            err.println("reading " + from + ", and applying its log");
            var state = StoppedMemberState.read(stored.engine(), survivor.log(), true);
            new SurvivorCheck(from, allowDamage, err).check(state);
            long revision = createMember(state, cluster, target, engine);
            out.println("recovered index " + state.appliedPosition().index() + ", revision "
                    + revision + ", bumped to " + (revision + revisionBump));
        } catch (IOException | RuntimeException | BrokenStore failure) {
            refuseIfDiskFull(failure, target);
            throw failure;
        }
        warnOfOtherOwner(target);
        printSteps(cluster, howToStart);
        return 0;
    }

    private void checkBump() {
        if (revisionBump < 1 || revisionBump > MAX_BUMP) {
            throw new ParameterException(
                    spec.commandLine(), "--bump-revision must be from 1 to " + MAX_BUMP);
        }
    }

    /// @return the survivor's revision
    private long createMember(StoppedMemberState state, ClusterBootstrap cluster,
            RecoveryTarget target, String engine) throws IOException {
        var restore = new Restore(files, settings.provider(engine, providers), settings.options(),
                new Restore.Plan(from, target.workDirectory(), target.outsideLog(), cluster, true,
                        revisionBump));
        files.createDurably(target.dataDirectory());
        try (DirectoryLock _ = files.lock(target.dataDirectory())) {
            target.begin(cluster.clusterId()); // frees the space of an interrupted recovery
            requireSpace(estimateBytes(state), target.dataDirectory());
            long revision = restore.copyFrom(state.rows(), new ProgressLines(err, "copied")::add);
            Path limits = DataDirectory.clientLimits(from);
            if (files.exists(limits)) {
                files.replaceText(DataDirectory.clientLimits(target.workDirectory()),
                        Files.readString(limits));
            }
            target.publish();
            return revision;
        }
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
                    + ". Next: free space or choose another disk, and run kvd recover again.");
        }
    }

    /// Not a refusal, because any user may recover a copy for a rehearsal.
    private void warnOfOtherOwner(RecoveryTarget target) throws IOException {
        String oldOwner = Files.getOwner(from.resolve("member")).getName();
        String newOwner = Files.getOwner(target.dataDirectory().resolve("member")).getName();
        if (!newOwner.equals(oldOwner)) {
            err.println("warning: the new files belong to user " + newOwner + ". If the member runs"
                    + " as user " + oldOwner + ", first run chown -R " + oldOwner + " on "
                    + target.dataDirectory()
                    + target.outsideLog().map(log -> " and " + log).orElse(""));
        }
    }

    private void printSteps(ClusterBootstrap cluster, String howToStart) {
        out.print("""
                %s is the only member of the new cluster %x. Next:
                1. Keep all members of the old cluster shut off, also after a reboot.
                2. Remove replica, join and force-new-cluster from this member's settings, unless
                   kvd init recover has written them.
                   Then %s
                3. Check the result with kvsh status. Repeat recent changes of users and rights.
                4. Add the other members with --join and empty data directories. Move their old
                   directories aside and keep them: they may have the only copy of the last writes.
                5. Retire the unchanged original, %s: start no member on it again.
                   Delete it once you have checked the data and the new cluster has a backup.
                """.formatted(cluster.self().name(), cluster.clusterId(), howToStart,
                from + fromWal.map(log -> " with " + log).orElse("")));
    }
}
