package kv.plugin.protocol.grpc.client;

import com.google.protobuf.MessageLite;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.Reply;

/// Passes on the response of a unary call, once the call has ended with status OK.
///
/// @param <R> the response message
final class UnaryAnswer<R extends MessageLite> extends ClientCall.Listener<R> {

    private final Reply<R> reply;
    private final String method;
    private R answer;

    /// @param method the full name of the method
    UnaryAnswer(String method, Reply<R> reply) {
        this.method = method;
        this.reply = reply;
    }

    @Override
    public void onMessage(R message) {
        answer = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (!status.isOk()) {
            reply.fail(Failures.ofMethod(method, status));
        } else if (answer == null) {
            reply.fail(new KvException(StatusCode.INTERNAL, "the server sent no response"));
        } else {
            reply.complete(answer);
        }
    }
}
