package kv.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.HealthMethods;
import kv.api.method.KvMethods;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.ClientCall;
import kv.member.call.CallTrace;
import org.junit.jupiter.api.Test;

class TracerTest {

    private static final String CALLER = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-";

    private final List<Span> spans = new ArrayList<>();
    private long number;

    private Tracer traced(int perMillion) {
        return new Tracer(
                perMillion, () -> Instant.ofEpochSecond(1, 5), () -> ++number, spans::add);
    }

    /// Reports a put as the gate does. The key `bad` is refused.
    private static void put(Tracer tracer, String key, Map<String, String> metadata) {
        CallTrace trace = tracer.start(
                ClientCall.unlimited().with(metadata), KvMethods.PUT.fullName(), false);
        trace.onRequest(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
        trace.end(key.equals("bad") ? new KvException(ErrorCode.EMPTY_KEY) : null);
    }

    private List<String> seen() {
        return spans.stream().map(span -> span.name() + " " + span.ids().trace() + " "
                + span.ids().parent()
                + " " + span.attributes()).toList();
    }

    @Test
    void tracesTheCallAndItsExecution() {
        put(traced(1_000_000), "a", Map.of());
        String trace = "00000000000000030000000000000001";
        assertEquals(List.of(
                "put " + trace + " 0000000000000003 {key=a}",
                "etcdserverpb.KV/Put " + trace + "  {rpc.method=etcdserverpb.KV/Put,"
                        + " rpc.system.name=grpc, rpc.response.status_code=OK}"), seen());
    }

    @Test
    void followsTheDecisionOfTheCaller() {
        put(traced(1_000_000), "a", Map.of("traceparent", CALLER + "00"));
        assertEquals(List.of(), seen());
        put(traced(0), "a", Map.of());
        assertEquals(List.of(), seen());
        put(traced(0), "a", Map.of("traceparent", CALLER + "01"));
        assertEquals("b7ad6b7169203331", spans.getLast().ids().parent());
        assertEquals("0af7651916cd43dd8448eb211c80319c", spans.getLast().ids().trace());
    }

    @Test
    void recordsErrors() {
        put(traced(1_000_000), "bad", Map.of());
        assertEquals("INVALID_ARGUMENT",
                spans.getLast().attributes().get("rpc.response.status_code"));
    }

    @Test
    void leavesOutHealthChecksAndUnknownMethods() {
        for (String method : List.of(HealthMethods.CHECK.fullName(), "v2/PUT")) {
            traced(1_000_000).start(ClientCall.unlimited(), method, false).end(null);
        }
        assertEquals(List.of(), seen());
    }

    @Test
    void keepsOnlyTheBeginningOfALongKey() {
        put(traced(1_000_000), "a".repeat(5_000), Map.of());
        assertEquals("a".repeat(1_024), spans.getFirst().attributes().get("key"));
    }

    /// The expected bytes were checked with a collector written in Go.
    @Test
    void encodesSpansForTheCollector() {
        put(traced(1_000_000), "a", Map.of());
        String expected = "0a82010a180a160a0c736572766963652e6e616d6512060a046574636412660a"
                + "110a0f676f2e657463642e696f2f6574636412510a1000000000000000030000"
                + "00000000000112080000000000000005220800000000000000032a0370757430"
                + "013905ca9a3b000000004105ca9a3b000000004a0a0a036b657912030a016185"
                + "0101010000";
        assertEquals(expected, HexFormat.of().formatHex(
                OtlpMessage.export(Map.of("service.name", "etcd"), spans.subList(0, 1))));
    }
}
