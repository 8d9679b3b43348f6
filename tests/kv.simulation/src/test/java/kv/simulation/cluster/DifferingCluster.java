package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.member.Member;
import kv.member.upkeep.LiveKeysPage;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.ClusterGeneration;
import kv.simulation.checker.CorruptionSpreadChecker;
import kv.simulation.checker.Model;
import kv.simulation.checker.Rights;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;

/// A cluster whose first member was restored from a different snapshot than the others, with the
/// steps that test scenarios are made of. Each step returns when it is done. Confined to the
/// simulation's thread.
final class DifferingCluster {

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /// More entries than any [Cluster] keeps between two truncations of its log.
    private static final int TRUNCATING_WRITES = 330;
    private static final int MAX_ATTEMPTS = 10;
    private static final long READ_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final World world;
    private final Cluster cluster;
    private final Caller caller;
    private final Map<Integer, Long> checkedIndexes = new HashMap<>();
    private Optional<CorruptionSpreadChecker> checker;
    private int writeCount;
    private int readCount;
    private long nextReadNs;

    /// Starts the members, which cannot compare their live keys before [#compareLiveKeys()]. So
    /// only a compaction shows the difference.
    ///
    /// @param interval the time between the members' periodic comparisons of digests
    DifferingCluster(World world, int members, Supplier<PlantedBug> plant, String interval) {
        this(world, members, plant, interval, List.of());
    }

    /// @param backupFlags the flags of the backup; empty if the members write none
    DifferingCluster(World world, int members, Supplier<PlantedBug> plant, String interval,
            List<String> backupFlags) {
        this(world, members, plant, interval, backupFlags, Optional.empty());
    }

    /// @param edit turns the key history of the other members into the history of the first member
    DifferingCluster(World world, int members, UnaryOperator<List<Model.Version>> edit) {
        this(world, members, () -> PlantedBug.NONE, "1s", List.of(), Optional.of(edit));
    }

    private DifferingCluster(World world, int members, Supplier<PlantedBug> plant, String interval,
            List<String> backupFlags, Optional<UnaryOperator<List<Model.Version>>> edit) {
        this.world = world;
        var settings = new Settings(
                members, 0, 0, true, plant, List.of(), false, !backupFlags.isEmpty(), false, 0);
        List<String> flags = new ArrayList<>(backupFlags);
        flags.add("--compact-hash-check-time=" + interval);
        flags.add("--feature-gates=CompactHashCheck=false");
        cluster = new Cluster(world, settings, flags,
                log -> new ClusterGeneration(0, new BackupSite(world), log, Optional.empty()));
        caller = new Caller(cluster);
        checker = Optional.of(new CorruptionSpreadChecker(world, 0));
        cluster.checkers().committedLog().ignoreValueOf(CorruptionSpreadChecker.KEY);
        cluster.checkers().compactions().ignoreDigests();
        cluster.checkers().keyComparison().allowDifferences();
        List<Model.Version> history = cluster.checkers().committedLog().model().changes();
        if (edit.isPresent()) {
            cluster.checkers().committedLog().ignoreStateOf("m0");
            cluster.restoreAgain(machine(0), new Backup(edit.get().apply(history)));
        } else {
            cluster.network().failRequests(Set.of(LiveKeysPage.PATH));
            cluster.restoreAgain(machine(0), new Backup(history, change ->
                    change.key().equals(CorruptionSpreadChecker.KEY)
                            ? CorruptionSpreadChecker.WRONG_VALUE : change.value()));
        }
        cluster.machines().forEach(Machine::start);
        awaitAllApplied();
    }

    Cluster cluster() {
        return cluster;
    }

    Machine machine(int number) {
        return cluster.machines().get(number);
    }

    Member member(int number) {
        return machine(number).running().member();
    }

    ReadView view(int number) {
        return member(number).state().store().view();
    }

    boolean isLeader(int number) {
        return machine(number).up() && member(number).loops().raft().view().leads();
    }

    void compareLiveKeys() {
        cluster.network().failRequests(Set.of());
    }

    /// Ends the checks of the [CorruptionSpreadChecker].
    void allowSpread() {
        checker = Optional.empty();
    }

    /// Waits until the running members have a leader, and have applied all entries.
    void awaitAllApplied() {
        await("equal logs", () -> leader().isPresent() && cluster.up().stream().allMatch(one ->
                one.ready() && view(one.number()).appliedIndex()
                        == cluster.checkers().committedLog().lastIndex()));
    }

