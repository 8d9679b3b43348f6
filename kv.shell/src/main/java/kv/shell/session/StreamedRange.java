package kv.shell.session;

import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.client.call.AwaitedStream;

/// Receives the response to a range request in several parts.
public final class StreamedRange {

    private StreamedRange() {
    }

    /// Calls `RangeStream`, waits for the end of the stream and returns all parts.
    public static List<RangeResponse> call(Connection connection, RangeRequest request) {
        List<RangeResponse> parts = new ArrayList<>();
        KvService service = connection.service(KvService.class);
        ClientCall call = connection.openLong();
        AwaitedStream<RangeStreamResponse> stream = new AwaitedStream<>(
                part -> parts.add(part.getRangeResponse()));
        service.rangeStream(call, request, stream);
        stream.await();
        return parts;
    }
}
