package kv.bench.pods;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;

/// Parses range and watch responses, and skips the values in them to save CPU time.
final class ValueSkippingParser {

    private ValueSkippingParser() {
    }

    /// Parses one protobuf message, up to the end of the input.
    interface Reader<R> {

        R read(CodedInputStream in) throws IOException;
    }

    /// A key, the revision of its last change, and the size of its value.
    record Row(ByteString key, long revision, int valueBytes) {
    }

    /// The response to a range.
    record Page(ResponseHeader header, List<Row> rows, boolean more) {
    }

    /// The revision of a watch event, and whether the event has the previous value.
    record Change(long revision, boolean hasPrevious) {
    }

    /// A response of a watch.
    ///
    /// @param cancelReason empty unless the server has given a reason
    record Changes(List<Change> events, boolean cancelled, String cancelReason) {
    }

    static Page parsePage(CodedInputStream in) throws IOException {
        ResponseHeader header = ResponseHeader.getDefaultInstance();
        List<Row> rows = new ArrayList<>();
        boolean more = false;
        while (in.readTag() != 0) {
            switch (lastFieldNumber(in)) {
                case RangeResponse.HEADER_FIELD_NUMBER ->
                        header = parseNested(in, ResponseHeader::parseFrom);
                case RangeResponse.KVS_FIELD_NUMBER ->
                        rows.add(parseNested(in, ValueSkippingParser::parseRow));
                case RangeResponse.MORE_FIELD_NUMBER -> more = in.readBool();
                default -> in.skipField(in.getLastTag());
            }
        }
        return new Page(header, rows, more);
    }

    static Changes parseChanges(CodedInputStream in) throws IOException {
        List<Change> events = new ArrayList<>();
        boolean cancelled = false;
        String reason = "";
        while (in.readTag() != 0) {
            switch (lastFieldNumber(in)) {
                case WatchResponse.EVENTS_FIELD_NUMBER ->
                        events.add(parseNested(in, ValueSkippingParser::parseChange));
                case WatchResponse.CANCELED_FIELD_NUMBER -> cancelled = in.readBool();
                case WatchResponse.COMPACT_REVISION_FIELD_NUMBER ->
                        reason = "compacted at " + in.readInt64();
                case WatchResponse.CANCEL_REASON_FIELD_NUMBER -> reason = in.readString();
                default -> in.skipField(in.getLastTag());
            }
        }
        return new Changes(events, cancelled, reason);
    }

    /// Skips a whole message, and returns its size.
    static int countBytes(CodedInputStream in) throws IOException {
        in.skipMessage();
        return in.getTotalBytesRead();
    }

    private static Change parseChange(CodedInputStream in) throws IOException {
        long revision = 0;
        boolean hasPrevious = false;
        while (in.readTag() != 0) {
            switch (lastFieldNumber(in)) {
                case Event.KV_FIELD_NUMBER ->
                        revision = parseNested(in, ValueSkippingParser::parseRow).revision();
                case Event.PREV_KV_FIELD_NUMBER -> hasPrevious =
                        parseNested(in, ValueSkippingParser::parseRow).valueBytes() > 0;
                default -> in.skipField(in.getLastTag());
            }
        }
        return new Change(revision, hasPrevious);
    }

    private static Row parseRow(CodedInputStream in) throws IOException {
        ByteString key = ByteString.EMPTY;
        long revision = 0;
        int valueBytes = 0;
        while (in.readTag() != 0) {
            switch (lastFieldNumber(in)) {
                case KeyValue.KEY_FIELD_NUMBER -> key = in.readBytes();
                case KeyValue.MOD_REVISION_FIELD_NUMBER -> revision = in.readInt64();
                case KeyValue.VALUE_FIELD_NUMBER -> {
                    valueBytes = in.readRawVarint32();
                    in.skipRawBytes(valueBytes);
                }
                default -> in.skipField(in.getLastTag());
            }
        }
        return new Row(key, revision, valueBytes);
    }

    private static int lastFieldNumber(CodedInputStream in) {
        return WireFormat.getTagFieldNumber(in.getLastTag());
    }

    private static <R> R parseNested(CodedInputStream in, Reader<R> reader) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        R message = reader.read(in);
        in.popLimit(outer);
        return message;
    }
}
