package kv.simulation.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.api.service.Services;
import kv.daemon.backup.Restore;
import kv.member.InternalLimits;
import kv.member.call.CallOrigin;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.ServerConfig;
import kv.raft.model.RaftConfig;
import kv.server.flags.Flags;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.ClusterGeneration;
import kv.simulation.checker.CommittedLog;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import kv.store.memory.MemoryShare;
import kv.store.schema.MemberRow;

/// The machines of a run and their configuration. Confined to the simulation's thread.
final class Cluster {

    private static final Logger QUIET = Logger.getLogger("kv");

    /// In one of this many runs, the clocks of the members run at different speeds.
    private static final int UNEVEN = 3;
    /// One in this many clusters that are not restored has an [OldEtcdLog].
    private static final int WITH_PAST = 4;
    /// Keeps the whole log of a run, so that a late member could replay the past.
    private static final int ALL_ENTRIES = 1_000_000;
    private static final List<String> BACKUP_FLAGS = List.of("--backup-url=simulated:/",
            "--backup-max-lag=2s", "--backup-snapshot-interval=5s", "--backup-retention=10s");

    private final World world;
    private final Settings settings;
    private final SimulatedNetwork network;
    private final Checkers checkers;
    private final PlantedBug plant;
    private final LogCorruption corruption;
    private final List<String> commonFlags;
    private final Optional<ClusterGeneration> generation;
    private final int snapshotCount;
    private final int catchUpEntries;
    private final List<Machine> machines = new ArrayList<>();
    private boolean hasPast;

    static {
        QUIET.setLevel(Level.OFF);
    }

    Cluster(World world, Settings settings) {
        this(world, settings, UnaryOperator.identity());
    }

    /// @param limits changes the limits that the seed selects
    Cluster(World world, Settings settings, UnaryOperator<InternalLimits> limits) {
        this(world, settings, settings.backup() ? BACKUP_FLAGS : List.of(),
                log -> new ClusterGeneration(0, new BackupSite(world), log, Optional.empty()),
                limits);
    }

    /// @param commonFlags what all members get besides the usual flags
    /// @param writer describes the cluster with this log, if it has a backup
    Cluster(World world, Settings settings, List<String> commonFlags,
            Function<CommittedLog, ClusterGeneration> writer) {
        this(world, settings, commonFlags, writer, UnaryOperator.identity());
    }

    private Cluster(World world, Settings settings, List<String> commonFlags,
            Function<CommittedLog, ClusterGeneration> writer,
            UnaryOperator<InternalLimits> limits) {
        this.world = world;
        this.commonFlags = commonFlags;
        this.settings = settings;
        snapshotCount = 10 + world.random().nextInt(200);
        // With little memory, members that were down replay the log instead of getting a snapshot.
        catchUpEntries = (settings.smallMemory() ? 500 : 5) + world.random().nextInt(100);
        plant = settings.plant().get();
        int count = settings.members() + settings.spares() + settings.replicas();
        network = new SimulatedNetwork(world, count, plant::snapshot);
        int spread = world.random().nextInt(UNEVEN) == 0 ? MachineClock.SPREAD : 0;
        checkers = Checkers.of(world, spread, settings.memory().bytes(MemoryShare.DATA));
        corruption = new LogCorruption(this);
        generation = settings.backup()
                ? Optional.of(writer.apply(checkers.committedLog())) : Optional.empty();
        Machine.Shared shared = new Machine.Shared(network, checkers, plant,
                limits.apply(limits(world.random().split())), corruption, spread, generation,
                settings.memory());
        for (int number = 0; number < count; number++) {
            machines.add(new Machine(world, number, shared));
        }
        for (int number = 0; number < settings.members(); number++) {
            ServerConfig config = configuration(number, founders(), "new");
            machines.get(number).provision(config,
                    ClusterBootstrap.of(config.member().name(), config.cluster()));
        }
        if (settings.restored()) {
            restore();
        }
    }

    /// Gives some of the clusters an [OldEtcdLog]. Called before a machine starts.
    void choosePast() {
        hasPast = !settings.restored() && snapshotCount % WITH_PAST == 0;
        if (hasPast) {
            for (Machine machine : machines.subList(0, settings.members())) {
                machine.configure(configuration(machine.number(), founders(), "new"));
                machine.givePast();
            }
        }
    }

    boolean hasPast() {
        return hasPast;
    }

    private void restore() {
        checkers.committedLog().restored(machines.getFirst().founders(), restoreBump());
        Backup backup = new Backup(checkers.committedLog().model().changes());
        machines.subList(0, settings.members())
                .forEach(machine -> machine.restore(backup, restoreBump()));
    }

