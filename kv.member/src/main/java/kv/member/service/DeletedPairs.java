package kv.member.service;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;
import kv.store.range.RangeParts;
import kv.store.range.RangeResult;
import kv.store.range.ReadBudget;

/// The response to a deletion with many previous pairs, in parts. One thread at a time.
final class DeletedPairs implements Pieces<DeleteRangeResponse> {

    private final RangeParts parts;
    private DeleteRangeResponse begin;

    /// @param parts the previous pairs
    /// @param begin the response without the pairs
    DeletedPairs(RangeParts parts, DeleteRangeResponse begin) {
        this.parts = parts;
        this.begin = begin;
    }

    /// Length of the whole response in bytes.
    long sizeBytes() {
        return begin.getSerializedSize() + parts.rowBytes();
    }

    /// Reads the whole response at once.
    EncodedMessage<DeleteRangeResponse> whole(ReadBudget budget) {
        return new Part(begin, parts.whole(budget).kvs());
    }

    /// The error after a deletion. The cause alone would tell the client that nothing was deleted.
    static KvException unsent(KvException cause) {
        return new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the keys were deleted, but"
                + " their previous pairs cannot be sent (" + cause.getMessage() + ")");
    }

    @Override
    public KvException explain(KvException cause) {
        return unsent(cause);
    }

    @Override
    public EncodedMessage<DeleteRangeResponse> next(int roomBytes, ReadBudget budget) {
        Part part = new Part(begin, parts.rows(roomBytes, budget));
        begin = DeleteRangeResponse.getDefaultInstance();
        return part;
    }

    @Override
    public boolean done() {
        return parts.done();
    }

    @Override
    public void close() {
        parts.close();
    }

    /// A part of the response.
    ///
    /// @param begin the fields before the pairs
    /// @param pairs stored pairs, which are sent without decoding them
    private record Part(DeleteRangeResponse begin, List<Slice> pairs)
            implements EncodedMessage<DeleteRangeResponse> {

        private static final int PAIR_TAG = DeleteRangeResponse.PREV_KVS_FIELD_NUMBER << 3 | 2;

        @Override
        public int sizeBytes() {
            int size = begin.getSerializedSize();
            for (Slice pair : pairs) {
                size += 1 + CodedOutputStream.computeUInt32SizeNoTag(pair.length())
                        + pair.length();
            }
            return size;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            CodedOutputStream coded = CodedOutputStream.newInstance(out);
            begin.writeTo(coded);
            for (Slice pair : pairs) {
                coded.writeUInt32NoTag(PAIR_TAG);
                coded.writeUInt32NoTag(pair.length());
                coded.write(pair.array(), pair.offset(), pair.length());
            }
            coded.flush();
        }

        @Override
        public DeleteRangeResponse decode() {
            return begin.toBuilder()
                    .addAllPrevKvs(pairs.stream().map(RangeResult::message).toList()).build();
        }
    }
}
