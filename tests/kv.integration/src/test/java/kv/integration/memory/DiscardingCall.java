package kv.integration.memory;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

/// One client's gRPC call of a [CallSpec], which discards the responses. Thread-safe.
final class DiscardingCall extends ClientCall.Listener<ByteString> {

    /// Largest response that a client of the crowd accepts, as in most gRPC libraries. The test
    /// could not hold larger responses for all clients.
    private static final int CROWD_RESPONSE_BYTES = 4 << 20;
    private static final String TOO_LARGE_FOR_CLIENT = "gRPC message exceeds maximum size";

    private final ClientCall<ByteString, ByteString> call;
    private final CompletableFuture<Status> finalStatus = new CompletableFuture<>();
    private int remainingResponses;

    /// Sends the requests. Responses wait at the server until [#startReading].
    DiscardingCall(Channel channel, CallSpec row, int client, String token) {
        remainingResponses = row.maxResponses();
        call = channel.newCall(MethodDescriptor.newBuilder(new Discarding(), new Discarding())
                .setFullMethodName(row.method()).setType(MethodDescriptor.MethodType.UNKNOWN)
                .build(), CallOptions.DEFAULT.withMaxInboundMessageSize(
                        client == 0 ? Integer.MAX_VALUE : CROWD_RESPONSE_BYTES));
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        call.start(this, headers);
        row.requests().apply(client).forEach(request -> call.sendMessage(request.toByteString()));
        call.halfClose();
    }

    void startReading() {
        call.request(Integer.MAX_VALUE);
    }

    void cancelCall() {
        call.cancel("the client has left", null);
    }

    /// Completes when the call has ended; with `OK` also if the client has received all the
    /// responses that it wants.
    CompletableFuture<Status> finalStatus() {
        return finalStatus;
    }

    @Override
    public void onMessage(ByteString response) {
        if (--remainingResponses == 0) {
            finalStatus.complete(Status.OK);
            cancelCall();
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        boolean begun = String.valueOf(status.getDescription()).contains(TOO_LARGE_FOR_CLIENT);
        finalStatus.complete(begun ? Status.OK : status);
    }

    private static final class Discarding implements MethodDescriptor.Marshaller<ByteString> {

        @Override
        public InputStream stream(ByteString request) {
            return request.newInput();
        }

        @Override
        public ByteString parse(InputStream response) {
            return ByteString.EMPTY;
        }
    }
}
