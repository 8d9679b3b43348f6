package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// One turn as the holder of a [Lock] or the leader of an [Election]. Thread-safe.
///
/// It is lost when its key is deleted, or by the clock of this JVM, as a [Session] is. A program
/// can pause right after any check, so only the cluster can stop a former holder: write with
/// [#commit], and give other systems the [#token()].
public final class Hold implements AutoCloseable {

    private final Ticket ticket;
    private final KeyQueue queue;
    private final RenewedLease lease;
    private final long token;
    private final List<Cmp> guard;

    Hold(Ticket ticket, KeyQueue queue, RenewedLease lease, long token, List<Cmp> guard) {
        this.ticket = ticket;
        this.queue = queue;
        this.lease = lease;
        this.token = token;
        this.guard = guard;
    }

    /// The fencing token: the creation revision of the key, which rises from holder to holder.
    public long token() {
        return token;
    }

    /// The key in the queue.
    public String key() {
        return queue.keyOf(lease).toString(UTF_8);
    }

    /// The lease of the key, which a test may end. It can outlive the hold, so attach no keys to
    /// it.
    public long leaseId() {
        return lease.id();
    }

    /// Whether the hold is neither lost nor closed. It sends no request.
    public boolean isHeld() {
        return lease.isAlive() && !ticket.lost.isDone();
    }

    /// Runs an action on a new thread when the hold is lost, or at once if it has been. Closing the
    /// hold is no loss.
    public void onLoss(Runnable action) {
        Loop.onLoss(ticket.lost, action);
    }

    /// Waits until the hold is lost or closed, and returns false if the timeout comes first.
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return Loop.awaitDone(ticket.lost, timeout);
    }

    /// The comparisons that are true only during this hold, for a transaction of your own.
    public Cmp[] guard() {
        return guard.toArray(Cmp[]::new);
    }

    /// Applies the operations in one transaction, if the cluster finds that this is the holder. For
    /// conditions of your own, pass `Op.txn`.
    ///
    /// After an unknown outcome or an interrupt, the transaction may still arrive, even after later
    /// ones. It fails once the hold is closed.
    ///
    /// @throws UnknownOutcomeException if the connection breaks, or no answer comes within the TTL
    public TxnResponse commit(Op... operations)
            throws HoldLostException, UnknownOutcomeException, InterruptedException {
        if (!isHeld()) {
            throw new HoldLostException(queue.name);
        }
        TxnResponse answer;
        try {
            answer = Call.await(queue.kv.txn().If(guard()).Then(operations)::commit, false,
                    lease.ttl());
        } catch (TimeoutException | EtcdException e) {
            if (e instanceof EtcdException refusal && !Failures.hasUnknownOutcome(refusal)) {
                throw refusal;
            }
            throw new UnknownOutcomeException("a write under " + queue.name, e);
        }
        if (!answer.isSucceeded()) {
            ticket.lose();
            throw new HoldLostException(queue.name);
        }
        return answer;
    }

    /// Commits one put of a text.
    public void put(String key, String value)
            throws HoldLostException, UnknownOutcomeException, InterruptedException {
        commit(Op.put(ByteSequence.from(key, UTF_8), ByteSequence.from(value, UTF_8),
                PutOption.DEFAULT));
    }

    /// Deletes the key, so that the next in the queue gets its turn. Waits up to two seconds for
    /// the cluster, and then goes on in the background. A second call has no effect.
    @Override
    public void close() {
        ticket.release();
    }
}
