package kv.member.service;

import com.google.protobuf.MessageLite;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.service.Reply;
import kv.member.consensus.command.PendingProposal;

/// Completes a call with the result of its command.
///
/// @param <M> the response message
/// @param reply receives the response
/// @param response creates the response from the result of the command
public record CommandReply<M extends MessageLite>(
        Reply<M> reply, Function<Object, M> response) implements PendingProposal.Waiter {

    @Override
    public void applied(Object result) {
        M message;
        try {
            message = response.apply(result);
        } catch (KvException refusal) {
            reply.fail(refusal);
            return;
        }
        reply.complete(message);
    }

    @Override
    public void refused(KvException refusal) {
        reply.fail(refusal);
    }
}
