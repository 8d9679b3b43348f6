package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.member.Member;
import kv.member.MemberState;
import kv.member.consensus.RaftEvent;
import kv.member.service.ReadLane;
import kv.member.storage.snapshot.SnapshotGate;
import kv.member.storage.snapshot.SnapshotSender;
import kv.member.storage.snapshot.SnapshotStreams;
import kv.raft.model.ConfState;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.SnapshotMeta;
import kv.simulation.backup.MapTarget;
import kv.store.bolt.BoltFile;
import kv.store.bolt.RowSurvey;
import kv.store.bolt.SnapshotStatus;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.DiskFiles;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStreamTest {

    private static final int MAX_TURNS = 20_000;
    private static final int MAX_STREAMS = 8;

    private final SimulatedMember world = new SimulatedMember(5);
    private final Set<ReadLane> usedLanes = EnumSet.noneOf(ReadLane.class);
    private boolean snapshotThreadsBusy;

    @TempDir
    Path temp;

    /// A client that receives a message only when the test allows it.
    private static final class Receiver implements ReplyStream<SnapshotResponse> {

        private final ClientCall call = ClientCall.unlimited();
        private final List<SnapshotResponse> received = new ArrayList<>();
        private Runnable action = () -> { };
        private int room;
        private boolean completed;
        private KvException refusal;

        @Override
        public boolean ready() {
            return room > 0;
        }

        @Override
        public void onReady(Runnable whenReady) {
            action = whenReady;
        }

        @Override
        public void next(SnapshotResponse message) {
            received.add(message);
            room--;
        }

        @Override
        public void complete() {
            completed = true;
        }

        @Override
        public void fail(KvException reason) {
            refusal = reason;
        }

        void take(int messages) {
            room = messages;
            action.run();
        }

        boolean ended() {
            return completed || refusal != null;
        }
    }

    @BeforeEach
    void start() throws Exception {
        world.start(read -> {
            ReadLane lane = ((ReadLane.Task) read).lane();
            usedLanes.add(lane);
            if (lane != ReadLane.SNAPSHOT || !snapshotThreadsBusy) {
                read.run();
            }
        });
        await(world::isReady);
    }

    private void await(BooleanSupplier state) {
        for (int turn = 0; turn < MAX_TURNS && !state.getAsBoolean(); turn++) {
            world.turn();
        }
        assertTrue(state.getAsBoolean(), "the member makes no progress");
    }

    private void put(String key, int size) {
        AwaitedReply<PutResponse> reply = new AwaitedReply<>();
        world.services().find(KvService.class).orElseThrow().put(
                ClientCall.unlimited(),
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[size])).build(), reply);
        await(reply.future()::isDone);
        reply.await();
    }

    private Receiver ask() {
        Receiver receiver = new Receiver();
        world.services().find(MaintenanceService.class).orElseThrow().snapshot(
                receiver.call, SnapshotRequest.getDefaultInstance(), receiver);
        return receiver;
    }

    /// The snapshot of a large store holds a thread for minutes.
    @Test
    void takesNoThreadFromGetsAndHealthChecks() {
        usedLanes.clear();
        Receiver receiver = ask();
        receiver.room = Integer.MAX_VALUE;
        await(receiver::ended);
        assertEquals(Set.of(ReadLane.SNAPSHOT), usedLanes);
    }

    @Test
    void aSnapshotThatWaitsForAThreadHoldsBackNoCompaction() {
        put("key", 1_000_000);
        put("key", 1_000_000);
        for (Receiver running : List.of(ask(), ask())) {
            running.take(1);
            await(() -> running.received.size() == 1);
        }
        snapshotThreadsBusy = true;
        usedLanes.clear();
        ask().room = 1;
        await(() -> usedLanes.contains(ReadLane.SNAPSHOT));

        var compaction = new AwaitedReply<CompactionResponse>();
        world.services().find(KvService.class).orElseThrow().compact(ClientCall.unlimited(),
                CompactionRequest.newBuilder().setRevision(3).setPhysical(true).build(),
                compaction);
        await(compaction.future()::isDone);
        assertEquals(3, compaction.await().getHeader().getRevision());
    }

    @Test
    void streamsOneStateDuringWrites() throws Exception {
        for (int i = 0; i < 20; i++) {
            put("key" + i, 40_000);
        }
        Receiver receiver = ask();
        receiver.room = 1;
        await(() -> receiver.received.size() == 1);
        while (!receiver.ended()) {
            put("later", 100);
            receiver.take(1);
        }

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long total = receiver.received.getFirst().getRemainingBytes() + (256 << 10);
        for (SnapshotResponse message : receiver.received) {
            message.getBlob().writeTo(bytes);
            assertEquals(Math.max(0, total - bytes.size()), message.getRemainingBytes());
            assertEquals("3.7.0", message.getVersion());
            assertFalse(message.hasHeader());
        }
        byte[] file = bytes.toByteArray();
        assertEquals(total + SnapshotTrailer.SIZE, file.length);
        assertEquals(SnapshotTrailer.SIZE, receiver.received.getLast().getBlob().size());
        assertArrayEquals(SnapshotTrailer.digest().digest(Arrays.copyOf(file, (int) total)),
                receiver.received.getLast().getBlob().toByteArray());
        Path saved = Files.write(temp.resolve("saved.db"), file);
        assertEquals(Optional.empty(), SnapshotTrailer.problem(DiskFiles.INSTANCE, saved));
        try (BoltFile opened = BoltFile.open(DiskFiles.INSTANCE, saved)) {
            SnapshotStatus status = SnapshotStatus.of(opened, new RowSurvey());
            assertEquals(21, status.revision());
            assertEquals(20, status.totalKeys());
        }
    }

    @Test
    void cancelsStreamsOfStalledClients() {
        List<Receiver> stalled = fill();
        Receiver taking = stalled.removeLast();
        for (int seconds = 0; seconds < 60; seconds += 20) {
            assertTrue(stalled.stream().noneMatch(Receiver::ended));
            world.rest(TimeUnit.SECONDS.toNanos(20));
            taking.take(1);
            turn(200);
        }
        world.rest(SnapshotStreams.STALL_NS / 4);
        await(() -> stalled.stream().allMatch(Receiver::ended));
        for (Receiver each : stalled) {
            assertEquals(StatusCode.DEADLINE_EXCEEDED, each.refusal.status());
        }
        assertFalse(taking.ended());
        taking.take(Integer.MAX_VALUE);
        assertTrue(taking.completed);
    }

    @Test
    void acceptsAStreamAfterAnotherWasCancelled() {
        List<Receiver> waiting = fill();
        assertEquals(Optional.of(ErrorCode.TOO_MANY_REQUESTS), ask().refusal.code());

        waiting.getFirst().call.cancel();
        Receiver next = ask();
        next.room = Integer.MAX_VALUE;
        await(next::ended);
        assertTrue(next.completed);
    }

    /// Starts the maximum number of streams. Each client has received one message when this
    /// returns.
    private List<Receiver> fill() {
        for (int i = 0; i < 8; i++) {
            put("key" + i, 200_000);
        }
        List<Receiver> receivers = new ArrayList<>();
        for (int i = 0; i < MAX_STREAMS; i++) {
            Receiver receiver = ask();
            receiver.room = 1;
            receivers.add(receiver);
        }
        await(() -> receivers.stream().allMatch(each -> each.received.size() == 1));
        return receivers;
    }

    private void turn(int times) {
        for (int i = 0; i < times; i++) {
            world.turn();
        }
    }

    /// A member sends snapshots of 4 MB, and the test decides whether they arrive.
    @Nested
    class ToAnotherMember {

        private final ManualClock clock = new ManualClock();
        private final List<RaftEvent> reports = new ArrayList<>();
        private BackedUpMember leader;
        private SnapshotSender sender;
        private boolean arrives;
        private int transferCount;

        private static final class OpenGate implements SnapshotGate {

            @Override
            public Optional<String> refusal() {
                return Optional.empty();
            }

            @Override
            public CompletableFuture<Boolean> admits(long memberId) {
                return CompletableFuture.completedFuture(true);
            }
        }

        private PeerLinks links() {
            return (PeerLinks) Proxy.newProxyInstance(PeerLinks.class.getClassLoader(),
                    new Class<?>[] {PeerLinks.class}, (_, _, arguments) -> {
                        var snapshot = (SnapshotSource) arguments[0];
                        transferCount++;
                        snapshot.open();
                        snapshot.end(arrives, "no space");
                        return null;
                    });
        }

        private int transfersForRequests(int requestCount) {
            MemberState state = leader.world.member().state();
            transferCount = 0;
            for (int i = 0; i < requestCount; i++) {
                reports.clear();
                sender.send(new InstallSnapshot(
                        state.cluster().membership().learners().getFirst(),
                        state.id(), 99, new SnapshotMeta(1, 1, ConfState.EMPTY)));
                leader.await(() -> !reports.isEmpty());
            }
            return transferCount;
        }

        @Test
        void failedTransfersPauseOnceTheyHaveWasted64Mebibytes() throws Exception {
            leader = new BackedUpMember(new MapTarget(new TreeMap<>()), Duration.ZERO);
            leader.addLearner("http://127.0.0.1:1");
            leader.put(4, 1_000_000);
            Member member = leader.world.member();
            sender = new SnapshotSender(new SnapshotSender.State(member.loops().apply(),
                    member.state().store(), member.state().cluster()::membership), links(),
                    reports::add, new OpenGate(), clock);
            assertEquals(18, transfersForRequests(30));

            clock.delay(1_000);
            arrives = true;
            assertEquals(1, transfersForRequests(1));
            arrives = false;
            assertEquals(18, transfersForRequests(30));
        }
    }
}
