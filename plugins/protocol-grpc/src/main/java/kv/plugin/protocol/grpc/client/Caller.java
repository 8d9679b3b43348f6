package kv.plugin.protocol.grpc.client;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Bidirectional;
import kv.api.method.Method;
import kv.api.method.ServerStreaming;
import kv.api.method.Unary;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.plugin.protocol.grpc.wire.Messages;

/// Makes calls over one channel: converts a method of the table and a call context to a gRPC call.
/// Thread-safe.
final class Caller {

    private static final String CANCELLED = "context canceled";

    private final Channel channel;
    private final int maxReceiveBytes;
    private final Function<CallContext, Optional<KvException>> guard;
    private final Map<Method<?, ?, ?>, MethodDescriptor<?, ?>> descriptors =
            new ConcurrentHashMap<>();

    Caller(Channel channel) {
        this(channel, Integer.MAX_VALUE);
    }

    Caller(Channel channel, int maxReceiveBytes) {
        this(channel, maxReceiveBytes, context -> Optional.empty());
    }

    /// @param maxReceiveBytes the channel's limit for a response, which a call can only lower
    /// @param guard returns the reason if a call must not be sent
    Caller(Channel channel, int maxReceiveBytes,
            Function<CallContext, Optional<KvException>> guard) {
        this.channel = channel;
        this.maxReceiveBytes = maxReceiveBytes;
        this.guard = guard;
    }

    private Optional<KvException> refusal(CallContext context) {
        return context.cancelled() ? Optional.of(new KvException(StatusCode.CANCELED, CANCELLED))
                : guard.apply(context);
    }

    /// Makes a call with one request and one response.
    <Q extends MessageLite, R extends MessageLite> void call(
            Unary<?, Q, R> method, CallContext context, Q request, Reply<R> reply) {
        Optional<KvException> refused = refusal(context);
        if (refused.isPresent()) {
            reply.fail(refused.get());
            return;
        }
        ClientCall<Q, R> call = start(
                method, MethodType.UNARY, context, new UnaryAnswer<>(method.fullName(), reply));
        // Requests a second response, so that gRPC detects a server that sends two.
        call.request(2);
        send(call, request, context);
    }

    /// Makes a call with one request and a stream of responses.
    <Q extends MessageLite, R extends MessageLite> void stream(
            ServerStreaming<?, Q, R> method, CallContext context, Q request,
            ReplyStream<R> reply) {
        Optional<KvException> refused = refusal(context);
        if (refused.isPresent()) {
            reply.fail(refused.get());
            return;
        }
        var answers = new StreamedAnswers<>(reply);
        ClientCall<Q, R> call = start(method, MethodType.SERVER_STREAMING, context, answers);
        answers.begin(call);
        send(call, request, context);
    }

    /// Sends the only request. gRPC does not allow that after a cancellation, so a call can only be
    /// cancelled afterwards.
    private static <Q> void send(ClientCall<Q, ?> call, Q request, CallContext context) {
        call.sendMessage(request);
        call.halfClose();
        context.onCancel(() -> cancel(call));
    }

    private static void cancel(ClientCall<?, ?> call) {
        call.cancel(CANCELLED, null);
    }

    /// Makes a call with a stream of requests and a stream of responses.
    <Q extends MessageLite, R extends MessageLite> RequestSink<Q> open(
            Bidirectional<?, Q, R> method, CallContext context, ReplyStream<R> reply) {
        guard.apply(context).ifPresent(refused -> {
            throw refused;
        });
        var answers = new StreamedAnswers<>(reply);
        ClientCall<Q, R> call = start(method, MethodType.BIDI_STREAMING, context, answers);
        answers.begin(call);
        context.onCancel(() -> cancel(call));
        return new RequestSink<>() {
            @Override
            public void next(Q request) {
                unlessCancelled(() -> call.sendMessage(request));
            }

            @Override
            public void halfClosed() {
                unlessCancelled(call::halfClose);
            }

            /// Runs an action that fails after a cancellation. That error is ignored, because
            /// `reply` is notified of the cancellation.
            private void unlessCancelled(Runnable action) {
                try {
                    action.run();
                } catch (IllegalStateException e) {
                    if (!context.cancelled()) {
                        throw e;
                    }
                }
            }
        };
    }

    private <Q extends MessageLite, R extends MessageLite> ClientCall<Q, R> start(
            Method<?, Q, R> method, MethodType type, CallContext context,
            ClientCall.Listener<R> answers) {
        ClientCall<Q, R> call = channel.newCall(descriptor(method, type), options(context));
        call.start(answers, metadata(context));
        return call;
    }

    @SuppressWarnings("unchecked") // each method has the descriptor that was created from it
    private <Q extends MessageLite, R extends MessageLite> MethodDescriptor<Q, R> descriptor(
            Method<?, Q, R> method, MethodType type) {
        return (MethodDescriptor<Q, R>) descriptors.computeIfAbsent(method, row ->
                MethodDescriptor.<Q, R>newBuilder()
                        .setType(type)
                        .setFullMethodName(method.fullName())
                        .setRequestMarshaller(Messages.of(method.requests()))
                        .setResponseMarshaller(Messages.of(method.responses()))
                        .build());
    }

    private CallOptions options(CallContext context) {
        CallOptions options = context.deadlineNs() == Long.MAX_VALUE
                ? CallOptions.DEFAULT
                : CallOptions.DEFAULT.withDeadlineAfter(
                        context.deadlineNs() - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (context instanceof kv.api.service.ClientCall ours
                && ours.maxResponseBytes() < maxReceiveBytes) {
            return options.withMaxInboundMessageSize(ours.maxResponseBytes());
        }
        return options;
    }

    private static Metadata metadata(CallContext context) {
        var metadata = new Metadata();
        if (context instanceof kv.api.service.ClientCall ours) {
            ours.metadata().forEach((key, value) -> metadata.put(
                    Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER), value));
        }
        return metadata;
    }
}
