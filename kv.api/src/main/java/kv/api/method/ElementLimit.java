package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Limits the elements of all lists in one request, such as the operations of a transaction. Two
/// bytes of a request can become an object, so a protocol counts them before it creates them.
/// Not thread-safe.
public final class ElementLimit {

    /// The most heap that a decoded element takes.
    public static final int ELEMENT_BYTES = 256;
    /// A request fills at most an eighth of the heap.
    public static final long MAX_ELEMENTS = Runtime.getRuntime().maxMemory() / 8 / ELEMENT_BYTES;
    /// A small request needs a reservation too, if its operations take more than this.
    public static final int FREE_OPERATION_BYTES = 32 * ELEMENT_BYTES;

    private final ErrorCode refusal;
    private long count;

    /// @param requestType the class of the request
    public ElementLimit(Class<?> requestType) {
        refusal = requestType == TxnRequest.class
                ? ErrorCode.TOO_MANY_OPS : ErrorCode.REQUEST_TOO_LARGE;
    }

    /// Counts further elements.
    ///
    /// @throws KvException if the request has too many
    public void add(int elements) {
        count += elements;
        if (count > MAX_ELEMENTS) {
            throw new KvException(refusal);
        }
    }

    /// The memory of a decoded transaction's operations and comparisons; 0 for other requests.
    public static long operationBytes(MessageLite request) {
        return request instanceof TxnRequest txn ? ELEMENT_BYTES * operations(txn) : 0;
    }

    private static long operations(TxnRequest txn) {
        return txn.getCompareCount()
                + operations(txn.getSuccessList()) + operations(txn.getFailureList());
    }

    private static long operations(List<RequestOp> branch) {
        long count = branch.size();
        for (RequestOp op : branch) {
            count += op.hasRequestTxn() ? operations(op.getRequestTxn()) : 0;
        }
        return count;
    }
}
