package kv.store.range;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;

/// The result of a range request, with the KeyValues as stored. Immutable.
///
/// @param kvs encoded KeyValues, in the requested order
/// @param count number of keys in the range, without limit and filters
/// @param more whether the limit excluded keys
/// @param revision the store's revision at the time of the read
public record RangeResult(List<Slice> kvs, long count, boolean more, long revision)
        implements RangeAnswer {

    /// Creates the response message. It writes the stored KeyValues without decoding them.
    ///
    /// @param header the response's header; null for none
    public EncodedMessage<RangeResponse> encode(ResponseHeader header) {
        return EncodedRange.of(this, header);
    }

    /// Creates the response message of one chunk of a stream.
    ///
    /// @param header the response's header; null in all chunks but the last
    public EncodedMessage<RangeStreamResponse> encodeChunk(ResponseHeader header) {
        return new EncodedRange.Chunk(EncodedRange.of(this, header));
    }

    /// Creates the response inside a transaction, which has no header.
    public RangeResponse.Builder toBuilder() {
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setCount(count).setMore(more);
        kvs.forEach(kv -> response.addKvs(message(kv)));
        return response;
    }

    /// Decodes a KeyValue.
    public static KeyValue message(Slice kv) {
        try {
            return KeyValue.parseFrom(
                    ByteString.copyFrom(kv.array(), kv.offset(), kv.length()));
        } catch (InvalidProtocolBufferException e) {
            throw InconsistentStore.damagedRow("A stored row is not a KeyValue: " + e.getMessage());
        }
    }

    /// Size of the rows in bytes.
    public long rowBytes() {
        long bytes = 0;
        for (Slice kv : kvs) {
            bytes += kv.length();
        }
        return bytes;
    }
}
