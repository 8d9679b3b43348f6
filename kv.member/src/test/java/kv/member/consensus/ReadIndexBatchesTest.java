package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.raft.model.ReadState;
import org.junit.jupiter.api.Test;

class ReadIndexBatchesTest {

    private static final long RETRY_NS = 100;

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

    @Test
    void aReadDoesNotJoinAnEarlierRequest() {
        Read first = new Read(1_000);
        Read late = new Read(1_000);
        batches.join(first);
        ask(0);
        batches.join(late);
        ask(1);

        assertEquals(new ReadBatch(7, List.of(first)), batches.answered(new ReadState(7, 1)));
        ask(2);
        assertEquals(new ReadBatch(9, List.of(late)), batches.answered(new ReadState(9, 2)));
    }

    @Test
    void anOverdueRequestIsRepeatedAndEitherResponseCounts() {
        batches.join(new Read(1_000));
        ask(0);
        ask(RETRY_NS);

        assertEquals(List.of(1L, 2L), asked);
        assertEquals(1, batches.answered(new ReadState(7, 1)).readers().size());
        assertNull(batches.answered(new ReadState(8, 2)), "nobody waits for it");
    }

    @Test
    void aResponseCountsOnlyIfItHasAllThatWasCommittedBeforeTheFirstRequest() {
        batches.join(new Read(1_000));
        batches.ask(0, 7, asked::add);
        batches.ask(RETRY_NS, 9, asked::add);

        assertNull(batches.answered(new ReadState(6, 1)));
        assertNotNull(batches.answered(new ReadState(7, 1)));
    }

    @Test
    void anEarlierResponseDoesNotConfirmLaterReads() {
        batches.join(new Read(1_000));
        ask(0);
        ask(RETRY_NS);
        batches.answered(new ReadState(7, 2));
        batches.join(new Read(1_000));
        ask(RETRY_NS + 1);

        assertNull(batches.answered(new ReadState(7, 1)));
        assertEquals(1, batches.answered(new ReadState(9, 3)).readers().size());
    }

    @Test
    void readsWithoutALeaderAreNotConfirmedByEarlierRequests() {
        batches.join(new Read(1_000));
        ask(0);
        batches.join(new Read(1_000));
        batches.ask(RETRY_NS, 0, context -> false);
        ask(RETRY_NS + 1);

        assertNull(batches.answered(new ReadState(7, 1)));
        assertEquals(2, batches.answered(new ReadState(9, 3)).readers().size());
    }

    @Test
    void withoutALeaderReadsWaitAndExpire() {
        batches.join(new Read(10));
        batches.ask(0, 0, context -> false);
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

        assertNull(restarted.answered(new ReadState(7, 1)));
        assertNull(restarted.answered(new ReadState(7, 900)));
        assertNotNull(restarted.answered(new ReadState(7, 501)));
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
