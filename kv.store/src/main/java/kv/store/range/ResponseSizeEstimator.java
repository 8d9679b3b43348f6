package kv.store.range;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// Estimates the size of the rows in the response to a write, before it is proposed. Looks at a few
/// keys of each range only, so it may run on an event loop. Any thread.
///
/// @param reads the newest state
public record ResponseSizeEstimator(KeyReads reads) {

    private static final int SAMPLE_KEYS = 8;
    private static final int SAMPLE_STEPS = 64;
    /// The estimate for a request whose response never contains rows, whatever the state.
    public static final long NO_ROWS = -1;

    /// The estimated size of the previous key-value pair that a put returns.
    public long of(PutRequest put) {
        return put.getPrevKv() ? estimateRangeBytes(
                Interval.of(put.getKey(), ByteString.EMPTY), Long.MAX_VALUE, false)
                : NO_ROWS;
    }

    /// The estimated size of the previous key-value pairs that a deletion returns.
    public long of(DeleteRangeRequest deletion) {
        return deletion.getPrevKv() ? estimateRangeBytes(
                Interval.of(deletion.getKey(), deletion.getRangeEnd()), Long.MAX_VALUE, false)
                : NO_ROWS;
    }

    /// The estimated size of the rows that a transaction returns, for its larger branch.
    public long of(TxnRequest txn) {
        return Math.max(of(txn.getSuccessList()), of(txn.getFailureList()));
    }

    private long of(List<RequestOp> branch) {
        long sum = NO_ROWS;
        for (RequestOp op : branch) {
            long bytes = switch (op.getRequestCase()) {
                case REQUEST_RANGE -> of(op.getRequestRange());
                case REQUEST_PUT -> of(op.getRequestPut());
                case REQUEST_DELETE_RANGE -> of(op.getRequestDeleteRange());
                case REQUEST_TXN -> of(op.getRequestTxn());
                case REQUEST_NOT_SET -> NO_ROWS;
            };
            sum = bytes == NO_ROWS ? sum : Math.max(sum, 0) + bytes;
        }
        return sum;
    }

    private long of(RangeRequest range) {
        return range.getCountOnly() ? NO_ROWS
                : estimateRangeBytes(Interval.of(range.getKey(), range.getRangeEnd()),
                        SelectedRows.limit(range), range.getKeysOnly());
    }

    private long estimateRangeBytes(Interval range, long limit, boolean keysOnly) {
        if (range.single()) {
            return responseBytesOf(reads.find(range.from()), keysOnly);
        }
        long count = Math.min(limit, reads.count(range, reads.revision()));
        IndexCursor cursor = reads.index().cursor(range.from(), range.end());
        long sampleBytes = 0;
        int sampled = 0;
        for (int step = 0; step < SAMPLE_STEPS && sampled < Math.min(count, SAMPLE_KEYS)
                && cursor.next(); step++) {
            Hit hit = cursor.at(reads.revision());
            sampleBytes += responseBytesOf(hit, keysOnly);
            sampled += hit == null ? 0 : 1;
        }
        return sampled == 0 ? 0 : Math.min(Integer.MAX_VALUE, sampleBytes * count / sampled);
    }

    private static long responseBytesOf(Hit hit, boolean keysOnly) {
        return hit == null ? 0 : ReadBudget.ROW_OVERHEAD_BYTES
                + (keysOnly ? hit.sizeWithoutValue() : hit.rowBytes());
    }
}
