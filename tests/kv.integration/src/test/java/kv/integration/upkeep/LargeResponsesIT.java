package kv.integration.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import io.etcd.jetcd.KV;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Requests responses that are larger than the heap of the member.
@Tag("long")
@Timeout(180)
class LargeResponsesIT {

    private static final String KV = "etcdserverpb.KV/";
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 256 << 10;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l")).build();

    @Test
    void areSentInParts(@TempDir Path directory) throws Exception {
        try (ProcessMember member = ProcessMember.kvd(directory)
                .launchedBy(kvd -> kvd.withEnv("KVD_JVM_OPTS", "-Xmx96m -XX:TieredStopAtLevel=1"))
                .start();
                var rpc = new RpcClient(member.clientUrl(), 120)) {
            List<ByteString> keys = IntStream.range(0, KEYS).mapToObj(i -> put(rpc, i)).toList();
            assertEquals(keys, range(rpc, ALL));
            assertEquals(keys.reversed(),
                    range(rpc, ALL.toBuilder().setSortTarget(SortTarget.VALUE).build()));
            assertTrue(jsonBytes(member.clientUrl()) > KEYS * VALUE_BYTES / 3 * 4);
            DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                    .setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd()).setPrevKv(true).build();
            assertEquals(keys, keys(rpc.unary(KV + "DeleteRange", deletion,
                    DeleteRangeResponse.getDefaultInstance()).getPrevKvsList()));
        }
    }

    /// Later keys get lower values.
    private static ByteString put(RpcClient rpc, int number) {
        String key = "k%03d".formatted(number);
        rpc.put(key, ByteBuffer.allocate(VALUE_BYTES).putInt(0, KEYS - number).array());
        return ByteString.copyFromUtf8(key);
    }

    private static List<ByteString> range(RpcClient rpc, RangeRequest request) {
        return keys(rpc.range(request.toBuilder()).getKvsList());
    }

    private static List<ByteString> keys(List<KeyValue> pairs) {
        pairs.forEach(pair -> assertEquals(VALUE_BYTES, pair.getValue().size()));
        return pairs.stream().map(KeyValue::getKey).toList();
    }

    private static long jsonBytes(URI member) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(member.resolve("/v3/kv/range"))
                .POST(HttpRequest.BodyPublishers.ofString(JsonFormat.printer().print(ALL))).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofInputStream()).body()
                    .transferTo(OutputStream.nullOutputStream());
        }
    }
}
