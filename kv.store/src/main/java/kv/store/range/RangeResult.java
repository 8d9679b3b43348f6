package kv.store.range;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.UncheckedIOException;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;
import kv.store.schema.KeyValueCodec;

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

    /// Decodes a stored KeyValue. An [invalid row][kv.store.schema.InvalidRow] has the fields that
    /// apply reads in it. Every member may have that row, so it must not stop them.
    public static KeyValue message(Slice kv) {
        try {
            return KeyValue.parser().parseFrom(kv.array(), kv.offset(), kv.length());
        } catch (InvalidProtocolBufferException invalid) {
            return message(Slice.of(normalize(kv.toBytes())));
        }
    }

    /// Returns a stored KeyValue as this release would write it.
    ///
    /// @throws InconsistentStore if the row has changed on this member since it was indexed
    public static byte[] normalize(byte[] row) {
        try {
            return KeyValueCodec.normalize(row);
        } catch (UncheckedIOException e) {
            throw InconsistentStore.damagedRow(
                    "A stored row is not a KeyValue: " + e.getCause().getMessage());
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
