package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;
import kv.api.spi.authentication.Identity;
import kv.member.command.LeaseKeys;
import kv.member.traffic.Source;
import kv.store.auth.AuthState;

/// A streaming call. Each of its requests counts as one, and its responses count for the prefix of
/// the latest request with a key.
///
/// @param <R> the response message
final class TrackedStream<R extends MessageLite> extends TrackedCall implements ReplyStream<R> {
    /// Responses are counted in portions of this size, because one event may go to many streams.
    private static final int PORTION_BYTES = 4 << 10;

    private final ReplyStream<R> reply;
    private volatile Source source;
    /// Confined to the thread that sends.
    private long uncountedBytes;

    TrackedStream(TrackingGate gate, CallContext call, String method, ReplyStream<R> reply) {
        super(gate, call, method);
        this.reply = reply;
    }

    /// @throws KvException if the call is refused
    AdmittedStream<R> admit(Consumer<KvException> revoked) {
        identify();
        source = Source.of(user(), peer(), null);
        Runnable ended = () -> { };
        try {
            ended = gate().checks().admitStream(this, method(), revoked);
            askAdmission();
        } catch (KvException refusal) {
            ended.run();
            if (method().equals(MaintenanceMethods.SNAPSHOT.fullName())) {
                audit(SnapshotRequest.getDefaultInstance(), refusal);
            }
            count(1, 0, 0, true);
            throw refusal;
        }
        return new AdmittedStream<>(this, this, this::received, ended);
    }

    @Override
    public MessageLite request() {
        return null;
    }

    /// A stream may outlive its token, so each check identifies the caller again.
    @Override
    public Identity callerAmong(AuthState now) {
        return null;
    }

    private void received(MessageLite request) {
        source = source.next(request);
        admission().received(this, request);
        count(1, request.getSerializedSize(), 0, false);
        if (request instanceof SnapshotRequest) { // no other stream is audited
            audit(request, null, LeaseKeys.NONE);
        }
    }

    private void sent(int sizeBytes) {
        admission().sent(this, sizeBytes);
        uncountedBytes += sizeBytes;
        if (uncountedBytes >= PORTION_BYTES) {
            countSent(false);
        }
    }

    private void countSent(boolean failed) {
        count(0, 0, uncountedBytes, failed);
        uncountedBytes = 0;
    }

    private void count(int requests, long receivedBytes, long sentBytes, boolean failed) {
        if (shard() != null) {
            shard().countMessages(source, requests, receivedBytes, sentBytes, failed);
        }
    }

    @Override
    public boolean ready() {
        return reply.ready();
    }

    @Override
    public void onReady(Runnable action) {
        reply.onReady(action);
    }

    @Override
    public int roomBytes() {
        return reply.roomBytes();
    }

    @Override
    public void next(R message) {
        sent(message.getSerializedSize());
        reply.next(message);
    }

    @Override
    public void nextEncoded(EncodedMessage<R> message) {
        sent(message.sizeBytes());
        reply.nextEncoded(message);
    }

    @Override
    public void complete() {
        countSent(false);
        reply.complete();
    }

    @Override
    public void fail(KvException refusal) {
        countSent(true);
        reply.fail(refusal);
    }
}
