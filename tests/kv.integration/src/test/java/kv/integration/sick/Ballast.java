package kv.integration.sick;

import io.grpc.StatusRuntimeException;
import java.util.Random;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.harness.Await;
import kv.harness.Member;
import kv.harness.Rpc;

/// Large writes, which make members need space, files and buffers. Stateless.
final class Ballast {

    static final String PREFIX = "ballast/";

    private static final int VALUE_BYTES = 128 << 10;
    private static final long EVERY_MS = 400;
    private static final int COMPACT_EVERY = 10;

    private Ballast() {
    }

    /// Writes for the duration of a fault, and returns the number of acknowledged writes.
    ///
    /// @param compacts whether to compact from time to time, which makes an engine write files
    static int write(Member member, boolean compacts) {
        byte[] value = new byte[VALUE_BYTES];
        var random = new Random(1);
        long before = member.revision();
        long end = System.nanoTime() + Sickness.LENGTH.toNanos();
        int written = 0;
        while (System.nanoTime() - end < 0) {
            random.nextBytes(value);
            try {
                member.rpc().put(PREFIX + written, value);
                written++;
                if (compacts && written % COMPACT_EVERY == 0) {
                    compact(member.rpc(), before + written / COMPACT_EVERY);
                }
            } catch (StatusRuntimeException _) {
                // Ignored: the trial's clients count failed writes.
            }
            Await.pause(EVERY_MS);
        }
        return written;
    }

    private static void compact(Rpc rpc, long revision) {
        rpc.unary("etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision).build(),
                CompactionResponse.getDefaultInstance());
    }
}
