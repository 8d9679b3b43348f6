package kv.member.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kv.raft.model.ReadState;

/// Coalesces linearizable reads into read-index requests (thesis §6.4). Confined to kvd-raft.
///
/// - A read joins the next request, never one that was already sent: its response may be older than
///   a write that was acknowledged before the read arrived.
/// - There is one request at a time. It is repeated if the response is late.
/// - A response to any of the repetitions is accepted. Otherwise reads would never succeed on a
///   member whose round trip to the leader is longer than the retry interval.
/// - A response is ignored if its index is below what was committed before the first request. It
///   comes from a copy of the cluster: a restored etcd has the same ids, and answers any member.
final class ReadIndexBatches {

    private final long retryNs;
    private List<ReadRequest> joining = new ArrayList<>();
    private List<ReadRequest> asked = List.of();
    private long context;
    private long askedFrom;
    private long askedNs;
    private long minReadIndex;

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

    /// Sends a request if reads are waiting and no request is in progress, or repeats one whose
    /// response is late.
    ///
    /// @param commitIndex the highest index that this member knows to be committed
    /// @param question sends a request with the given number; returns false if no leader is known
    /// @return true if a response was late
    boolean ask(long nowNs, long commitIndex, LongPredicate question) {
        boolean overdue = !asked.isEmpty() && nowNs - askedNs >= retryNs;
        if (asked.isEmpty() && !joining.isEmpty()) {
            asked = joining;
            joining = new ArrayList<>();
            askedFrom = context + 1;
            minReadIndex = commitIndex;
        } else if (!overdue) {
            return false;
        }
        context++;
        askedNs = nowNs;
        if (!question.test(context)) {
            asked.addAll(joining);
            joining = asked;
            asked = List.of();
        }
        return overdue;
    }

    /// Makes the next turn repeat the current request. Called when the leader has changed, because
    /// the old one will not respond.
    void askAgain(long nowNs) {
        askedNs = nowNs - retryNs;
    }

    /// Returns the reads that a response confirms; null if the response belongs to an earlier
    /// request, or to another cluster.
    ReadBatch answered(ReadState answer) {
        boolean older = answer.context() - askedFrom < 0;
        if (older || answer.context() - context > 0 || asked.isEmpty()) {
            return null;
        }
        if (answer.index() < minReadIndex) {
            return null;
        }
        ReadBatch batch = new ReadBatch(answer.index(), asked);
        asked = List.of();
        return batch;
    }

    /// Removes reads that have timed out.
    void expire(long nowNs, Consumer<ReadRequest> expired) {
        expire(joining, nowNs, expired);
        if (!asked.isEmpty()) {
            expire(asked, nowNs, expired);
        }
    }

    /// Removes all reads and passes them to `reader`.
    void drain(Consumer<ReadRequest> reader) {
        joining.forEach(reader);
        asked.forEach(reader);
        joining = new ArrayList<>();
        asked = List.of();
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
