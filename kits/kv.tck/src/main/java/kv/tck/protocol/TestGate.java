package kv.tck.protocol;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.CallContext;
import kv.api.service.CallGate;

/// Admits all calls until it is closed, and can revoke the newest stream.
public final class TestGate implements CallGate {

    private volatile boolean closed;
    private volatile int ended;
    private volatile Runnable endLast;

    @Override
    public void admit(CallContext call, MessageLite request) {
        if (closed && request instanceof PutRequest) {
            throw new KvException(ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        }
    }

    @Override
    public Runnable admitStream(
            CallContext call, String method, Consumer<KvException> revoked) {
        if (closed) {
            throw new KvException(ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        }
        endLast = () -> call.loop().execute(
                () -> revoked.accept(new KvException(ErrorCode.NO_LEADER)));
        return () -> ended = ended + 1;
    }

    /// From now on, rejects streams and puts, but still accepts ranges.
    public void close() {
        closed = true;
    }

    /// Number of streams that have ended.
    public int ended() {
        return ended;
    }

    /// Revokes the newest stream, as a member does that can no longer serve it.
    public void endLast() {
        endLast.run();
    }
}
