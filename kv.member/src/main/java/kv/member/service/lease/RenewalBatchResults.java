package kv.member.service.lease;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.member.cluster.peer.LeaseRenewalBatch;
import kv.member.loop.Clock;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.member.service.lease.expiry.Renewal;

/// Renews the leases of another member's batch on the leader, and collects the results. Any thread.
///
/// Some renewals wait for the log: for the reset of a checkpoint, or for the grant or the
/// revocation of their lease. They delay the others only briefly, and are then reported as
/// [LeaseRenewalBatch#NO_RESULT_YET].
final class RenewalBatchResults {

    private static final long MAX_WAIT_MS = 50;
    private static final Executor DIRECT = Runnable::run;

    private final long[] ttls;
    private final Consumer<long[]> answer;
    /// The number of renewal results that the batch's response still waits for.
    private int missingCount;

    private RenewalBatchResults(int count, Consumer<long[]> answer) {
        this.ttls = new long[count];
        this.answer = answer;
        this.missingCount = count;
        Arrays.fill(ttls, LeaseRenewalBatch.NO_RESULT_YET);
    }

    /// Renews leases, after the leadership has been confirmed.
    ///
    /// @param answer receives the TTLs once
    static void renew(long[] ids, LeaseLoop leases, Clock clock, Consumer<long[]> answer) {
        var results = new RenewalBatchResults(ids.length, answer);
        for (int at = 0; at < ids.length; at++) {
            leases.renew(new Renewal(ids[at], DIRECT, results.new ResultSlot(at)));
        }
        leases.whenCurrent(DIRECT, () -> results.startTimeout(clock));
    }

    private synchronized void startTimeout(Clock clock) {
        if (missingCount > 0) {
            clock.after(MAX_WAIT_MS, this::stopWaiting);
        }
    }

    private synchronized void stopWaiting() {
        if (missingCount > 0) {
            missingCount = 0;
            answer.accept(ttls);
        }
    }

    private synchronized void set(int at, long ttlSeconds) {
        if (missingCount > 0) {
            ttls[at] = ttlSeconds;
            missingCount--;
            if (missingCount == 0) {
                answer.accept(ttls);
            }
        }
    }

    private final class ResultSlot implements Renewal.Outcome {

        private final int position;

        ResultSlot(int position) {
            this.position = position;
        }

        @Override
        public void renewed(long ttlSeconds) {
            set(position, ttlSeconds);
        }

        @Override
        public void refused(KvException reason) {
            set(position, LeaseRenewalBatch.NO_RESULT_YET);
        }
    }
}
