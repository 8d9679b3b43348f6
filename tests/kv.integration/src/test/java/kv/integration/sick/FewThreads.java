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
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.ThreadLimit;

/// For five seconds the faulty member can start no thread, and gets a kind of call that it has not
/// served before.
final class FewThreads implements GrayFailure {

    private static final long THREAD_LIMIT_MS = 5_000;
    private static final int NO_THREADS_EXIT_CODE = 3;

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) {
        sick.getFirst().launchedBy(ThreadLimit::limitable);
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        ProcessMember member = sick.getFirst();
        Path limits = Path.of("/proc/" + member.process().pid(), "limits");
        ThreadLimit.forbidNewThreads(member.process());
        try (var rpc = new RpcClient(member.clientUrl(), 2)) {
            assertTrue(Files.readString(limits).matches("(?s).*Max processes +1 .*"), "no effect");
            rpc.unary("etcdserverpb.Maintenance/HashKV", HashKVRequest.getDefaultInstance(),
                    HashKVResponse.getDefaultInstance());
        } catch (StatusRuntimeException | IOException _) {
            // The member may fail the call, or end.
        }
        Await.pause(THREAD_LIMIT_MS);
        ThreadLimit.permitNewThreads(member.process());
        Await.pause(DURATION.toMillis() - THREAD_LIMIT_MS);
        if (member.program().isKvd() && !member.isRunning()) {
            assertEquals(NO_THREADS_EXIT_CODE, member.process().awaitExit());
        }
    }
}
