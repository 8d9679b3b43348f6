package kv.store.range;

import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Estimates how many keys the ranges of a write will visit when it is applied. A request of a few
/// bytes can visit millions. Reads only the counts of the key index, so it is safe on event loops.
///
/// @param reads the newest state
public record VisitedKeys(KeyReads reads) {

    /// The keys that a deletion visits.
    public long of(DeleteRangeRequest request) {
        return reads.rangeKeyCount(request.getKey(), request.getRangeEnd());
    }

    /// The keys that a transaction visits at most, whichever branch it takes.
    public long of(TxnRequest request) {
        long keyCount = Math.max(of(request.getSuccessList()), of(request.getFailureList()));
        for (Compare compare : request.getCompareList()) {
            keyCount += reads.rangeKeyCount(compare.getKey(), compare.getRangeEnd());
        }
        return keyCount;
    }

    private long of(Iterable<RequestOp> branch) {
        long keyCount = 0;
        for (RequestOp operation : branch) {
            keyCount += switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> of(operation.getRequestRange());
                case REQUEST_DELETE_RANGE -> of(operation.getRequestDeleteRange());
                case REQUEST_TXN -> of(operation.getRequestTxn());
                case REQUEST_PUT, REQUEST_NOT_SET -> 0;
            };
        }
        return keyCount;
    }

    private long of(RangeRequest request) {
        return request.getCountOnly() && request.getRevision() <= 0
                ? 0 : reads.visitedKeyCount(request);
    }
}
