package kv.member.consensus.command;

import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.CallContext;
import kv.member.call.TrackedCall;
import kv.member.log.RequestText;
import kv.member.loop.Clock;

/// Counts requests and measures how long they take. As in etcd, the time of a range includes the
/// wait for the read index, and the time of a read-only transaction does not. Any thread.
///
/// @param clock the source of time
/// @param counts the counters of operations on keys
/// @param slow logs slow requests
public record RequestMeters(Clock clock, KeyCounts counts, SlowRequests slow) {

    /// The current time, to be passed to the method that ends the measurement.
    public long start() {
        return clock.nowNs();
    }

    /// Records how long the store took to read a range, without the time spent waiting.
    public void rangeRead(boolean success, long startNs) {
        counts.rangeTook(success, clock.nowNs() - startNs);
    }

    /// Records a range whose response was sent, or has begun to be sent in parts.
    ///
    /// @param keys number of keys in the response
    public void range(CallContext call, RangeRequest request, long keys) {
        counts.range();
        long startNs = TrackedCall.of(call).stages().startNs();
        long tookNs = clock.nowNs() - startNs;
        if (slow.tells(startNs, tookNs)) {
            slow.tell(tookNs, "read-only range ", RequestText.of(request),
                    "range_response_count:" + keys);
        }
    }

    /// Records a read-only transaction whose response was sent.
    public void txn(TxnRequest request, TxnResponse response, long startNs) {
        counts.txn(request, response);
        long tookNs = clock.nowNs() - startNs;
        if (slow.tells(startNs, tookNs)) {
            slow.tell(tookNs, "read-only txn ", RequestText.of(request),
                    "size:" + response.getSerializedSize());
        }
    }
}