    /// Some restores keep the revision, and the others leave the bump to the first leader.
    private long restoreBump() {
        return snapshotCount % 2 == 0 ? 0 : Restore.PENDING_BUMP;
    }

    /// Gives a founder that has not started an empty disk, and restores this backup there.
    void restoreAgain(Machine machine, Backup backup) {
        ServerConfig config = configuration(machine.number(), founders(), "new");
        machine.provision(config, ClusterBootstrap.of(config.member().name(), config.cluster()));
        machine.restore(backup, restoreBump());
    }

    /// Returns small random limits, so that new log segments, split messages, reads of old log
    /// entries, revisions in parts and saved key indexes occur often.
    private static InternalLimits limits(SplittableRandom random) {
        int scale = random.nextInt(8);
        long tailBytes = 2_000L << random.nextInt(6);
        return new InternalLimits(16_000L << scale, tailBytes, tailBytes, 1 << 16, 1L << 3 * scale,
                tailBytes / 16,
                new RaftConfig.Limits(1_000L << random.nextInt(11), 1 + random.nextInt(64),
                        1_000L << random.nextInt(11), 1_000L << random.nextInt(11),
                        Long.MAX_VALUE));
    }

    World world() {
        return world;
    }

    Settings settings() {
        return settings;
    }

    SimulatedNetwork network() {
        return network;
    }

    Checkers checkers() {
        return checkers;
    }

    LogCorruption corruption() {
        return corruption;
    }

    Optional<ClusterGeneration> generation() {
        return generation;
    }

    List<Machine> machines() {
        return machines;
    }

    /// Whether the machine with this number is one of the last ones, which run replicas.
    boolean isReplica(int number) {
        return number >= settings.members() + settings.spares();
    }

    private String founders() {
        return IntStream.range(0, settings.members()).mapToObj(Cluster::named)
                .collect(Collectors.joining(","));
    }

    private static String named(int number) {
        return "m" + number + "=" + SimulatedNetwork.url(number);
    }

    /// Makes the next start of a machine use `--force-new-cluster`.
    void force(Machine machine) {
        addFlags(machine, "--force-new-cluster");
    }

    /// Gives the next start of a founder these flags, instead of those that were added before.
    void addFlags(Machine machine, String... flags) {
        machine.configure(configuration(machine.number(), founders(), "new", flags));
    }

    private ServerConfig configuration(
            int number, String initial, String state, String... more) {
        List<String> flags = new ArrayList<>(List.of("--name", "m" + number,
                "--data-dir", "/data", "--initial-cluster", initial,
                "--initial-advertise-peer-urls", SimulatedNetwork.url(number),
                "--initial-cluster-state", state, "--client-cert-auth",
                "--snapshot-count", Integer.toString(snapshotCount),
                "--snapshot-catchup-entries",
                Integer.toString(hasPast ? ALL_ENTRIES : catchUpEntries)));
        flags.add("--verify-files-interval=1s");
        // One member's gate makes all compute etcd's hash of each compaction.
        flags.add("--feature-gates=CompactHashCheck=" + (number == 0 && catchUpEntries % 2 == 0));
        flags.add("--max-learners=" + (1 + settings.replicas()));
        flags.add("--replica=" + isReplica(number));
        flags.addAll(commonFlags);
        flags.addAll(List.of(more));
        flags.addAll(plant.flags());
        if (settings.smallMemory()) {
            // A compaction takes as long as the writing of many keys, as in a large store.
            flags.addAll(
                    List.of("--compaction-batch-limit=16", "--compaction-sleep-interval=20ms"));
        }
        return switch (Flags.read(flags, Map.of())) {
            case Flags.Request.Run run -> run.config();
            case Flags.Request.Print refusal -> throw new AssertionError(refusal.err());
        };
    }

    /// Provisions and starts a machine for a member that the cluster has added.
    void join(Machine machine, MemberRow self, List<MemberRow> members, long clusterId) {
        ServerConfig config = configuration(
                machine.number(), named(machine.number()), "existing");
        machine.provision(config, new ClusterBootstrap(self, members, clusterId, true));
        machine.start();
    }

    List<Machine> up() {
        return machines.stream().filter(Machine::up).toList();
    }

    /// Returns a random running machine; null if none is running.
    Machine anyUp(SplittableRandom random) {
        List<Machine> up = up();
        return up.isEmpty() ? null : up.get(random.nextInt(up.size()));
    }

    /// Returns the services of the member on a machine, as modified by the planted bug.
    Services services(Machine machine) {
        return plant.services(machine.running().member().services().guarded(CallOrigin.CLIENT));
    }
}
