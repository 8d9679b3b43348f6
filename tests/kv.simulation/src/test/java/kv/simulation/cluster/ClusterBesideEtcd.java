package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.report.BackupReport;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.member.MemberState;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.ClusterGeneration;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import kv.store.schema.MemberRow;

/// Three voters that [look like etcd][ImitatedEtcd], and machines for two replicas that write a
/// backup. Each step returns when it is done. Confined to the simulation's thread.
final class ClusterBesideEtcd {

    private static final int VOTERS = 3;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);

    final List<ImitatedEtcd> voters = new ArrayList<>();
    final BackupSite site;
    final Machine first;
    final Machine second;
    private final World world;
    private final Cluster cluster;

    ClusterBesideEtcd(long seed, String... flags) {
        world = World.of(seed);
        site = new BackupSite(world);
        site.failures().allowFaults(false);
        cluster = new Cluster(world,
                new Settings(VOTERS, 0, 0, false, () -> PlantedBug.NONE, List.of(), false, true,
                        false, 2),
                Stream.concat(Stream.of("--backup-url=simulated:/", "--backup-max-lag=1s",
                        "--verify-files-interval=0s", "--strict-reconfig-check=false",
                        "--feature-gates=CompactHashCheck=false"), Stream.of(flags)).toList(),
                log -> new ClusterGeneration(0, site, log, Optional.empty()));
        first = cluster.machines().get(VOTERS);
        second = cluster.machines().getLast();
        for (Machine machine : cluster.machines().subList(0, VOTERS)) {
            voters.add(new ImitatedEtcd(machine));
            cluster.network().place(machine.number(), voters.getLast());
            cluster.addFlags(machine, "--backup-url=", "--corrupt-check-time=0s");
        }
        cluster.machines().subList(0, VOTERS).forEach(Machine::start);
        await("the cluster has a version", () -> cluster.up().stream().noneMatch(voter ->
                voter.running().member().state().cluster().membership().version().isEmpty()));
    }

    /// Adds replicas, and then starts them at the same time and with the same date.
    void join(Machine... replicas) {
        for (Machine replica : replicas) {
            var request = MemberAddRequest.newBuilder().setIsLearner(true)
                    .addPeerURLs(SimulatedNetwork.url(replica.number())).build();
            this.<MemberAddResponse>call((services, call, reply) -> services
                    .find(ClusterService.class).orElseThrow().memberAdd(call, request, reply));
        }
        second.setDate(first.unixMs() - second.unixMs());
        MemberState state = leader().running().member().state();
        List<MemberRow> members = state.cluster().membership().members();
        for (Machine replica : replicas) {
            MemberRow own = members.stream().filter(row -> row.peerUrls()
                    .contains(SimulatedNetwork.url(replica.number()))).findAny().orElseThrow();
            cluster.join(replica, own, members, state.recoveredLog().clusterId());
        }
    }

    void remove(Machine replica) {
        var request = MemberRemoveRequest.newBuilder().setID(replica.id()).build();
        replica.retire();
        this.<MemberRemoveResponse>call((services, call, reply) -> services
                .find(ClusterService.class).orElseThrow().memberRemove(call, request, reply));
    }

    void put() {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFromUtf8("after " + revision())).build();
        this.<PutResponse>call((services, call, reply) ->
                services.find(KvService.class).orElseThrow().put(call, request, reply));
    }

    void deleteAllKeys() {
        var request =
                DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
        this.<DeleteRangeResponse>call((services, call, reply) ->
                services.find(KvService.class).orElseThrow().deleteRange(call, request, reply));
    }

    void compact() {
        var request = CompactionRequest.newBuilder().setRevision(revision()).build();
        this.<CompactionResponse>call((services, call, reply) ->
                services.find(KvService.class).orElseThrow().compact(call, request, reply));
    }

    /// Writes so much that a replica which is absent needs a snapshot.
    void truncateLogs() {
        for (int round = 0; round < 2; round++) {
            IntStream.range(0, 330).forEach(_ -> put());
            runFor(5);
        }
    }

    /// Cuts a replica off from the voters, or connects it again.
    void cutOff(Machine replica, boolean isCut) {
        cluster.machines().subList(0, VOTERS).forEach(voter -> cut(replica, voter, isCut));
    }

    void cut(Machine one, Machine other, boolean isCut) {
        cluster.network().cut(one.number(), other.number(), isCut);
        cluster.network().cut(other.number(), one.number(), isCut);
    }

    /// Lets the leader show that it runs kvd.
    void unmaskLeader() {
        cluster.network().place(leader().number(), leader());
    }

    long revision() {
        return cluster.checkers().committedLog().model().revision();
    }

    static BackupReport backupOf(Machine replica) {
        return replica.running().backup().orElseThrow().report();
    }

    List<Machine> writers() {
        return Stream.of(first, second).filter(one -> one.up() && backupOf(one).writing()).toList();
    }

    /// Writes a key, and waits until a replica reports that it can be restored.
    void putAndAwaitBackup() {
        put();
        await("the backup is current",
                () -> writers().stream().anyMatch(one -> backupOf(one).revision() == revision()));
    }

    Machine leader() {
        await("a voter leads", () -> cluster.up().stream().anyMatch(SteadyCluster::isLeader));
        return cluster.up().stream().filter(SteadyCluster::isLeader).findAny().orElseThrow();
    }

    private <M extends MessageLite> void call(Caller.Asking<M> asking) {
        var response = new CompletableFuture<M>();
        new Caller(cluster).call(leader(), asking, new Caller.Outcome<>(response::complete,
                refusal -> response.completeExceptionally(new AssertionError(refusal))));
        await("the leader responds", response::isDone);
        response.join();
    }

    void runFor(int seconds) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(seconds);
        await("time passes", () -> world.timeline().elapsedNs() >= endNs);
    }

    void await(String what, BooleanSupplier state) {
        long endNs = world.timeline().elapsedNs() + TIMEOUT_NS;
        while (!state.getAsBoolean()) {
            assertTrue(world.timeline().elapsedNs() < endNs, what);
            world.timeline().step();
            world.invariants().rethrow();
        }
    }
}
