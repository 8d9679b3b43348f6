package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.method.StreamCall;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.Readiness;

/// A call with a stream of responses. It is ready for another response while only a few bytes are
/// queued.
abstract sealed class StreamingCall<Q extends MessageLite, R extends MessageLite>
        extends Call<Q, R> implements StreamCall, ReplyStream<R>
        permits ServerStreamingCall, BidirectionalCall {

    /// The response bytes that are not sent yet, in the stream and in tasks for the event loop.
    private final Readiness backlog;
    private Runnable endAction = () -> { };
    private volatile boolean over;
    /// Whether the backlog counts as full, because the client has paused an endless stream. It
    /// may do so for long, so the stream then holds no more than the rest of one message.
    private boolean paused;

    StreamingCall(Connection connection, RequestHead head, ServedMethod<Q, R> method) {
        super(connection, head, method);
        backlog = new Readiness(connection.loop(), AHEAD_BYTES);
        onReady(() -> { });
    }

    @Override
    public final boolean ready() {
        return !over && backlog.ready();
    }

    @Override
    public final void onReady(Runnable action) {
        backlog.onReady(() -> tellReady(action));
    }

    @Override
    protected final void sentWaiting(int bytes) {
        if (paused && !exceedsWindow()) {
            paused = false;
            backlog.remove(AHEAD_BYTES);
        }
        backlog.remove(bytes);
    }

    private void tellReady(Runnable action) {
        if (!over) {
            try {
                action.run();
            } catch (RuntimeException e) {
                fail(e);
            }
            resumed();
        }
    }

    /// Called on the event loop after the service has been told that the call is ready.
    void resumed() {
        // nothing to do by default: only needed by bidirectional calls
    }

    /// Called on the event loop after a response has been sent.
    void sent() {
        // nothing to do by default: only needed by bidirectional calls
    }

    @Override
    public final void next(R message) {
        respond(message, message.getSerializedSize());
    }

    @Override
    public final void nextEncoded(EncodedMessage<R> message) {
        respond(message, message.sizeBytes());
    }

    private void respond(Object message, int sizeBytes) {
        if (over) {
            return;
        }
        if (connection().loop().inEventLoop()) {
            queue(message, sizeBytes);
            sent();
            return;
        }
        backlog.add(sizeBytes);
        connection().loop().execute(() -> {
            queue(message, sizeBytes);
            backlog.remove(sizeBytes);
            sent();
        });
    }

    private void queue(Object message, int sizeBytes) {
        int queued = send(message, sizeBytes);
        if (queued > 0) {
            backlog.add(queued);
        }
        if (!paused && endless() && exceedsWindow()) {
            paused = true;
            backlog.add(AHEAD_BYTES);
        }
    }

    @Override
    public final void complete() {
        onLoop(() -> finish(CallStatus.OK));
    }

    @Override
    public final void fail(KvException refusal) {
        onLoop(() -> finish(CallStatus.of(refusal)));
    }

    private void finish(CallStatus status) {
        if (status == CallStatus.OK && !over) {
            beginResponse();
        }
        end(status);
        left();
    }

    @Override
    public final void revoke(KvException refusal) {
        if (!over) {
            finish(CallStatus.of(refusal));
        }
    }

    @Override
    public final void onEnd(Runnable action) {
        endAction = action;
    }

    @Override
    final void completed() {
        left();
    }

    @Override
    final void abandoned() {
        left();
    }

    /// Marks the call as ended, so that the service can send nothing more. Only the first call has
    /// an effect.
    private void left() {
        if (!over) {
            over = true;
            connection().halfClosed().remove(this);
            endAction.run();
            cancelService();
        }
    }
}
