package kv.member.service.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.service.lease.expiry.LeaderGate;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import org.junit.jupiter.api.Test;

class RenewalBatchResultsTest {

    private final FakeClockAndLog world = new FakeClockAndLog();
    private final Lessor lessor = new Lessor(2);
    private final List<String> answers = new ArrayList<>();
    private final LeaseLoop loop = new LeaseLoop(lessor, world,
            LeaseLoop.Timing.from(world, 0), unused -> { }, Wakeup.NONE);
    private final Lease shortLease;

    /// A clock that the test sets, and a log that commits nothing.
    static final class FakeClockAndLog implements Clock, LeaderGate {

        private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
        private long nowNs;
        private long leadingTerm = 1;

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
        public long propose(long term, Executor executor, InternalRaftRequest.Builder command,
                PendingProposal.Waiter waiter) {
            return 0; // the test revokes leases itself
        }

        @Override
        public long leadingTerm() {
            return leadingTerm;
        }

        @Override
        public boolean leads() {
            return leadingTerm != 0;
        }

        @Override
        public void afterBatch(Runnable task) {
            task.run();
        }

        @Override
        public long commitIndex() {
            return 0;
        }

        @Override
        public long appliedIndex() {
            return 0;
        }

        @Override
        public MemberPrograms programs() {
            return MemberPrograms.MIXED;
        }
    }

    RenewalBatchResultsTest() {
        lessor.listen(loop);
        shortLease = lessor.grant(1, 5);
        lessor.grant(2, 60);
        loop.doWork(world.nowNs);
    }

    private void renew(long... ids) {
        RenewalBatchResults.renew(ids, loop, world, ttls -> answers.add(Arrays.toString(ttls)));
        loop.doWork(world.nowNs);
    }

    private void expire() {
        world.nowNs += TimeUnit.SECONDS.toNanos(6);
        loop.doWork(world.nowNs);
    }

    private void revoke() {
        lessor.remove(shortLease);
        loop.doWork(world.nowNs);
    }

    @Test
    void eachLeaseHasItsOwnResult() {
        renew(2, 7, 1, 2);
        assertEquals(List.of("[60, 0, 5, 60]"), answers);
        assertTrue(world.timers.isEmpty());
    }

    @Test
    void waitsBrieflyForTheRevocationOfAnExpiredLease() {
        expire();
        renew(1, 2);
        assertEquals(List.of(), answers);
        revoke();
        world.timers.remove().run();
        assertEquals(List.of("[0, 60]"), answers);
    }

    @Test
    void aSlowRevocationDoesNotHoldUpTheOtherLeases() {
        expire();
        renew(1, 2);
        world.timers.remove().run();
        revoke();
        assertEquals(List.of("[-1, 60]"), answers);
    }

    @Test
    void aDeposedLeaderReportsNoLeaseAsMissing() {
        world.leadingTerm = 0;
        renew(1, 7);
        assertEquals(List.of("[-1, -1]"), answers);
    }
}
