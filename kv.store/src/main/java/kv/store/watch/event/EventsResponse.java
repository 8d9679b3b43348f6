package kv.store.watch.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.service.EncodedMessage;
import kv.api.spi.storage.Slice;
import kv.store.range.RangeResult;
import kv.store.schema.Varints;

/// A `WatchResponse` with events. Its first fields are encoded separately; the encoded events are
/// shared with the responses to other watchers. Immutable.
///
/// @param head the encoded fields before the events
/// @param sizeBytes length of the encoding
public record EventsResponse(byte[] head, Selection events, int sizeBytes)
        implements EncodedMessage<WatchResponse> {

    private static final int HEADER_TAG = 1 << 3 | 2;
    private static final int WATCH_ID_TAG = 2 << 3;
    private static final int FRAGMENT_TAG = 7 << 3;
    /// Size of the encoded `fragment` field in bytes.
    public static final int FRAGMENT_BYTES = 2;

    /// Creates a response.
    ///
    /// @param header the encoded header field
    /// @param fragment whether the remaining events follow in another response
    public static EventsResponse of(
            byte[] header, long watchId, boolean fragment, Selection events) {
        int size = headBytes(header, watchId) + (fragment ? FRAGMENT_BYTES : 0);
        byte[] head = new byte[size];
        System.arraycopy(header, 0, head, 0, header.length);
        int at = header.length;
        if (watchId != 0) {
            head[at++] = WATCH_ID_TAG;
            at = Varints.write(head, at, watchId);
        }
        if (fragment) {
            head[at++] = FRAGMENT_TAG;
            head[at] = 1;
        }
        return new EventsResponse(head, events, size + events.sizeBytes());
    }

    /// Encodes a header as a field of the response.
    public static byte[] headerField(ResponseHeader header) {
        byte[] message = header.toByteArray();
        byte[] field = new byte[1 + Varints.size(message.length) + message.length];
        field[0] = HEADER_TAG;
        int at = Varints.write(field, 1, message.length);
        System.arraycopy(message, 0, field, at, message.length);
        return field;
    }

    /// Size in bytes of the fields before the events, without the `fragment` field.
    public static int headBytes(byte[] header, long watchId) {
        return header.length + (watchId == 0 ? 0 : 1 + Varints.size(watchId));
    }

    /// Returns a copy for the queue. It does not keep a much larger batch in memory.
    public EventsResponse detached() {
        Selection own = events.detached();
        return own == events ? this : new EventsResponse(head, own, sizeBytes);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        out.write(head);
        events.writeTo(out);
    }

    @Override
    public WatchResponse decode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(sizeBytes);
        try {
            writeTo(bytes);
            return decode(bytes.toByteArray());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private WatchResponse decode(byte[] bytes) throws InvalidProtocolBufferException {
        try {
            return WatchResponse.parseFrom(bytes);
        } catch (InvalidProtocolBufferException invalidRow) {
            WatchResponse.Builder response = WatchResponse.newBuilder().mergeFrom(head);
            for (ByteString event : UnknownFieldSet.parseFrom(bytes)
                    .getField(WatchResponse.EVENTS_FIELD_NUMBER).getLengthDelimitedList()) {
                response.addEvents(event(UnknownFieldSet.parseFrom(event)));
            }
            return response.build();
        }
    }

    /// Decodes each row of an event on its own, as a read does.
    private static Event event(UnknownFieldSet fields) {
        Event.Builder event = Event.newBuilder();
        fields.getField(Event.TYPE_FIELD_NUMBER).getVarintList()
                .forEach(type -> event.setTypeValue(type.intValue()));
        fields.getField(Event.KV_FIELD_NUMBER).getLengthDelimitedList()
                .forEach(row -> event.setKv(RangeResult.message(Slice.of(row.toByteArray()))));
        fields.getField(Event.PREV_KV_FIELD_NUMBER).getLengthDelimitedList()
                .forEach(row -> event.setPrevKv(RangeResult.message(Slice.of(row.toByteArray()))));
        return event.build();
    }
}
