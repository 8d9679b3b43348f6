package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.service.MaintenanceService;
import kv.member.InternalLimits;
import kv.member.Member;
import kv.member.call.InternalCall;
import kv.member.consensus.RaftEvent;
import kv.simulation.backup.BackupChecker;
import kv.simulation.backup.MapTarget;
import kv.simulation.checker.LockChecker;
import kv.simulation.checker.Report;
import kv.simulation.world.Invariants;
import kv.simulation.world.World;
import kv.store.schema.MemberRow;

/// One run of a cluster. First, faults are injected for a while, and the checkers observe every
/// step. Then the faults end, and the cluster must converge: one leader, equal logs, equal state,
/// all events delivered to the watchers and all leases expired.
///
/// The same seed and settings reproduce the same run exactly.
public final class Simulation {

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(5);
    private static final List<String> CLIENTS = List.of("c0", "c1", "c2", "c3");
    private static final List<Long> FIRST_LOCK_LEASES = List.of(3_000_000L, 4_000_000L, 5_000_000L);

    private final World world;
    private final Cluster cluster;
    private final List<KeyClient> clients = new ArrayList<>();
    private final List<WatchClient> watchers = new ArrayList<>();
    private final FaultInjector faults;
    private final Administrator administrator;
    /// Each makes a client send no more requests.
    private final List<Runnable> stops = new ArrayList<>();
    private final LockChecker locks;
    private final Optional<BackupChecker> backups;
    private final List<Integer> hashes = new ArrayList<>();

    public Simulation(long seed, Settings settings) {
        this(seed, settings, UnaryOperator.identity());
    }

    /// @param limits changes the limits that the seed selects
    Simulation(long seed, Settings settings, UnaryOperator<InternalLimits> limits) {
        world = World.of(seed);
        cluster = new Cluster(world, settings, limits);
        cluster.choosePast();
        for (Machine machine : cluster.machines()) {
            if (machine.provisioned()) {
                world.timeline().after(
                        world.random().nextLong(TimeUnit.SECONDS.toNanos(1)), machine::start);
            }
        }
        CLIENTS.forEach(name -> clients.add(new KeyClient(cluster, name)));
        if (settings.users()) {
            stops.add(new RightsClient(cluster, CLIENTS)::stop);
        }
        watchers.add(new WatchClient(cluster, "w0", ByteString.EMPTY));
        watchers.add(new WatchClient(cluster, "w1", ByteString.copyFromUtf8("k1")));
        watchers.add(new WatchClient(cluster, "w2", ByteString.copyFromUtf8("t0")));
        watchers.add(new WatchClient(cluster, "w3", WatchClient.QUIET_KEY));
        cluster.machines().forEach(machine -> new PromptWatcher(cluster, machine));
        if (settings.smallMemory()) {
            stops.add(new FillingClient(cluster)::stop);
        }
        stops.add(new LeaseClient(cluster)::stop);
        boolean replaces =
                world.random().nextBoolean() || settings.restored() || cluster.hasPast();
        administrator = settings.spares() > 0 ? new Administrator(cluster, replaces) : null;
        faults = new FaultInjector(cluster, settings.spares() > 0 && !replaces);
        faults.restartMachines();
        stops.add(new ImpatientClient(cluster)::stop);
        locks = new LockChecker(world, cluster.checkers().committedLog().model());
        FIRST_LOCK_LEASES.forEach(lease -> stops.add(new LockClient(cluster, locks, lease)::stop));
        backups = cluster.generation().map(own ->
                new BackupChecker(world, own.log(), own.site().stored()));
    }

    /// Runs a seed to its end.
    ///
    /// @throws AssertionError if a rule was violated; the message contains the trace and the
    ///        command that repeats the run
    public static Report run(long seed, Settings settings) {
        Simulation simulation = new Simulation(seed, settings);
        try {
            return simulation.run();
        } catch (Invariants.Violation violation) {
            throw new AssertionError("seed " + seed + " of " + settings.members() + " members: "
                    + violation.getMessage() + "\nTrace:\n"
                    + String.join("\n", simulation.world.trace().tail())
                    + "\nTo repeat it: mvn test -pl tests/kv.simulation -am"
                    + " -Dtest=ClusterSimulationTest -Dsurefire.failIfNoSpecifiedTests=false"
                    + " -Dkvd.seed=" + seed, violation);
        }
    }

    /// Runs the simulation to its end.
    ///
    /// @throws Invariants.Violation if a rule was violated
    public Report run() {
        runFor(TimeUnit.SECONDS.toNanos(cluster.settings().seconds()));
        faults.end();
        cluster.generation().ifPresent(own -> own.site().failures().allowFaults(false));
        runFor(CALM_NS);
        clients.forEach(KeyClient::stop);
        stops.forEach(Runnable::run);
        watchers.forEach(WatchClient::settle);
        if (administrator != null) {
            // Faults prevent most additions, and only a new member shows what a past does.
            await("new member", () -> !cluster.hasPast() || administrator.joined());
            administrator.end();
        }
        await("one leader that all members follow", this::agreed);
        await("expiry of all leases", () -> members().stream().allMatch(machine ->
                machine.running().member().state().store().lessor().count() == 0));
        await("equal logs", this::sameLogs);
        members().forEach(machine -> cluster.checkers().committedLog().inspect(
                "m" + machine.number(), machine.running().member().state().store().view()));
        await("delivery of all events to watchers",
                () -> watchers.stream().allMatch(watcher -> watcher.checker().done()));
        await("progress of all watchers up to the last compaction",
                () -> watchers.stream().allMatch(watcher -> watcher.checker().canResume()));
        askForHashes();
        await("a hash from each member", () -> hashes.size() == members().size());
        world.invariants().require(
                Set.copyOf(hashes).size() == 1, "equal HashKV", hashes::toString);
        backups.ifPresent(this::checkBackup);
        return report();
    }

