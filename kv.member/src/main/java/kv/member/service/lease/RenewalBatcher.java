package kv.member.service.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.member.cluster.peer.LeaseRenewalBatch;
import kv.member.loop.Clock;
import kv.member.loop.Outbox;
import kv.member.loop.RequestOverlap;
import kv.member.service.lease.expiry.Renewal;
import kv.transport.peer.client.PeerAnswer;

/// Forwards lease renewals in batches to the leader of one term. Any thread.
///
/// A renewal is sent at once if no batch is in flight. Otherwise it joins the next batch, which is
/// sent when it [may overlap][RequestOverlap] the others, or when it is full.
///
/// If the leader does not support batches, each renewal gets its own request for the rest of the
/// term. A member that restarts as another program can lead only in a later term.
final class RenewalBatcher {

    private static final int OK = 200;
    private static final int FIRST_SERVER_ERROR = 500;

    private final LeaseLeaderClient leader;
    private final Clock clock;
    private List<ForwardedRenewal> nextBatch = new ArrayList<>();
    private int inFlightBatchCount;
    private long sentNs;
    private boolean timerRuns;
    private volatile boolean leaderSupportsBatches = true;

    /// A renewal with its two fallbacks. Either the renewal gets its result, or exactly one
    /// fallback runs.
    ///
    /// @param sendAlone sends the renewal in a request of its own
    /// @param retry starts over, because the leader has failed or changed
    record ForwardedRenewal(Renewal renewal, Runnable sendAlone, Runnable retry) {
    }

    RenewalBatcher(LeaseLeaderClient leader, Clock clock) {
        this.leader = leader;
        this.clock = clock;
    }

    void forward(ForwardedRenewal renewal) {
        if (leaderSupportsBatches) {
            send(addToBatch(renewal));
        } else {
            renewal.sendAlone().run();
        }
    }

    /// @return the batch to send now; may be empty
    private synchronized List<ForwardedRenewal> addToBatch(ForwardedRenewal renewal) {
        nextBatch.add(renewal);
        return nextBatch.size() == LeaseRenewalBatch.MAX_LEASES ? startBatch() : startIfDue();
    }

    private synchronized List<ForwardedRenewal> startIfDue() {
        long leftNs = sentNs + RequestOverlap.pauseNs(inFlightBatchCount) - clock.nowNs();
        if (inFlightBatchCount == 0 || leftNs <= 0) {
            return startBatch();
        }
        if (!timerRuns && !nextBatch.isEmpty()) {
            timerRuns = true;
            clock.after(TimeUnit.NANOSECONDS.toMillis(leftNs) + 1, () -> send(onTimer()));
        }
        return List.of();
    }

    private synchronized List<ForwardedRenewal> onTimer() {
        timerRuns = false;
        return startIfDue();
    }

    private synchronized List<ForwardedRenewal> startBatch() {
        if (!nextBatch.isEmpty()) {
            inFlightBatchCount++;
            sentNs = clock.nowNs();
        }
        return takeBatch();
    }

    private synchronized List<ForwardedRenewal> takeBatch() {
        List<ForwardedRenewal> taken = nextBatch;
        nextBatch = new ArrayList<>();
        return taken;
    }

    /// @param works whether the next batch may be sent
    /// @return the renewals that have waited for this response
    private synchronized List<ForwardedRenewal> onBatchEnd(boolean works) {
        inFlightBatchCount--;
        return works ? startIfDue() : takeBatch();
    }

    private void send(List<ForwardedRenewal> batch) {
        if (batch.isEmpty()) {
            return;
        }
        byte[] body = LeaseRenewalBatch.encode(
                batch.stream().mapToLong(one -> one.renewal().leaseId()).toArray());
        leader.post(LeaseRenewalBatch.PATH, "application/octet-stream", body)
                .whenComplete((answer, failure) -> {
                    if (failure != null || answer.status() >= FIRST_SERVER_ERROR) {
                        List<ForwardedRenewal> behind = onBatchEnd(false);
                        batch.forEach(one -> one.retry().run());
                        behind.forEach(one -> one.retry().run());
                    } else {
                        onResponse(batch, answer);
                    }
                });
    }

    private void onResponse(List<ForwardedRenewal> batch, PeerAnswer answer) {
        Optional<long[]> ttls = LeaseRenewalBatch.decode(answer.body())
                .filter(found -> answer.status() == OK && found.length == batch.size());
        if (ttls.isPresent()) {
            send(onBatchEnd(true));
            deliver(batch, ttls.get());
        } else {
            leaderSupportsBatches = false;
            batch.forEach(one -> one.sendAlone().run());
            onBatchEnd(false).forEach(one -> one.sendAlone().run());
        }
    }

    private static void deliver(List<ForwardedRenewal> batch, long[] ttls) {
        var outbox = new Outbox();
        for (int at = 0; at < ttls.length; at++) {
            Renewal renewal = batch.get(at).renewal();
            long ttlSeconds = ttls[at];
            if (ttlSeconds < 0) {
                batch.get(at).sendAlone().run();
            } else {
                outbox.add(renewal.loop(), () -> renewal.outcome().renewed(ttlSeconds));
            }
        }
        outbox.flush();
    }
}
