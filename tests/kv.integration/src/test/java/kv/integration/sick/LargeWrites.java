package kv.integration.sick;

import io.grpc.StatusRuntimeException;
import java.util.Random;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;

/// Large writes, which make members need space, files and buffers. Stateless.
final class LargeWrites {

    static final String PREFIX = "ballast/";

    private static final int VALUE_BYTES = 128 << 10;
    private static final long WRITE_INTERVAL_MS = 400;
    private static final int WRITES_PER_COMPACTION = 10;

    private LargeWrites() {
    }

    /// Writes for the duration of a fault, and returns the number of acknowledged writes.
    ///
    /// @param compacts whether to compact from time to time, which makes an engine write files
    static int write(ProcessMember member, boolean compacts) {
        byte[] value = new byte[VALUE_BYTES];
        var random = new Random(1);
        long before = member.revision();
        long end = System.nanoTime() + GrayFailure.DURATION.toNanos();
        int written = 0;
        while (System.nanoTime() - end < 0) {
            random.nextBytes(value);
            try {
                member.rpc().put(PREFIX + written, value);
                written++;
                if (compacts && written % WRITES_PER_COMPACTION == 0) {
                    compact(member.rpc(), before + written / WRITES_PER_COMPACTION);
                }
            } catch (StatusRuntimeException _) {
                // Ignored: the trial's clients count failed writes.
            }
            Await.pause(WRITE_INTERVAL_MS);
        }
        return written;
    }

    private static void compact(RpcClient rpc, long revision) {
        rpc.unary("etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision).build(),
                CompactionResponse.getDefaultInstance());
    }
}
