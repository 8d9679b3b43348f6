package kv.api.method;

import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Limits the elements of all lists in one request, such as the operations of a transaction. Two
/// bytes of a request can become an object, so a protocol counts them before it creates them.
/// Not thread-safe.
public final class ElementLimit {

    /// An element takes up to 256 bytes, so a request fills at most an eighth of the heap.
    public static final long MAX_ELEMENTS = Runtime.getRuntime().maxMemory() / 2_048;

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
}
