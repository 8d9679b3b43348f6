package kv.store.range;

import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;

/// The sort order of a range response. A sort target other than the key, without an order, sorts
/// ascending. Equal elements stay in key order in both directions.
final class RangeOrder {

    private RangeOrder() {
    }

    /// Whether collecting keys may stop at the request's limit. This is true without a sort order,
    /// whatever the sort target: like etcd, the first keys are collected and then sorted.
    static boolean keyOrder(RangeRequest request) {
        return request.getSortOrder() == SortOrder.NONE
                || request.getSortOrder() == SortOrder.ASCEND
                && request.getSortTarget() == SortTarget.KEY;
    }

    /// Whether the response is in key order.
    static boolean inKeyOrder(RangeRequest request) {
        return request.getSortTarget() == SortTarget.KEY
                && request.getSortOrder() != SortOrder.DESCEND;
    }
}
