package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// One `Lock` call. A client that already holds the lock gets it at once. Confined to the call's
/// event loop.
final class LockAttempt extends QueuedCall<LockResponse> {

    LockAttempt(LocalServices.Backend backend, CallContext call, LockRequest request,
            Reply<LockResponse> reply) {
        super(backend, call, request.getName(), reply);
    }

    @Override
    ByteString value(ByteString present) {
        return present;
    }

    @Override
    LockResponse response(QueuePosition place, ResponseHeader header) {
        return LockResponse.newBuilder().setHeader(header).setKey(place.key()).build();
    }

    @Override
    KvException keyLostError() {
        return new KvException(StatusCode.UNKNOWN, "mutex: session is expired");
    }
}
