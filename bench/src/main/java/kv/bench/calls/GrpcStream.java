package kv.bench.calls;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.Closeable;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// A gRPC call whose user waits for each response. Used by one thread.
final class GrpcStream<R> implements Closeable {

    private final ClientCall<MessageLite, R> call;
    /// An empty element marks the end.
    private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();
    private volatile Status status;

    GrpcStream(Channel channel, MethodDescriptor<MessageLite, R> method, Metadata metadata) {
        call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                responses.add(Optional.of(response));
            }

            @Override
            public void onClose(Status last, Metadata trailers) {
                status = last;
                responses.add(Optional.empty());
            }
        }, metadata);
        call.request(Integer.MAX_VALUE);
    }

    GrpcStream<R> send(MessageLite.Builder request) {
        call.sendMessage(request.build());
        return this;
    }

    GrpcStream<R> sendLast(MessageLite.Builder request) {
        send(request).call.halfClose();
        return this;
    }

    R take() throws InterruptedException {
        return next().orElseThrow(() -> new IllegalStateException("the stream has ended early"));
    }

    /// The next response; empty if the stream has ended without an error.
    Optional<R> next() throws InterruptedException {
        Optional<R> response = Client.await(responses);
        if (response.isEmpty() && !status.isOk()) {
            throw status.asRuntimeException();
        }
        return response;
    }

    @Override
    public void close() {
        if (status == null) {
            call.cancel("all has arrived", null);
        }
    }
}
