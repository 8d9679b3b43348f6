package kv.api.service;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import kv.api.KvException;

/// Receives the response of a unary call. Must be completed exactly once, from any thread.
/// Completing it on the call's [CallContext#loop()] is cheapest.
///
/// @param <M> the response message
public interface Reply<M extends MessageLite> {

    /// Completes the call with a message.
    void complete(M message);

    /// Completes the call with an already encoded message. The default decodes it, for callers in
    /// the same process; protocols override it to write the bytes unchanged.
    default void completeEncoded(EncodedMessage<M> message) {
        complete(message.decode());
    }

    /// Completes the call with a message that is too large to be in memory at once. The caller
    /// sends messages to the returned stream whose encodings, one after the other, are the encoding
    /// of the whole message. It must complete or fail the stream, also if the call is cancelled.
    ///
    /// @param sizeBytes exact length of the encoded message
    /// @param keyCount the number of keys that the response reports, for the log
    /// @return empty, without having completed the call, if the receiver needs the whole message
    /// @throws KvException if the message is too large for the protocol
    default Optional<ReplyStream<M>> inParts(long sizeBytes, long keyCount) {
        return Optional.empty();
    }

    /// Completes the call with an error.
    void fail(KvException refusal);
}
