package kv.member.consensus.command;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.LatencyBySuccess;

/// Counts reads, puts, deletes and transactions on this member. Any thread.
public final class KeyCounts {

    private final MetricRegistry.Counter ranges;
    private final MetricRegistry.Counter puts;
    private final MetricRegistry.Counter deletes;
    private final MetricRegistry.Counter txns;
    private final LatencyBySuccess rangeTimes;
    private final LongAdder putBytes = new LongAdder();

    public KeyCounts(MetricRegistry metrics) {
        ranges = counter(metrics, "range");
        puts = counter(metrics, "put");
        deletes = counter(metrics, "delete");
        txns = counter(metrics, "txn");
        rangeTimes = LatencyBySuccess.forRangeReads(metrics);
        metrics.gauge("etcd_debugging_mvcc_total_put_size_in_bytes",
                "The total size of put kv pairs seen by this member.", Map.of(), putBytes::sum);
    }

    private static MetricRegistry.Counter counter(MetricRegistry metrics, String what) {
        return metrics.counter("etcd_mvcc_" + what + "_total",
                "Total number of " + what + "s seen by this member.", Map.of());
    }

    /// Counts a range request.
    public void range() {
        ranges.increment();
    }

    /// Records how long the store took to read a range.
    void rangeTook(boolean success, long tookNs) {
        rangeTimes.observe(success, tookNs);
    }

    /// Counts a put request.
    public void put(PutRequest request) {
        puts.increment();
        putBytes.add(request.getKey().size() + request.getValue().size());
    }

    /// Counts a deletion request.
    public void delete() {
        deletes.increment();
    }

    /// Counts a transaction and the operations that it has executed.
    public void txn(TxnRequest request, TxnResponse response) {
        txns.increment();
        operations(request, response);
    }

    private void operations(TxnRequest request, TxnResponse response) {
        List<RequestOp> taken = response.getSucceeded()
                ? request.getSuccessList() : request.getFailureList();
        for (int i = 0; i < taken.size(); i++) {
            RequestOp op = taken.get(i);
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> range();
                case REQUEST_PUT -> put(op.getRequestPut());
                case REQUEST_DELETE_RANGE -> delete();
                case REQUEST_TXN -> operations(
                        op.getRequestTxn(), response.getResponses(i).getResponseTxn());
                case REQUEST_NOT_SET -> { }
            }
        }
    }
}
