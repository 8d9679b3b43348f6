package kv.member.consensus;

import static kv.member.consensus.ScriptedCluster.ELECTION_TICKS;
import static kv.member.consensus.ScriptedCluster.TICK_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.raft.model.Message;
import org.junit.jupiter.api.Test;

/// A read runs on a state with every write that was acknowledged before it, or fails.
class LinearizableReadsTest {

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final ScriptedMember two = cluster.member(2);
    private final ScriptedMember three = cluster.member(3);

    @Test
    void aReadAtAFollowerWaitsUntilThatHasAppliedTheLatestWrite() {
        two.stateMachine.pause();
        one.put("a");
        Read read = read(two);
        assertEquals(List.of(), read.results);

        two.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(List.of("[a]"), read.results);
    }

    @Test
    void aDeposedLeaderThatIsCutOffServesNoRead() {
        cluster.isolate(one);
        cluster.elect(two);
        two.put("a");
        Read read = read(one);

        cluster.tick(Read.TIMEOUT_TICKS - 1);
        assertEquals(List.of(), read.results);
        cluster.tick(1);

        assertEquals(List.of("etcdserver: request timed out"), read.results);
        assertEquals(1, one.loop.state().readsFailed());
        assertFalse(one.loop.state().alone());
    }

    @Test
    void aLateResponseDoesNotConfirmAReadThatArrivedAfterItsRequest() {
        cluster.delay(packet -> packet.is(Message.ReadIndexResponse.class));
        read(two);
        two.stateMachine.pause();
        one.put("a");
        Read later = read(two);

        cluster.deliverDelayed();
        two.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(List.of("[a]"), later.results);
    }

    @Test
    void aRestoredCopyOfTheClusterConfirmsNoRead() {
        one.put("a");
        List<Message.ReadIndexResponse> responses = new ArrayList<>();
        cluster.delay(packet -> packet.content() instanceof Message.ReadIndexResponse response
                && responses.add(response));
        Read read = read(two);
        Message.ReadIndexResponse real = responses.getFirst();

        two.loop.tell(new RaftEvent.Received(new Message.ReadIndexResponse(
                two.id, one.id, real.term(), real.index() - 1, real.context()), () -> { }));
        cluster.runUntilIdle();

        assertEquals(List.of(), read.results);
    }

    @Test
    void aRequestThatIsLostWithTheLeaderIsRepeatedAsSoonAsTheNextIsKnown() {
        cluster.isolate(one);
        Read read = read(two);

        cluster.elect(three);

        assertEquals(List.of("[]"), read.results);
    }

    @Test
    void aLostRequestIsRepeatedAfterItsIntervalAndCounted() {
        cluster.isolate(two);
        Read read = read(two);
        cluster.heal();
        cluster.tick(ScriptedMember.READ_RETRY_TICKS - 1);
        assertEquals(List.of(), read.results);

        cluster.tick(1);

        assertEquals(List.of("[]"), read.results);
        assertEquals(1, two.loop.state().readsAskedAgain());
    }

    @Test
    void aReadThatHasTimedOutIsNotRunWhenItsResponseArrives() {
        cluster.delay(packet -> packet.is(Message.ReadIndexResponse.class));
        Read asked = read(two);
        Read joining = read(two);
        cluster.tick(Read.TIMEOUT_TICKS);

        cluster.deliverDelayed();

        assertEquals(List.of("etcdserver: request timed out"), asked.results);
        assertEquals(asked.results, joining.results);
    }

    @Test
    void aStoppingMemberRefusesEveryReadThatWaits() {
        cluster.isolate(two);
        List<Read> reads = List.of(read(two), read(two), new Read(two));
        two.loop.read(reads.getLast());

        two.loop.onClose();

        reads.forEach(read -> assertEquals(List.of("etcdserver: server stopped"), read.results));
    }

    @Test
    void aStoppedMemberRefusesALaterRead() {
        var read = new Read(two);
        two.loop.onClose();

        two.loop.read(read);

        assertEquals(List.of("etcdserver: server stopped"), read.results);
    }

    @Test
    void onlyASoleVoterReadsWithoutAskingAndOnlyUntilItStops() {
        cluster.tick(2);
        assertFalse(one.loop.state().alone());
        var single = new ScriptedCluster(1);
        RaftLoop loop = single.member(1).loop;
        single.tick(1);
        single.member(1).put("a");
        assertTrue(loop.state().alone());
        assertTrue(loop.state().alone(single.nowNs() + ELECTION_TICKS * TICK_NS - 1));
        assertEquals(2, loop.commitIndex());

        loop.onClose();

        assertFalse(loop.state().alone());
    }

    private Read read(ScriptedMember member) {
        var read = new Read(member);
        member.loop.read(read);
        cluster.runUntilIdle();
        return read;
    }

    private final class Read implements ReadRequest {

        static final int TIMEOUT_TICKS = 30;

        /// The state that the read has seen, or its error.
        final List<String> results = new ArrayList<>();
        private final ScriptedMember member;
        private final long deadlineNs = cluster.nowNs() + TIMEOUT_TICKS * TICK_NS;

        Read(ScriptedMember member) {
            this.member = member;
        }

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public long deadlineNs() {
            return deadlineNs;
        }

        @Override
        public void run() {
            results.add(member.appliedWrites().toString());
        }

        @Override
        public void refuse(KvException refusal) {
            results.add(refusal.getMessage());
        }
    }
}
