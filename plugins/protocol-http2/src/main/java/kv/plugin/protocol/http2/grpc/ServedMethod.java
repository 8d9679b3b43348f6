package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.ElementLimit;
import kv.api.method.KvMethods;
import kv.api.method.Route;

/// A method that can be called on this port. Immutable.
///
/// @param route passes calls to the service
/// @param counts the method's metrics
/// @param maxMessageBytes maximum size of a request
/// @param <Q> the request message
/// @param <R> the response message
record ServedMethod<Q extends MessageLite, R extends MessageLite>(
        Route<Q, R> route, GrpcMethodMetrics counts, int maxMessageBytes) {

    /// A request is in memory twice: as it was received, and as an entry of the log.
    private static final int COPIES = 2;
    /// A transaction may consist of tiny operations, which are much larger as objects.
    private static final int COPIES_OF_TXN = 6;

    /// The memory to reserve for a request of which only the length is known.
    long expectedBytes(long length) {
        return length * (route.method() == KvMethods.TXN ? COPIES_OF_TXN : COPIES);
    }

    /// The memory that a request takes until it is answered.
    static long neededBytes(MessageLite request, int length) {
        return (long) COPIES * length + ElementLimit.operationBytes(request);
    }
}
