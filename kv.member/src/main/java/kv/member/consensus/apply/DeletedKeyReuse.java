package kv.member.consensus.apply;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Finds transactions that delete a key and then put it with `ignore_value` or `ignore_lease`.
/// Every etcd member panics when it applies one. The check for duplicate keys refuses them, unless
/// the deleted range has no end. An instance is used for one transaction.
final class DeletedKeyReuse {

    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private boolean found;

    private DeletedKeyReuse() {
    }

    /// Whether any choice of branches leads to such a put.
    static boolean isIn(TxnRequest txn) {
        var search = new DeletedKeyReuse();
        search.visit(txn, null);
        return search.found;
    }

    /// @param deletedFrom the lowest key from which all keys may have been deleted; null if none
    /// @return the same after the transaction
    private ByteString visit(TxnRequest txn, ByteString deletedFrom) {
        return lower(visit(txn.getSuccessList(), deletedFrom),
                visit(txn.getFailureList(), deletedFrom));
    }

    private ByteString visit(List<RequestOp> branch, ByteString deletedBefore) {
        ByteString deletedFrom = deletedBefore;
        for (RequestOp op : branch) {
            if (op.hasRequestTxn()) {
                deletedFrom = visit(op.getRequestTxn(), deletedFrom);
            } else if (op.hasRequestDeleteRange()) {
                DeleteRangeRequest deletion = op.getRequestDeleteRange();
                if (deletion.getRangeEnd().equals(NO_END)) {
                    deletedFrom = lower(deletedFrom, deletion.getKey());
                }
            } else if (deletedFrom != null) {
                PutRequest put = op.getRequestPut();
                found |= (put.getIgnoreValue() || put.getIgnoreLease())
                        && !isBelow(put.getKey(), deletedFrom);
            }
        }
        return deletedFrom;
    }

    private static ByteString lower(ByteString one, ByteString other) {
        return one == null || other != null && isBelow(other, one) ? other : one;
    }

    private static boolean isBelow(ByteString key, ByteString bound) {
        return ByteString.unsignedLexicographicalComparator().compare(key, bound) < 0;
    }
}
