package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.raftpb.Message;
import kv.member.config.TimingConfig;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.raft.Status;
import kv.raft.model.SoftState.RoleKind;
import kv.transport.peer.PeerLinks;
import org.junit.jupiter.api.Test;

/// Member 1 stops. The test plays its raft loop.
class LeadershipHandoffTest {

    private final FakeClockAndLinks world = new FakeClockAndLinks();
    private final List<Status.Peer> peers = new ArrayList<>();
    private final ArrayDeque<RaftEvent.MoveLeader> moves = new ArrayDeque<>();
    private Map<Long, Long> ranks = Map.of();
    private RaftView view = new RaftView(1, 1, RoleKind.LEADER);

    private static final class FakeClockAndLinks implements Clock, PeerLinks {

        private final Map<Long, Long> linkedSinceNs = new HashMap<>();
        private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
        private long nowNs = 100;

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            timers.add(task);
        }

        @Override
        public long activeSinceNs(long id) {
            return linkedSinceNs.get(id);
        }

        @Override
        public void send(List<Message> messages) {
            throw new AssertionError();
        }

        @Override
        public void connect(long id, List<URI> urls) {
            throw new AssertionError();
        }

        @Override
        public void disconnect(long id) {
            throw new AssertionError();
        }

        @Override
        public int active() {
            throw new AssertionError();
        }

        @Override
        public OptionalDouble roundTripSeconds(long id) {
            throw new AssertionError();
        }

        @Override
        public void close() {
            throw new AssertionError();
        }
    }

    private void addVoter(long id, long match, long linkedSinceNs) {
        peers.add(new Status.Peer(id, match, match + 1, Status.Flow.REPLICATE, true, false));
        world.linkedSinceNs.put(id, linkedSinceNs);
    }

    private void onRaftEvent(RaftEvent event) {
        if (event instanceof RaftEvent.Inspect inspect) {
            inspect.answer().accept(new Status(1, null, null, null, null, peers));
        } else {
            moves.add((RaftEvent.MoveLeader) event);
        }
    }

    private CompletableFuture<Void> start() {
        return new LeadershipHandoff(this::onRaftEvent, () -> view, world, world,
                new TimingConfig(100, 1_000, true, true, 0, false, OptionalLong.empty()),
                id -> ranks.getOrDefault(id, 0L))
                .start();
    }

    private long timeOut() {
        RaftEvent.MoveLeader move = moves.remove();
        world.nowNs = move.deadlineNs();
        move.outcome().accept(false);
        return move.target();
    }

    @Test
    void prefersCurrentVotersThatHaveNotJustStarted() {
        addVoter(1, 9_000, 0);
        addVoter(2, 9_000, 99);
        addVoter(3, 1_000, 1);
        addVoter(4, 8_990, 50);
        addVoter(5, 9_000, PeerLinks.NEVER);
        peers.add(new Status.Peer(6, 9_000, 9_001, Status.Flow.REPLICATE, true, true));
        world.linkedSinceNs.put(6L, 0L);
        CompletableFuture<Void> done = start();
        assertEquals(List.of(4L, 2L, 3L), List.of(timeOut(), timeOut(), timeOut()));
        assertTrue(done.isDone());
    }

    @Test
    void prefersAHigherPriorityAmongCurrentVoters() {
        ranks = Map.of(2L, 1L, 3L, 2L, 4L, 3L);
        addVoter(2, 9_000, 1);
        addVoter(3, 8_990, 50);
        addVoter(4, 1_000, 1);
        start();
        assertEquals(List.of(3L, 2L, 4L), List.of(timeOut(), timeOut(), timeOut()));
    }

    @Test
    void staysForAWhileUnderTheNextLeader() {
        addVoter(2, 1, 0);
        CompletableFuture<Void> done = start();
        view = new RaftView(2, 2, RoleKind.FOLLOWER);
        moves.remove().outcome().accept(true);
        assertFalse(done.isDone());
        world.timers.remove().run();
        assertTrue(done.isDone());
    }

    @Test
    void waitsForTheElectionUntilTheRequestTimeout() {
        addVoter(2, 1, 0);
        CompletableFuture<Void> done = start();
        view = new RaftView(2, 0, RoleKind.FOLLOWER);
        while (!done.isDone()) {
            timeOut();
        }
        assertEquals(7_000_000_100L, world.nowNs);
    }

    @Test
    void stopsAtOnceWithoutASuccessorOrTheLeadership() {
        assertTrue(start().isDone());
        addVoter(2, 1, 0);
        view = new RaftView(1, 2, RoleKind.FOLLOWER);
        assertTrue(start().isDone());
    }
}
