package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import org.junit.jupiter.api.Test;

/// The timers learn of grants and revocations later than the lessor.
class LeaseTimersTest {

    private final Lessor lessor = new Lessor(1);
    private final LeaseTimers timers = new LeaseTimers(lessor, 0);

    @Test
    void aLateNoticeOfItsGrantGivesARevokedLeaseNoTimer() {
        Lease lease = lessor.grant(1, 60);
        timers.granted(lease, 0);
        lessor.remove(lease);
        timers.ended(lease);
        timers.granted(lease, 0);
        assertEquals(DeadlineQueue.NEVER, timers.deadlineNs(lease));
    }

    @Test
    void endedTimersLeaveOnlyTheFirstPageOfEachColumn() {
        List<Lease> leases =
                LongStream.rangeClosed(1, 3_000).mapToObj(id -> lessor.grant(id, 60)).toList();
        timers.begin(0);
        timers.takeCheckpoints(TimeUnit.SECONDS.toNanos(10), leases.size(), id -> false);
        assertEquals(15, timers.pageCount());

        leases.forEach(timers::ended);
        assertEquals(5, timers.pageCount());
        timers.stop();
        assertEquals(0, timers.pageCount());
    }
}
