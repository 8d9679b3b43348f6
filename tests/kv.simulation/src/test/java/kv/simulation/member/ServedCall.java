package kv.simulation.member;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.method.StreamCall;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// One call of any kind, made with a token. The test considers it complete at the first message or
/// error.
final class ServedCall implements StreamCall {

    /// The result of a stream that ends without a message.
    static final String NO_MESSAGE = "no message";

    private final SimulatedMember world;
    private final String token;
    private final String commonName;
    private final List<MessageLite> messages = new ArrayList<>();
    private boolean takesAllMessages;
    private String refusal;
    private boolean left;
    private Runnable onCancel = () -> { };
    private Runnable onEnd = () -> { };

    /// @param token the caller's token; may be empty
    ServedCall(SimulatedMember world, String token) {
        this(world, token, "");
    }

    /// @param token the caller's token; may be empty
    /// @param commonName the common name of the client's certificate; may be empty
    ServedCall(SimulatedMember world, String token, String commonName) {
        this.world = world;
        this.token = token;
        this.commonName = commonName;
    }

    /// Starts the call. An exception ends it with that error.
    void attempt(Runnable start) {
        try {
            start.run();
        } catch (KvException thrown) {
            end(thrown.getMessage());
        }
    }

    private void end(String text) {
        if (refusal == null) {
            refusal = text;
        }
    }

    private void answer(MessageLite answer) {
        messages.add(answer);
        end(answer instanceof WatchResponse watch ? watch.getCancelReason() : "");
    }

    boolean ended() {
        return refusal != null;
    }

    String refusal() {
        return refusal;
    }

    MessageLite message() {
        return messages.isEmpty() ? null : messages.getFirst();
    }

    List<MessageLite> messages() {
        return messages;
    }

    /// Keeps the stream ready after its first message.
    ServedCall takingAllMessages() {
        takesAllMessages = true;
        return this;
    }

    /// Called when the client has disconnected, but the call's event loop has yet to notice.
    void leaveUnnoticed() {
        left = true;
    }

    /// Called when the client disconnects.
    void leave() {
        left = true;
        onCancel.run();
        onEnd.run();
    }

    <R extends MessageLite> Reply<R> reply() {
        return new Reply<>() {
            @Override
            public void complete(R response) {
                answer(response);
            }

            @Override
            public void fail(KvException reason) {
                end(reason.getMessage());
            }
        };
    }

    <R extends MessageLite> ReplyStream<R> stream() {
        return new ReplyStream<>() {
            @Override
            public boolean ready() {
                return takesAllMessages || !ended();
            }

            @Override
            public void onReady(Runnable action) {
                // ignored: this stream is always ready
            }

            @Override
            public void next(R response) {
                answer(response);
            }

            @Override
            public void complete() {
                end(NO_MESSAGE);
            }

            @Override
            public void fail(KvException reason) {
                end(reason.getMessage());
            }
        };
    }

    @Override
    public Executor loop() {
        return world::onEventLoop;
    }

    @Override
    public long deadlineNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public Optional<String> metadata(String key) {
        return key.equals("token") && !token.isEmpty() ? Optional.of(token) : Optional.empty();
    }

    @Override
    public String peer() {
        return "";
    }

    @Override
    public Optional<String> commonName() {
        return Optional.of(commonName).filter(name -> !name.isEmpty());
    }

    @Override
    public boolean cancelled() {
        return left;
    }

    @Override
    public void onCancel(Runnable action) {
        onCancel = action;
    }

    @Override
    public void revoke(KvException reason) {
        end(reason.getMessage());
    }

    @Override
    public void onEnd(Runnable action) {
        onEnd = action;
    }
}
