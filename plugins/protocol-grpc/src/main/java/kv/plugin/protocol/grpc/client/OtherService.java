package kv.plugin.protocol.grpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;

/// Calls methods that do not belong to etcd's services, with encoded messages. Stateless.
final class OtherService {

    private static final long TIMEOUT_S = 10;

    private static final Marshaller<byte[]> BYTES = new Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private OtherService() {
    }

    /// Makes a unary call and waits for its end.
    ///
    /// @throws KvException if it fails
    static byte[] call(Channel channel, String method, byte[] request) {
        var descriptor = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName(method)
                .setRequestMarshaller(BYTES).setResponseMarshaller(BYTES).build();
        ClientCall<byte[], byte[]> call = channel.newCall(descriptor,
                CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS));
        var response = new Response();
        call.start(response, new Metadata());
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        try {
            return response.end.join();
        } catch (CompletionException e) {
            throw (KvException) e.getCause();
        }
    }

    private static final class Response extends ClientCall.Listener<byte[]> {

        private final CompletableFuture<byte[]> end = new CompletableFuture<>();
        private byte[] message;

        @Override
        public void onMessage(byte[] received) {
            message = received;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!status.isOk()) {
                end.completeExceptionally(Failures.of(status));
            } else if (message == null) {
                end.completeExceptionally(
                        new KvException(StatusCode.INTERNAL, "the server sent no response"));
            } else {
                end.complete(message);
            }
        }
    }
}
