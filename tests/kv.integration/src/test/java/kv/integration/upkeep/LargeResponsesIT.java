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
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.integration.program.ClusterMember;
import kv.integration.wire.Rpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Requests responses that are larger than the heap of the member.
@Timeout(180)
class LargeResponsesIT {

    private static final String KV = "etcdserverpb.KV/";
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 256 << 10;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l")).build();

    @Test
    void areSentInParts(@TempDir Path directory) throws Exception {
        try (ClusterMember member = ClusterMember.kvd("kvd", directory).startedThrough(
                List.of("env", "KVD_JVM_OPTS=-Xmx96m -XX:TieredStopAtLevel=1"));
                var rpc = new Rpc(member.client(), 120)) {
            member.start("--initial-cluster=" + ClusterMember.initialCluster(List.of(member)));
            member.awaitLeader();
            List<ByteString> keys = IntStream.range(0, KEYS).mapToObj(i -> put(rpc, i)).toList();
            assertEquals(keys, range(rpc, ALL));
            assertEquals(keys.reversed(),
                    range(rpc, ALL.toBuilder().setSortTarget(SortTarget.VALUE).build()));
            assertTrue(jsonBytes(member.client()) > KEYS * VALUE_BYTES / 3 * 4);
            DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                    .setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd()).setPrevKv(true).build();
            assertEquals(keys, keys(rpc.unary(KV + "DeleteRange", deletion,
                    DeleteRangeResponse.getDefaultInstance()).getPrevKvsList()));
        }
    }

    /// Later keys get lower values.
    private static ByteString put(Rpc rpc, int number) {
        ByteString key = ByteString.copyFromUtf8("k%03d".formatted(number));
        ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES).putInt(0, KEYS - number);
        rpc.unary(KV + "Put", PutRequest.newBuilder().setKey(key)
                .setValue(ByteString.copyFrom(value)).build(), PutResponse.getDefaultInstance());
        return key;
    }

    private static List<ByteString> range(Rpc rpc, RangeRequest request) {
        return keys(
                rpc.unary(KV + "Range", request, RangeResponse.getDefaultInstance()).getKvsList());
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
