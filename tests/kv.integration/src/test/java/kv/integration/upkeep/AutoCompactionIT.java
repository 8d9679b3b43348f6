package kv.integration.upkeep;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class AutoCompactionIT {

    private static final String KEY = "key";
    private static final int FIRST_PUT = 2;

    @Test
    void oldRevisionsAreCompactedAfterTheRetentionPeriod(@TempDir Path folder) throws IOException {
        try (ProcessMember server =
                ProcessMember.kvd(folder).start("--auto-compaction-retention=500ms")) {
            server.rpc().put(KEY, "");
            server.rpc().put(KEY, "");

            Await.until("the first revision is compacted", () -> isCompacted(server.rpc()));
        }
    }

    private static boolean isCompacted(RpcClient client) {
        try {
            client.range(RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(KEY)).setRevision(FIRST_PUT));
            return false;
        } catch (StatusRuntimeException refusal) {
            return String.valueOf(refusal.getMessage()).contains("has been compacted");
        }
    }
}
