package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kv.member.loop.RequestOverlap;
import kv.raft.model.ReadState;

/// Coalesces linearizable reads into read-index requests (thesis §6.4). Confined to kvd-raft.
///
/// - A read joins the next request, never one that was already sent: its response may be older than
///   a write that was acknowledged before the read arrived.
/// - Requests [overlap][RequestOverlap]. A further one is sent if no response comes in time.
/// - A response confirms the reads of its request and of all earlier ones. So a lost response costs
///   little, and reads succeed on a member whose round trip is longer than the retry interval.
/// - A response is ignored if its index is below what was committed before a read's request. It
///   comes from a copy of the cluster: a restored etcd has the same ids, and answers any member.
final class ReadIndexBatches {

    private final long retryNs;
    private List<ReadRequest> joining = new ArrayList<>();
    /// Oldest first.
    private final Deque<Asked> asked = new ArrayDeque<>();
    private long context;
    private long sentNs;
    /// Since when a response is expected.
    private long awaitedNs;

    /// The reads that arrived before the request with the number `context` was sent.
    private record Asked(long context, long minReadIndex, List<ReadRequest> reads) {

        boolean isConfirmedBy(ReadState answer) {
            return answer.context() - context >= 0 && answer.index() >= minReadIndex;
        }
    }

    /// @param retryNs time after which a request without a response is repeated
    /// @param firstContext the number before that of the first request
    ReadIndexBatches(long retryNs, long firstContext) {
        this.retryNs = retryNs;
        this.context = firstContext;
    }

    /// Adds a read to the next request.
    void join(ReadRequest read) {
        joining.add(read);
    }

    /// Sends a request if reads wait for one and its time has come, or if a response is late.
    ///
    /// @param commitIndex the highest index that this member knows to be committed
    /// @param question sends a request with the given number; returns false if no leader is known
    /// @return true if a response was late
    boolean ask(long nowNs, long commitIndex, LongPredicate question) {
        boolean overdue = !asked.isEmpty() && nowNs - awaitedNs >= retryNs;
        boolean due = !joining.isEmpty() && (asked.isEmpty() || nowNs - nextRequestNs() >= 0);
        if (!overdue && !due) {
            return false;
        }
        if (overdue || asked.isEmpty()) {
            awaitedNs = nowNs;
        }
        context++;
        sentNs = nowNs;
        if (!question.test(context)) {
            takeBack();
        } else if (!joining.isEmpty()) {
            asked.add(new Asked(context, commitIndex, joining));
            joining = new ArrayList<>();
        }
        return overdue;
    }

    /// Lets all reads join the next request.
    private void takeBack() {
        while (!asked.isEmpty()) {
            joining.addAll(0, asked.removeLast().reads());
        }
    }

    /// When [#ask] must be called even without new input; [Long#MAX_VALUE] for never.
    long nextRequestNs() {
        return joining.isEmpty() || asked.isEmpty()
                ? Long.MAX_VALUE : sentNs + RequestOverlap.pauseNs(asked.size());
    }

    /// Makes the next turn send a request. Called when the leader has changed, because the old one
    /// will not respond.
    void askAgain(long nowNs) {
        awaitedNs = nowNs - retryNs;
    }

    /// Returns the reads that a response confirms; null if the response belongs to an earlier
    /// request, or to another cluster.
    ReadBatch answered(ReadState answer, long nowNs) {
        if (answer.context() - context > 0 || !confirmsOldest(answer)) {
            return null;
        }
        List<ReadRequest> reads = asked.remove().reads();
        while (confirmsOldest(answer)) {
            reads.addAll(asked.remove().reads());
        }
        awaitedNs = nowNs;
        return new ReadBatch(answer.index(), reads);
    }

    private boolean confirmsOldest(ReadState answer) {
        return !asked.isEmpty() && asked.element().isConfirmedBy(answer);
    }

    /// Removes reads that have timed out.
    void expire(long nowNs, Consumer<ReadRequest> expired) {
        expire(joining, nowNs, expired);
        asked.forEach(batch -> expire(batch.reads(), nowNs, expired));
        asked.removeIf(batch -> batch.reads().isEmpty());
    }

    /// Removes all reads and passes them to `reader`.
    void drain(Consumer<ReadRequest> reader) {
        takeBack();
        joining.forEach(reader);
        joining.clear();
    }

    private static void expire(
            List<ReadRequest> reads, long nowNs, Consumer<ReadRequest> expired) {
        reads.removeIf(read -> {
            boolean over = read.deadlineNs() - nowNs <= 0;
            if (over) {
                expired.accept(read);
            }
            return over;
        });
    }
}