    private void checkBackup(BackupChecker checker) {
        long revision = cluster.checkers().committedLog().model().revision();
        await("backup of revision " + revision, () -> members().stream().anyMatch(machine ->
                machine.running().backup().orElseThrow().metrics().revision() == revision));
        checker.checkAll(revision);
    }

    Cluster cluster() {
        return cluster;
    }

    /// The number of linearizable reads that replicas have answered.
    long replicaReads() {
        return clients.stream().mapToLong(KeyClient::replicaReads).sum();
    }

    /// The backup that the members have written.
    MapTarget backup() {
        return cluster.generation().orElseThrow().site().stored();
    }

    private Report report() {
        return new Report(world.trace().hash(), world.timeline().elapsedNs(),
                world.timeline().happened(), cluster.checkers().committedLog().lastIndex(),
                cluster.checkers().clients().answers(),
                watchers.stream().mapToLong(watcher -> watcher.checker().events()).sum(),
                cluster.checkers().raft().terms(), cluster.checkers().leases().expired(),
                cluster.corruption().corrupted(), locks.grantCount(),
                cluster.checkers().committedLog().model().rights().counts());
    }

    void runFor(long ns) {
        long endNs = world.timeline().elapsedNs() + ns;
        while (world.timeline().elapsedNs() < endNs) {
            world.timeline().step();
            world.invariants().rethrow();
        }
    }

    private void await(String what, BooleanSupplier state) {
        long endNs = world.timeline().elapsedNs() + TIMEOUT_NS;
        while (!state.getAsBoolean()) {
            if (world.timeline().elapsedNs() >= endNs) {
                world.invariants().violated("convergence: the faults have ended, but there is no "
                        + what + ": " + describe(), null);
            }
            runFor(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /// The machines of the current members, according to the leader with the highest term.
    List<Machine> members() {
        Machine leader = leader();
        if (leader == null) {
            return List.of();
        }
        Set<Long> ids = leader.running().member().state().cluster().membership().members().stream()
                .map(MemberRow::id).collect(Collectors.toSet());
        return cluster.up().stream().filter(machine -> ids.contains(machine.id())).toList();
    }

    Machine leader() {
        Machine found = null;
        for (Machine machine : cluster.up()) {
            var view = machine.running().member().loops().raft().view();
            if (view.leads() && (found == null
                    || found.running().member().loops().raft().view().term() < view.term())) {
                found = machine;
            }
        }
        return found;
    }

    private boolean agreed() {
        Machine leader = leader();
        return leader != null
                && members().size() == leader.running().member().state().cluster().membership()
                        .members().size()
                && members().stream().allMatch(machine -> follows(machine, leader));
    }

    private static boolean follows(Machine machine, Machine leader) {
        Member member = machine.running().member();
        Member other = leader.running().member();
        return member.loops().raft().view().leader() == leader.id()
                && member.loops().raft().view().term() == other.loops().raft().view().term()
                && member.state().store().view().appliedIndex()
                        == other.state().store().view().appliedIndex();
    }

    private boolean sameLogs() {
        Set<Object> ends = new HashSet<>();
        for (Machine machine : members()) {
            ends.add(machine.running().observer().log().lastEntry());
            ends.add(machine.running().member().state().store().view().revision());
        }
        return agreed() && ends.size() == 2
                && leader().running().observer().log().lastKey()
                        == cluster.checkers().committedLog().lastIndex();
    }

    /// As the members ask each other, because a learner gives clients no hash.
    private void askForHashes() {
        for (Machine machine : members()) {
            new Caller(cluster).call(machine, (services, _, reply) ->
                    services.find(MaintenanceService.class).orElseThrow()
                            .hashKv(new InternalCall(), HashKVRequest.getDefaultInstance(), reply),
                    Caller.Outcome.of((HashKVResponse answer) -> hashes.add(answer.getHash()),
                            () -> { }));
        }
    }

    private String describe() {
        List<String> found = new ArrayList<>();
        for (Machine machine : cluster.machines()) {
            if (machine.provisioned()) {
                found.add(describe(machine));
            }
            if (machine.up()) {
                machine.running().member().loops().raft().tell(
                        new RaftEvent.Inspect(status -> found.add(status.toString())));
            }
        }
        found.add("committed " + cluster.checkers().committedLog().lastIndex());
        runFor(TimeUnit.SECONDS.toNanos(1));
        return String.join("\n  ", found);
    }

    private static String describe(Machine machine) {
        if (!machine.up()) {
            return "m" + machine.number() + " is down";
        }
        Member member = machine.running().member();
        return "m" + machine.number() + " " + member.loops().raft().view() + " applied "
                + member.state().store().view().appliedIndex() + " leases "
                + member.state().store().lessor().count() + " members "
                + member.state().cluster().membership().members().size();
    }
}
