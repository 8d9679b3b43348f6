package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.raft.model.ReadState;
import org.junit.jupiter.api.Test;

class ReadIndexBatchesTest {

    private static final long MS = 1_000_000;
    private static final long RETRY_NS = 100 * MS;

    private final ReadIndexBatches batches = new ReadIndexBatches(RETRY_NS, 0);
    private final List<Long> asked = new ArrayList<>();

    private record Read(long deadlineNs) implements ReadRequest {

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void run() {
            // the test only compares instances
        }

        @Override
        public void refuse(KvException refusal) {
            // the test only compares instances
        }
    }

    private void ask(long nowNs) {
        batches.ask(nowNs, 0, asked::add);
    }

    private ReadBatch answer(long index, long context) {
        return batches.answered(new ReadState(index, context), 0);
    }

    private Read joinAndAsk(long nowNs) {
        Read read = new Read(nowNs + 1_000 * MS);
        batches.join(read);
        ask(nowNs);
        return read;
    }

    @Test
    void requestsOverlapWithPausesThatGrow() {
        joinAndAsk(10 * MS);
        assertEquals(Long.MAX_VALUE, batches.nextRequestNs());
        joinAndAsk(11 * MS);
        assertEquals(12 * MS, batches.nextRequestNs());
        ask(12 * MS);
        joinAndAsk(16 * MS - 1);
        assertEquals(List.of(1L, 2L), asked);
        ask(16 * MS);
        assertEquals(List.of(1L, 2L, 3L), asked);
    }

    @Test
    void aResponseConfirmsTheReadsOfEarlierRequestsButNotOfLaterOnes() {
        List<ReadRequest> reads = List.of(joinAndAsk(0), joinAndAsk(10 * MS), joinAndAsk(20 * MS));

        assertEquals(new ReadBatch(8, reads.subList(0, 2)), answer(8, 2));
        assertNull(answer(7, 1));
        assertEquals(new ReadBatch(9, reads.subList(2, 3)), answer(9, 3));
    }

    @Test
    void onlyASilenceOfTheRetryIntervalIsLate() {
        joinAndAsk(RETRY_NS);
        joinAndAsk(RETRY_NS + 50 * MS);
        assertTrue(batches.ask(2 * RETRY_NS, 0, asked::add), "a new request is no response");
        assertFalse(batches.ask(3 * RETRY_NS - 1, 0, asked::add));
        batches.answered(new ReadState(7, 1), 3 * RETRY_NS);
        assertFalse(batches.ask(4 * RETRY_NS - 1, 0, asked::add));
        answer(7, 2);
        assertNull(answer(7, 3), "a repetition has no reads of its own");
    }

    @Test
    void aRequestWhoseReadsHaveExpiredDelaysNoOther() {
        batches.join(new Read(10));
        ask(0);
        batches.expire(10, read -> { });
        joinAndAsk(11);

        assertEquals(List.of(1L, 2L), asked);
    }

    @Test
    void aReadDoesNotJoinAnEarlierRequest() {
        Read first = new Read(1_000);
        Read late = new Read(1_000);
        batches.join(first);
        ask(0);
        batches.join(late);
        ask(1);

        assertEquals(new ReadBatch(7, List.of(first)), answer(7, 1));
        ask(2);
        assertEquals(new ReadBatch(9, List.of(late)), answer(9, 2));
    }

    @Test
    void anOverdueRequestIsRepeatedAndEitherResponseCounts() {
        batches.join(new Read(1_000));
        ask(0);
        ask(RETRY_NS);

        assertEquals(List.of(1L, 2L), asked);
        assertEquals(1, answer(7, 1).readers().size());
        assertNull(answer(8, 2), "nobody waits for it");
    }

    @Test
    void aResponseCountsOnlyIfItHasAllThatWasCommittedBeforeTheFirstRequest() {
        batches.join(new Read(1_000));
        batches.ask(0, 7, asked::add);
        batches.ask(RETRY_NS, 9, asked::add);

        assertNull(answer(6, 1));
        assertNotNull(answer(7, 1));
    }

    @Test
    void anEarlierResponseDoesNotConfirmLaterReads() {
        batches.join(new Read(1_000));
        ask(0);
        ask(RETRY_NS);
        answer(7, 2);
        batches.join(new Read(1_000));
        ask(RETRY_NS + 1);

        assertNull(answer(7, 1));
        assertEquals(1, answer(9, 3).readers().size());
    }

    @Test
    void readsWithoutALeaderAreNotConfirmedByEarlierRequests() {
        batches.join(new Read(1_000));
        ask(0);
        batches.join(new Read(1_000));
        batches.ask(RETRY_NS, 0, context -> false);
        ask(RETRY_NS + 1);

        assertNull(answer(7, 1));
        assertEquals(2, answer(9, 3).readers().size());
    }

    @Test
    void withoutALeaderReadsWaitAndExpire() {
        batches.join(new Read(10));
        batches.ask(0, 0, context -> false);
        assertEquals(Long.MAX_VALUE, batches.nextRequestNs(), "a new leader wakes the loop");
        List<ReadRequest> expired = new ArrayList<>();
        batches.expire(5, expired::add);
        assertEquals(0, expired.size());
        batches.expire(10, expired::add);
        assertEquals(1, expired.size());
    }

    @Test
    void aResponseToAnotherRunOrMemberConfirmsNothing() {
        var restarted = new ReadIndexBatches(RETRY_NS, 500);
        restarted.join(new Read(1_000));
        restarted.ask(0, 0, asked::add);

        assertNull(restarted.answered(new ReadState(7, 1), 0));
        assertNull(restarted.answered(new ReadState(7, 900), 0));
        assertNotNull(restarted.answered(new ReadState(7, 501), 0));
    }

    @Test
    void aReadIsDrainedOnce() {
        List<ReadRequest> drained = new ArrayList<>();
        batches.join(new Read(1_000));
        ask(0);
        batches.join(new Read(2_000));

        batches.drain(drained::add);
        batches.drain(drained::add);

        assertEquals(2, drained.size());
    }
}
