package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.ReplyStream;
import kv.api.service.WatchService;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.World;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks deadlines in a cluster whose clients send nothing. The other simulations cannot find a
/// lost wake-up, because their clients' requests wake every thread many times a second.
@Tag("seeds")
class QuietClusterTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final ByteString KEY = ByteString.copyFromUtf8("k0");

    private final List<Stream> streams = new ArrayList<>();
    private World world;
    private Cluster cluster;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("kvd.steady.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void progressNotificationsKeepComing(long seed) {
        start(seed);
        for (int round = 0; round < 20; round++) {
            streams.forEach(stream -> stream.responseCount = 0);
            expectWithin(2, "a notification for each watcher",
                    () -> streams.stream().allMatch(stream -> stream.responseCount > 0));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theEventsOfAClientThatDoesNotReadAreDropped(long seed) {
        start(seed);
        streams.forEach(stream -> stream.reads = false);
        new Caller(cluster).call(cluster.machines().getFirst(), (services, call, reply) ->
                services.find(KvService.class).orElseThrow()
                        .put(call, PutRequest.newBuilder().setKey(KEY).build(), reply),
                Caller.Outcome.of((PutResponse _) -> { }, () -> { }));

        expectWithin(3, "all watchers fall behind", () -> streams.size() == stores().stream()
                .mapToLong(store -> store.watch().counts().slowWatchers()).sum());
        stores().forEach(store -> assertEquals(0, store.watch().counts().pendingEvents()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaseExpires(long seed) {
        start(seed);
        new Caller(cluster).call(cluster.machines().getFirst(), (services, call, reply) ->
                services.find(LeaseService.class).orElseThrow().leaseGrant(
                        call, LeaseGrantRequest.newBuilder().setTTL(3).build(), reply),
                Caller.Outcome.of((LeaseGrantResponse _) -> { }, () -> { }));

        expectWithin(1, "the grant",
                () -> stores().stream().allMatch(store -> store.lessor().count() == 1));
        expectWithin(5, "the expiry",
                () -> stores().stream().allMatch(store -> store.lessor().count() == 0));
    }

    /// Starts three members, each with several streams on its event loop.
    private void start(long seed) {
        world = World.of(seed);
        cluster = new Cluster(world, new Settings(3, 0, 0, false, () -> PlantedBug.NONE, List.of(),
                false, false, false, 0));
        for (Machine machine : cluster.machines()) {
            cluster.addFlags(machine, "--watch-progress-notify-interval=1s");
            machine.start();
        }
        expectWithin(60, "the start", () -> cluster.machines().stream().allMatch(Machine::ready));
        for (int count = 0; count < 4; count++) {
            cluster.machines().forEach(this::watch);
        }
    }

    private void watch(Machine machine) {
        Stream stream = new Stream();
        streams.add(stream);
        cluster.services(machine).find(WatchService.class).orElseThrow()
                .watch(new SimulatedCall(machine.running().loop()), stream)
                .next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(KEY).setProgressNotify(true)).build());
    }

    private List<MvccStore> stores() {
        return cluster.machines().stream()
                .map(machine -> machine.running().member().state().store()).toList();
    }

    private void expectWithin(int seconds, String what, BooleanSupplier condition) {
        long deadlineNs = world.timeline().nowNs() + seconds * SECOND_NS;
        while (!condition.getAsBoolean()) {
            world.timeline().step();
            world.invariants().rethrow();
            assertTrue(world.timeline().nowNs() <= deadlineNs,
                    () -> "not within " + seconds + " s: " + what);
        }
    }

    private static final class Stream implements ReplyStream<WatchResponse> {

        private boolean reads = true;
        private int responseCount;

        @Override
        public boolean ready() {
            return reads;
        }

        @Override
        public void onReady(Runnable action) {
            // a stream that has stopped reading never continues
        }

        @Override
        public void next(WatchResponse message) {
            responseCount++;
        }

        @Override
        public void complete() {
            throw new AssertionError("the member has ended a watch stream");
        }

        @Override
        public void fail(KvException refusal) {
            throw new AssertionError("the member has ended a watch stream", refusal);
        }
    }
}
