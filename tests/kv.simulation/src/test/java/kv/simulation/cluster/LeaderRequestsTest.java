package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.Unary;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.RaftView;
import kv.raft.model.Context;
import kv.raft.model.Message;
import kv.simulation.checker.ForwardingOutputs;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.ImpatientCall;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import kv.store.memory.MemoryShare;
import kv.store.range.ReadBudget;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that a follower sends to the leader's peer port go to the successor of a silent leader
/// as soon as the follower knows the successor. The follower lists the keys of a lease itself. All
/// times are simulated.
class LeaderRequestsTest {

    /// The time allowed for a request to reach the new leader: a few round trips, and less than the
    /// pause between two attempts at the same leader.
    private static final long PROMPT_MS = 30;
    private static final long SILENCE_MS = 4_000;
    private static final long LEASE = 7;
    private static final long TTL_SECONDS = 60;
    private static final ByteString LEASED_KEY = ByteString.copyFromUtf8("k".repeat(20_000));

    private final World world = World.of(1);
    private final Cluster cluster = new Cluster(world, Settings.of(1).withMembers(5));
    private Machine leader;
    private Machine follower;
    private ImpatientCall call;

    @BeforeEach
    void start() {
        cluster.machines().subList(0, 5).forEach(Machine::start);
        runFor(10_000);
        leader = cluster.up().stream().filter(SteadyCluster::isLeader).findFirst().orElseThrow();
        follower = cluster.machines().get((leader.number() + 1) % 5);
        call = new ImpatientCall(new SimulatedCall(follower.running().loop()), Long.MAX_VALUE);
        await(send(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL_SECONDS).build()));
    }

    /// The first renewal is under way, and the second waits for the next batch.
    @Test
    void renewalsGoToTheSuccessorAndAreAnsweredOnce() {
        List<LeaseKeepAliveResponse> responses = new ArrayList<>();
        silenceLeader();
        LeaseClient.renew(cluster, follower, LEASE, responses::add);
        LeaseClient.renew(cluster, follower, LEASE, responses::add);
        awaitSuccessor();
        assertEquals(2, responses.size());
        runFor(SILENCE_MS);
        assertEquals(List.of(TTL_SECONDS, TTL_SECONDS),
                responses.stream().map(LeaseKeepAliveResponse::getTTL).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timeToLiveGoesToTheSuccessor(boolean keys) {
        silenceLeader();
        var request = LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(keys).build();
        var replies = List.of(1, 2, 3, 4).stream()
                .map(_ -> send(LeaseService.class, LeaseService::leaseTimeToLive, request))
                .toList();
        awaitSuccessor();
        replies.forEach(reply -> assertEquals(TTL_SECONDS, result(reply).getGrantedTTL()));
    }

    /// Lists that nothing counted could fill the heap.
    @Test
    void theKeysOfALeaseWaitUntilTheMemoryForResponsesHasRoom() {
        attachKey();
        ReadBudget others = reserveAllButHalfOfTheKey();
        AwaitedReply<LeaseTimeToLiveResponse> reply = askForKeys();
        runFor(1_000);
        assertFalse(reply.future().isDone());

        others.close();
        assertEquals(List.of(LEASED_KEY), await(reply).getKeysList());
    }

    @Test
    void theKeysOfALeaseIncludeOneThatTheFollowerHasNotAppliedYet() {
        follower.stallThread(2, TimeUnit.SECONDS.toNanos(2));
        attachKey();

        LeaseTimeToLiveResponse response = await(askForKeys());
        assertEquals(List.of(LEASED_KEY), response.getKeysList());
        assertEquals(TTL_SECONDS, response.getGrantedTTL());
    }

    /// Otherwise the lease would seem to be alive without its key, which it never was.
    @Test
    void aLeaseThatEndsWhileItsListWaitsForMemoryIsListedWhole() {
        attachKey();
        ReadBudget others = reserveAllButHalfOfTheKey();
        AwaitedReply<LeaseTimeToLiveResponse> reply = askForKeys();
        runFor(1_000);
        await(send(LeaseService.class, LeaseService::leaseRevoke,
                LeaseRevokeRequest.newBuilder().setID(LEASE).build()));
        others.close();

        assertEquals(List.of(LEASED_KEY), await(reply).getKeysList());
    }

    @Test
    void aPromotionThatTheOldLeaderHasNotAppendedGoesToTheSuccessor() {
        long learner = addLearner();
        silenceLeader();
        AwaitedReply<MemberPromoteResponse> reply = promote(learner);
        awaitSuccessor();
        assertEquals(6, result(reply).getMembersCount());
        assertFalse(isLearner(learner));
    }

    @Test
    void aPromotionThatTheOldLeaderHasCommittedSucceeds() {
        long learner = addLearner();
        leader.stallThread(2, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS));
        AwaitedReply<MemberPromoteResponse> reply = promote(learner);
        await(() -> !isLearner(learner));
        assertFalse(reply.future().isDone(), "the leader responds only after its apply");
        silenceLeader();
        awaitSuccessor();
        assertEquals(6, result(reply).getMembersCount());
    }

    @Test
    void thePromotionOfAVoterIsStillRefused() {
        silenceLeader();
        AwaitedReply<MemberPromoteResponse> reply = promote(follower.id());
        awaitSuccessor();
        assertEquals(ErrorCode.MEMBER_NOT_LEARNER.text(),
                assertThrows(KvException.class, () -> result(reply)).getMessage());
    }

    @Test
    void aPromotionThatItsClientHasGivenUpIsNotRepeated() {
        long learner = addLearner();
        silenceLeader();
        promote(learner);
        runFor(100);
        call.cancel();
        awaitSuccessor();
        assertTrue(isLearner(learner));
    }

    @Test
    void aPromotionThatItsClientHasGivenUpIsNotForwarded() {
        long learner = addLearner();
        promote(learner);
        call.cancel();
        runFor(SILENCE_MS);

        assertTrue(isLearner(learner));
    }

    @Test
    void timeToLiveThatItsClientHasGivenUpIsNotRepeated() {
        silenceLeader();
        var reply = send(LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).build());
        call.cancel();
        awaitSuccessor();

        assertThrows(KvException.class, () -> result(reply));
    }

    private void attachKey() {
        var reply = new AwaitedReply<PutResponse>();
        cluster.services(leader).find(KvService.class).orElseThrow().put(
                new SimulatedCall(leader.running().loop()),
                PutRequest.newBuilder().setKey(LEASED_KEY).setLease(LEASE).build(), reply);
        await(reply);
    }

    private AwaitedReply<LeaseTimeToLiveResponse> askForKeys() {
        return send(LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build());
    }

    private ReadBudget reserveAllButHalfOfTheKey() {
        List<ReadBudget> reserved = new ArrayList<>();
        follower.running().member().services().context().pool().memory().reserve(
                new SimulatedCall(follower.running().loop()),
                cluster.settings().memory().bytes(MemoryShare.RESPONSES) - LEASED_KEY.size() / 2,
                reserved::add, refusal -> {
                    throw refusal;
                });
        return reserved.getFirst();
    }

    private long addLearner() {
        MemberAddResponse added = await(send(ClusterService.class, ClusterService::memberAdd,
                MemberAddRequest.newBuilder().addPeerURLs(SimulatedNetwork.url(5))
                        .setIsLearner(true).build()));
        long id = added.getMember().getID();
        List<MemberRow> members = follower.running().member().state().cluster().membership()
                .members();
        cluster.join(cluster.machines().get(5),
                members.stream().filter(row -> row.id() == id).findFirst().orElseThrow(), members,
                added.getHeader().getClusterId());
        runFor(6_000);
        return id;
    }

    private boolean isLearner(long id) {
        return follower.running().member().state().cluster().membership().isLearner(id);
    }

    private AwaitedReply<MemberPromoteResponse> promote(long id) {
        return send(ClusterService.class, ClusterService::memberPromote,
                MemberPromoteRequest.newBuilder().setID(id).build());
    }

    private void silenceLeader() {
        leader.pause(TimeUnit.MILLISECONDS.toNanos(SILENCE_MS));
    }

    private void awaitSuccessor() {
        await(() -> {
            RaftView view = follower.running().member().loops().raft().view();
            return view.hasLeader() && view.leader() != leader.id();
        });
        runFor(PROMPT_MS);
    }

    private <S, Q extends MessageLite, R extends MessageLite> AwaitedReply<R> send(
            Class<S> service, Unary.Target<S, Q, R> method, Q request) {
        var reply = new AwaitedReply<R>();
        method.serve(cluster.services(follower).find(service).orElseThrow(), call, request, reply);
        return reply;
    }

    private static <R extends MessageLite> R result(AwaitedReply<R> reply) {
        assertTrue(reply.future().isDone(), "the request still waits");
        return reply.await();
    }

    private <R extends MessageLite> R await(AwaitedReply<R> reply) {
        await(reply.future()::isDone);
        return reply.await();
    }

    private void runFor(long ms) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.MILLISECONDS.toNanos(ms);
        world.timeline().after(TimeUnit.MILLISECONDS.toNanos(ms), () -> { });
        await(() -> world.timeline().elapsedNs() >= endNs);
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertTrue(world.timeline().elapsedNs() < TimeUnit.MINUTES.toNanos(1), "no progress");
            world.timeline().step();
            world.invariants().rethrow();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void overlappingReadsAreCurrentAlthoughResponsesAreLostAndReordered(long seed) {
        assertEquals(0, new OverlappingReads(seed, PlantedBug.NONE).staleCount());
    }

    @Test
    void theResponseToAnEarlierReadIndexRequestWouldGiveStaleReads() {
        assertNotEquals(0, new OverlappingReads(1, new EarlierReadIndex()).staleCount());
    }

    /// Sends each read index again, as the response to each of the follower's next requests.
    private static final class EarlierReadIndex implements PlantedBug {

        private static final int LATER_REQUESTS = 8;

        @Override
        public RaftOutputs outputs(RaftOutputs real) {
            return new ForwardingOutputs(real) {
                @Override
                public void send(List<Message> messages) {
                    super.send(messages.stream().flatMap(EarlierReadIndex::withCopies).toList());
                }
            };
        }

        private static Stream<Message> withCopies(Message message) {
            if (!(message instanceof Message.ReadIndexResponse read)) {
                return Stream.of(message);
            }
            return IntStream.rangeClosed(0, LATER_REQUESTS).mapToObj(later ->
                    new Message.ReadIndexResponse(read.to(), read.from(), read.term(),
                            read.index(), Context.ofLong(read.context().toLong() + later)));
        }
    }

    /// Many reads at all members beside writes, on a far network that loses, repeats and reorders
    /// messages. A read is stale if it is below a write that was acknowledged before it began.
    private static final class OverlappingReads {

        private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final int READ_COUNT = 5_000;
        private static final ByteString KEY = ByteString.copyFromUtf8("overlap");

        private final SteadyCluster steady;
        private final Caller caller;
        private long acknowledgedRevision;
        private int answeredCount;
        private int staleCount;

        OverlappingReads(long seed, PlantedBug bug) {
            steady = new SteadyCluster(seed, bug, SteadyCluster.LARGE_SEGMENT_BYTES);
            caller = new Caller(steady.cluster());
        }

        int staleCount() {
            steady.cluster().network().conditions(new NetworkConditions(50, 50, 60 * MS));
            List<Machine> machines = steady.cluster().machines();
            Machine leader = steady.leader();
            for (int i = 0; i < READ_COUNT; i++) {
                Machine reader = machines.get(i % machines.size());
                steady.world().timeline().after(i * MS, () -> read(reader));
                if (i % 50 == 0) {
                    steady.world().timeline().after(i * MS, () -> write(leader));
                }
            }
            steady.await("all reads are answered", () -> answeredCount == READ_COUNT);
            return staleCount;
        }

        private void write(Machine machine) {
            var put = PutRequest.newBuilder().setKey(KEY)
                    .setValue(ByteString.copyFromUtf8("at " + steady.world().timeline().nowNs()))
                    .build();
            caller.call(machine, (services, call, reply) ->
                    services.find(KvService.class).orElseThrow().put(call, put, reply),
                    Caller.Outcome.of((PutResponse response) -> acknowledgedRevision = Math.max(
                            acknowledgedRevision, response.getHeader().getRevision()), () -> { }));
        }

        private void read(Machine machine) {
            long before = acknowledgedRevision;
            var get = RangeRequest.newBuilder().setKey(KEY).build();
            caller.call(machine, (services, call, reply) ->
                    services.find(KvService.class).orElseThrow().range(call, get, reply),
                    new Caller.Outcome<>((RangeResponse response) -> {
                        answeredCount++;
                        staleCount += response.getHeader().getRevision() < before ? 1 : 0;
                    }, refusal -> read(machine)));
        }
    }
}
