package kv.store.range;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;

/// An encoded `RangeResponse` that contains stored key-value pairs without decoding them. The bytes
/// equal those of Protobuf's generated code.
///
/// @param header the response's header; null for none
/// @param sizeBytes length of the encoding
record EncodedRange(ResponseHeader header, RangeResult result, int sizeBytes)
        implements EncodedMessage<RangeResponse> {

    /// Up to this size the response is encoded into one array; larger ones are written without
    /// copying the values.
    static final int ONE_ARRAY_BYTES = 8 << 10;

    /// Rows from this size on do not pass through the encoder's buffer.
    private static final int UNBUFFERED_BYTES = 1 << 10;

    private static final int HEADER = 1;
    private static final int KVS_TAG = 2 << 3 | 2;
    private static final int MORE = 3;
    private static final int COUNT = 4;

    static EncodedRange of(RangeResult result, ResponseHeader header) {
        int size = header == null ? 0 : CodedOutputStream.computeMessageSize(HEADER, header);
        for (Slice kv : result.kvs()) {
            size += fieldBytes(kv.length());
        }
        size += result.more() ? CodedOutputStream.computeBoolSize(MORE, true) : 0;
        size += result.count() == 0 ? 0
                : CodedOutputStream.computeInt64Size(COUNT, result.count());
        return new EncodedRange(header, result, size);
    }

    /// Size of a field that contains a stored pair or another message.
    ///
    /// @param contentBytes size of the message
    static int fieldBytes(int contentBytes) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(contentBytes) + contentBytes;
    }

    @Override
    public long keyCount() {
        return result.count();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        if (sizeBytes > ONE_ARRAY_BYTES) {
            CodedOutputStream coded = CodedOutputStream.newInstance(out);
            writeTo(coded, out);
            coded.flush();
            return;
        }
        byte[] bytes = new byte[sizeBytes];
        writeTo(CodedOutputStream.newInstance(bytes), null);
        out.write(bytes);
    }

    /// @param behind the stream to which `coded` writes; null if it fills an array
    private void writeTo(CodedOutputStream coded, OutputStream behind) throws IOException {
        if (header != null) {
            coded.writeMessage(HEADER, header);
        }
        for (Slice kv : result.kvs()) {
            coded.writeUInt32NoTag(KVS_TAG);
            coded.writeUInt32NoTag(kv.length());
            if (behind != null && kv.length() >= UNBUFFERED_BYTES) {
                coded.flush();
                behind.write(kv.array(), kv.offset(), kv.length());
            } else {
                coded.write(kv.array(), kv.offset(), kv.length());
            }
        }
        if (result.more()) {
            coded.writeBool(MORE, true);
        }
        if (result.count() != 0) {
            coded.writeInt64(COUNT, result.count());
        }
    }

    @Override
    public RangeResponse decode() {
        RangeResponse.Builder response = result.toBuilder();
        return (header == null ? response : response.setHeader(header)).build();
    }

    /// An encoded `RangeStreamResponse`, whose only field is a range response.
    record Chunk(EncodedRange response) implements EncodedMessage<RangeStreamResponse> {

        private static final int RANGE_RESPONSE_TAG = 1 << 3 | 2;

        @Override
        public int sizeBytes() {
            return fieldBytes(response.sizeBytes());
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            CodedOutputStream coded = CodedOutputStream.newInstance(out);
            coded.writeUInt32NoTag(RANGE_RESPONSE_TAG);
            coded.writeUInt32NoTag(response.sizeBytes());
            response.writeTo(coded, out);
            coded.flush();
        }

        @Override
        public RangeStreamResponse decode() {
            return RangeStreamResponse.newBuilder().setRangeResponse(response.decode()).build();
        }
    }
}
