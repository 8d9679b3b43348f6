package kv.member.service;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.EncodedMessage;
import kv.store.range.RangeChunks;
import kv.store.range.RangeParts;
import kv.store.range.RangeResult;
import kv.store.range.RangeSize;
import kv.store.range.ReadBudget;

/// A response that is read in pieces while it is sent. One thread at a time.
///
/// @param <M> the message of a piece
interface Pieces<M extends MessageLite> extends AutoCloseable {

    /// Reads the next piece. May read from disk.
    ///
    /// @param roomBytes size that the piece should not exceed
    /// @param budget counts the piece before anything changes
    EncodedMessage<M> next(int roomBytes, ReadBudget budget);

    /// The threads that read the next piece.
    default ReadLane lane() {
        return ReadLane.SHORT;
    }

    /// Returns the error for the client if the response cannot be completed.
    default KvException explain(KvException cause) {
        return cause;
    }

    /// Whether the last piece was read.
    boolean done();

    /// Called once, when the response was sent or has failed.
    @Override
    void close();

    /// The response to a large unary range request.
    ///
    /// @param header the header of the response
    record OfRange(RangeParts parts, ResponseHeader header) implements Pieces<RangeResponse> {

        @Override
        public EncodedMessage<RangeResponse> next(int roomBytes, ReadBudget budget) {
            return parts.next(header, roomBytes, budget);
        }

        @Override
        public ReadLane lane() {
            return ReadLane.of(parts.nextSize().or(RangeSize.LARGE));
        }

        @Override
        public boolean done() {
            return parts.done();
        }

        @Override
        public void close() {
            parts.close();
        }
    }

    /// The messages of a `RangeStream` call.
    ///
    /// @param headers creates the header of the last message
    /// @param confirmation runs before the last message is sent; throws if the caller is no
    ///     longer allowed to read the range
    record OfStream(RangeChunks chunks, Headers headers, Runnable confirmation)
            implements Pieces<RangeStreamResponse> {

        @Override
        public EncodedMessage<RangeStreamResponse> next(int roomBytes, ReadBudget budget) {
            RangeResult chunk = chunks.next(roomBytes, budget);
            if (!done()) {
                return chunk.encodeChunk(null);
            }
            confirmation.run();
            return chunk.encodeChunk(headers.at(chunk.revision()));
        }

        @Override
        public ReadLane lane() {
            return ReadLane.LARGE;
        }

        @Override
        public boolean done() {
            return chunks.done();
        }

        @Override
        public void close() {
            // nothing to release: the chunks hold no state
        }
    }
}
