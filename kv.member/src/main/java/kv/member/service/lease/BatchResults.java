package kv.member.service.lease;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.member.cluster.peer.RenewalBatch;
import kv.member.loop.Clock;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.member.service.lease.expiry.Renewal;

/// Renews the leases of another member's batch on the leader, and collects the results. Any thread.
///
/// Some renewals wait for the log: for the reset of a checkpoint, or for the grant or the
/// revocation of their lease. They delay the others only briefly, and are then reported as
/// [RenewalBatch#OPEN].
final class BatchResults {

    private static final long PATIENCE_MS = 50;
    private static final Executor DIRECT = Runnable::run;

    private final long[] ttls;
    private final Consumer<long[]> answer;
    /// The number of renewal results that the batch's response still waits for.
    private int missing;

    private BatchResults(int count, Consumer<long[]> answer) {
        this.ttls = new long[count];
        this.answer = answer;
        this.missing = count;
        Arrays.fill(ttls, RenewalBatch.OPEN);
    }

    /// Renews leases, after the leadership has been confirmed.
    ///
    /// @param answer receives the TTLs once
    static void renew(long[] ids, LeaseLoop leases, Clock clock, Consumer<long[]> answer) {
        var results = new BatchResults(ids.length, answer);
        for (int at = 0; at < ids.length; at++) {
            leases.renew(new Renewal(ids[at], DIRECT, results.new Slot(at)));
        }
        leases.whenCurrent(DIRECT, () -> results.limitWaiting(clock));
    }

    private synchronized void limitWaiting(Clock clock) {
        if (missing > 0) {
            clock.after(PATIENCE_MS, this::stopWaiting);
        }
    }

    private synchronized void stopWaiting() {
        if (missing > 0) {
            missing = 0;
            answer.accept(ttls);
        }
    }

    private synchronized void set(int at, long ttlSeconds) {
        if (missing > 0) {
            ttls[at] = ttlSeconds;
            missing--;
            if (missing == 0) {
                answer.accept(ttls);
            }
        }
    }

    private final class Slot implements Renewal.Outcome {

        private final int at;

        Slot(int at) {
            this.at = at;
        }

        @Override
        public void renewed(long ttlSeconds) {
            set(at, ttlSeconds);
        }

        @Override
        public void refused(KvException reason) {
            set(at, RenewalBatch.OPEN);
        }
    }
}
