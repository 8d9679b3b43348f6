package kv.member.service.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.member.cluster.peer.RenewalBatch;
import kv.member.loop.Outbox;
import kv.member.service.lease.expiry.Renewal;
import kv.transport.peer.client.PeerAnswer;

/// Forwards lease renewals in batches to the leader of one term. Any thread.
///
/// A renewal is sent at once if no batch is in flight. Otherwise it joins the next batch, which is
/// sent when the response arrives, or when it is full.
///
/// If the leader does not support batches, each renewal gets its own request for the rest of the
/// term. A member that restarts as another program can lead only in a later term.
final class RenewalLane {

    private static final int OK = 200;
    private static final int FIRST_SERVER_ERROR = 500;

    private final LeaderClient leader;
    private List<Forwarded> next = new ArrayList<>();
    private int underWay;
    private volatile boolean batches = true;

    /// A renewal with its two fallbacks. Either the renewal gets its result, or exactly one
    /// fallback runs.
    ///
    /// @param alone sends the renewal in a request of its own
    /// @param again starts over, because the leader has failed or changed
    record Forwarded(Renewal renewal, Runnable alone, Runnable again) {
    }

    RenewalLane(LeaderClient leader) {
        this.leader = leader;
    }

    void forward(Forwarded renewal) {
        if (batches) {
            send(join(renewal));
        } else {
            renewal.alone().run();
        }
    }

    /// @return the batch to send now; may be empty
    private synchronized List<Forwarded> join(Forwarded renewal) {
        next.add(renewal);
        return underWay == 0 || next.size() == RenewalBatch.MAX_LEASES ? start() : List.of();
    }

    private synchronized List<Forwarded> start() {
        underWay += next.isEmpty() ? 0 : 1;
        return take();
    }

    private synchronized List<Forwarded> take() {
        List<Forwarded> taken = next;
        next = new ArrayList<>();
        return taken;
    }

    /// @param works whether the next batch may be sent
    /// @return the renewals that have waited for this response
    private synchronized List<Forwarded> ended(boolean works) {
        underWay--;
        return works ? start() : take();
    }

    private void send(List<Forwarded> batch) {
        if (batch.isEmpty()) {
            return;
        }
        byte[] body = RenewalBatch.encode(
                batch.stream().mapToLong(one -> one.renewal().leaseId()).toArray());
        leader.post(RenewalBatch.PATH, "application/octet-stream", body)
                .whenComplete((answer, failure) -> {
                    if (failure != null || answer.status() >= FIRST_SERVER_ERROR) {
                        List<Forwarded> behind = ended(false);
                        batch.forEach(one -> one.again().run());
                        behind.forEach(one -> one.again().run());
                    } else {
                        answered(batch, answer);
                    }
                });
    }

    private void answered(List<Forwarded> batch, PeerAnswer answer) {
        Optional<long[]> ttls = RenewalBatch.decode(answer.body())
                .filter(found -> answer.status() == OK && found.length == batch.size());
        if (ttls.isPresent()) {
            send(ended(true));
            deliver(batch, ttls.get());
        } else {
            batches = false;
            batch.forEach(one -> one.alone().run());
            ended(false).forEach(one -> one.alone().run());
        }
    }

    private static void deliver(List<Forwarded> batch, long[] ttls) {
        var outbox = new Outbox();
        for (int at = 0; at < ttls.length; at++) {
            Renewal renewal = batch.get(at).renewal();
            long ttlSeconds = ttls[at];
            if (ttlSeconds < 0) {
                batch.get(at).alone().run();
            } else {
                outbox.add(renewal.loop(), () -> renewal.outcome().renewed(ttlSeconds));
            }
        }
        outbox.flush();
    }
}
