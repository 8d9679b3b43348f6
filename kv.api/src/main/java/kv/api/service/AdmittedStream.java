package kv.api.service;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;

/// A streaming call that a [CallGate] has admitted: what to pass to the service, and the callbacks
/// that keep the gate informed.
///
/// @param call the context for the service
/// @param reply the receiver of the service's responses
/// @param received must be called with each request before the service gets it; an exception ends
///     the call
/// @param ended must be run when the call has ended
/// @param <R> the response message
public record AdmittedStream<R extends MessageLite>(
        CallContext call, ReplyStream<R> reply, Consumer<MessageLite> received, Runnable ended) {
}
