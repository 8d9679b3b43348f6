package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.harness.Await;
import kv.harness.Cluster;
import kv.harness.Member;
import kv.harness.Rpc;
import kv.integration.program.ThreadLimit;

/// For five seconds the faulty member can start no thread, and gets a kind of call that it has not
/// served before.
final class FewThreads implements Sickness {

    private static final long LACK_MS = 5_000;
    private static final int LACKS_THREADS = 3;

    @Override
    public void prepare(Cluster cluster, List<Member> sick) {
        sick.getFirst().launchedBy(ThreadLimit::limitable);
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) throws IOException {
        Member member = sick.getFirst();
        Path limits = Path.of("/proc/" + member.process().pid(), "limits");
        ThreadLimit.forbid(member.process());
        try (var rpc = new Rpc(member.clientUrl(), 2)) {
            assertTrue(Files.readString(limits).matches("(?s).*Max processes +1 .*"), "no effect");
            rpc.unary("etcdserverpb.Maintenance/HashKV", HashKVRequest.getDefaultInstance(),
                    HashKVResponse.getDefaultInstance());
        } catch (StatusRuntimeException | IOException _) {
            // The member may fail the call, or end.
        }
        Await.pause(LACK_MS);
        ThreadLimit.permit(member.process());
        Await.pause(LENGTH.toMillis() - LACK_MS);
        if (member.program().isKvd() && !member.runs()) {
            assertEquals(LACKS_THREADS, member.process().awaitEnd());
        }
    }
}
