package kv.plugin.proxy.grpc.member;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.ReplyStream;

/// Receives the responses of a stream that the proxy keeps open to a member. Only a member that
/// stops ends such a stream, so its end is a failure too. Called on the session's thread.
///
/// It never asks the member to pause, so `onResponse` must limit the memory that it holds.
public record MemberResponses<M extends MessageLite>(
        Consumer<M> onResponse, Consumer<KvException> onFailure) implements ReplyStream<M> {

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public void onReady(Runnable action) {
        // ignored: this stream is always ready
    }

    @Override
    public void next(M message) {
        onResponse.accept(message);
    }

    @Override
    public void complete() {
        fail(new KvException(ErrorCode.STOPPED));
    }

    @Override
    public void fail(KvException refusal) {
        onFailure.accept(refusal);
    }
}