    /// Compacts the key history, and waits until all running members have that compaction's digest.
    void compact() {
        put();
        long revision = cluster.checkers().committedLog().model().revision();
        this.<CompactionResponse>retryUntilSuccess((services, call, reply) ->
                services.find(KvService.class).orElseThrow().compact(
                        call, CompactionRequest.newBuilder().setRevision(revision).build(), reply));
        await("digests", () -> cluster.up().stream().allMatch(one -> member(one.number()).state()
                .store().committer().hashes().digest(revision).isPresent()));
    }

    /// Writes so much that the members which are down will need a snapshot.
    void truncateLogs() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < TRUNCATING_WRITES; i++) {
                put();
            }
            runFor(5);
        }
    }

    void put() {
        put("other");
    }

    void put(String key) {
        this.<PutResponse>retryUntilSuccess((services, call, reply) ->
                services.find(KvService.class).orElseThrow().put(call, PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8("value " + writeCount++)).build(),
                        reply));
    }

    void moveLeaderTo(int number) {
        var request = MoveLeaderRequest.newBuilder().setTargetID(machine(number).id()).build();
        this.<MoveLeaderResponse>retryUntilSuccess((services, call, reply) ->
                services.find(MaintenanceService.class).orElseThrow()
                        .moveLeader(call, request, reply));
    }

    /// Removes a member that is down.
    void remove(int number) {
        var request = MemberRemoveRequest.newBuilder().setID(machine(number).id()).build();
        this.<MemberRemoveResponse>retryUntilSuccess((services, call, reply) ->
                services.find(ClusterService.class).orElseThrow()
                        .memberRemove(call, request, reply));
    }

    /// Repeats a call until it succeeds.
    private <M extends MessageLite> void retryUntilSuccess(Caller.Asking<M> asking) {
        for (int attempt = 1; !call(asking); attempt++) {
            world.invariants().require(attempt < MAX_ATTEMPTS, "progress", () -> "calls fail");
            runFor(1);
        }
    }

    /// Sends a request to the leader, and waits for the response.
    ///
    /// @return whether the call has succeeded
    private <M extends MessageLite> boolean call(Caller.Asking<M> asking) {
        await("leader", () -> leader().isPresent());
        Boolean[] succeeded = {null};
        caller.call(leader().orElseThrow(), asking,
                new Caller.Outcome<>(_ -> succeeded[0] = true, _ -> succeeded[0] = false));
        await("response", () -> succeeded[0] != null);
        return succeeded[0];
    }

    private Optional<Machine> leader() {
        return cluster.up().stream().filter(one -> isLeader(one.number())).findFirst();
    }

    void runFor(int seconds) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(seconds);
        await("time", () -> world.timeline().elapsedNs() >= endNs);
    }

    void await(String what, BooleanSupplier state) {
        long endNs = world.timeline().elapsedNs() + TIMEOUT_NS;
        while (!state.getAsBoolean()) {
            world.invariants().require(
                    world.timeline().elapsedNs() < endNs, "progress", () -> "no " + what);
            world.timeline().step();
            world.invariants().rethrow();
            checker.ifPresent(this::check);
            if (world.timeline().elapsedNs() >= nextReadNs) {
                nextReadNs = world.timeline().elapsedNs() + READ_PAUSE_NS;
                cluster.up().stream().filter(one -> isContradicted(one.number()))
                        .forEach(this::readAfterVerdict);
            }
        }
    }

    boolean isContradicted(int number) {
        return member(number).quarantine().isContradicted();
    }

    /// Tries a serializable or a linearizable read. A sole voter is about to lose its verdict.
    private void readAfterVerdict(Machine machine) {
        if (member(machine.number()).state().cluster().membership().voters().size() == 1) {
            return;
        }
        var reply = new AwaitedReply<RangeResponse>();
        reply.future().thenRun(() -> cluster.world().timeline().after(0, () ->
                new CorruptionSpreadChecker(world, 0).onReadAfterVerdict(machine.number())));
        try {
            cluster.services(machine).find(KvService.class).orElseThrow().range(
                    new SimulatedCall(machine.running().loop(), Rights.ROOT),
                    RangeRequest.newBuilder().setKey(CorruptionSpreadChecker.KEY)
                            .setSerializable(readCount++ % 2 == 0).build(), reply);
        } catch (KvException refusal) {
            reply.fail(refusal);
        }
    }

    private void check(CorruptionSpreadChecker spread) {
        for (Machine machine : cluster.up()) {
            ReadView view = view(machine.number());
            Long index = view.appliedIndex();
            if (!index.equals(checkedIndexes.put(machine.number(), index))) {
                spread.onPublish(machine.number(), view);
            }
        }
    }
}
