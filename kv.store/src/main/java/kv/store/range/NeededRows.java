package kv.store.range;

import com.google.protobuf.ByteString;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// Predicts which stored rows a write will read when it is applied, so that they can be fetched
/// before. The prediction uses only the key index. A wrong one costs time, but changes no result.
/// Used once, by one thread.
public final class NeededRows {

    /// On an event loop, the first keys of a write stand for the others.
    private static final int LOOP_STEPS = 128;
    /// More would push the first rows out of the cache.
    private static final long MAX_FETCHED_BYTES = 8L << 20;

    private final KeyReads reads;
    private final Predicate<Compare> holds;
    /// Returns false to end the visit.
    private Predicate<Hit> visitor;
    private long stepsLeft;
    private boolean ended;
    private long fetchedBytes;

    /// @param reads the newest state
    /// @param holds evaluates a comparison in that state
    public NeededRows(KeyReads reads, Predicate<Compare> holds) {
        this.reads = reads;
        this.holds = holds;
    }

    /// Whether the write would wait for the disk. Safe on event loops.
    public boolean areCold(RequestOp write) {
        visitor = hit -> reads.rows().isInMemory(hit.main(), hit.sub(), hit.rowBytes());
        stepsLeft = LOOP_STEPS;
        visit(write);
        return ended;
    }

    /// Reads the rows into the caches.
    ///
    /// @throws kv.api.KvException if they exceed the budget, or were compacted
    public void fetch(RequestOp write, ReadBudget budget) {
        var fetch = new RowFetch(reads, 0, row -> { });
        visitor = hit -> {
            budget.take(hit.rowBytes());
            fetch.add(hit);
            fetchedBytes += hit.rowBytes();
            return fetchedBytes < MAX_FETCHED_BYTES;
        };
        stepsLeft = Long.MAX_VALUE;
        visit(write);
        fetch.flush();
    }

    private void visit(RequestOp op) {
        PutRequest put = op.getRequestPut();
        DeleteRangeRequest deletion = op.getRequestDeleteRange();
        if (put.getPrevKv() || put.getIgnoreValue()) {
            visit(put.getKey(), ByteString.EMPTY);
        } else if (deletion.getPrevKv()) {
            visit(deletion.getKey(), deletion.getRangeEnd());
        } else if (op.hasRequestRange()) {
            visit(op.getRequestRange());
        } else if (op.hasRequestTxn()) {
            visit(op.getRequestTxn());
        }
    }

    /// Visits both branches if the index does not tell at once which one is taken.
    private void visit(TxnRequest txn) {
        boolean maySucceed = true;
        boolean mayFail = false;
        for (int i = 0; maySucceed && i < txn.getCompareCount(); i++) {
            Compare compare = txn.getCompare(i);
            boolean readsRows = compare.getTarget() == Compare.CompareTarget.VALUE
                    || compare.getTarget() == Compare.CompareTarget.LEASE;
            if (readsRows) {
                visit(compare.getKey(), compare.getRangeEnd());
            }
            boolean known = !readsRows && compare.getRangeEnd().isEmpty();
            maySucceed = !known || holds.test(compare);
            mayFail |= !known || !maySucceed;
        }
        if (maySucceed) {
            txn.getSuccessList().forEach(this::visit);
        }
        if (mayFail) {
            txn.getFailureList().forEach(this::visit);
        }
    }

    /// Leaves out a range with a sort order or a filter, whose rows may be any of its keys.
    private void visit(RangeRequest range) {
        boolean predictable = range.getRangeEnd().isEmpty()
                || RangeOrder.keyOrder(range) && !RangeFilter.asked(range);
        if (predictable && !range.getCountOnly() && !range.getKeysOnly()) {
            long revision = range.getRevision() > 0
                    ? Math.min(range.getRevision(), reads.revision()) : reads.revision();
            visit(Interval.of(range.getKey(), range.getRangeEnd()), revision,
                    SelectedRows.limit(range));
        }
    }

    private void visit(ByteString key, ByteString rangeEnd) {
        visit(Interval.of(key, rangeEnd), reads.revision(), Long.MAX_VALUE);
    }

    private void visit(Interval range, long revision, long limit) {
        if (ended || range.empty()) {
            return;
        }
        IndexCursor cursor = reads.index().cursor(range.from(), range.end());
        long rowsLeft = limit;
        while (!ended && rowsLeft > 0 && stepsLeft-- > 0 && cursor.next()) {
            if (cursor.at(revision) instanceof Hit hit) {
                rowsLeft--;
                ended = !visitor.test(hit);
            }
        }
    }
}
