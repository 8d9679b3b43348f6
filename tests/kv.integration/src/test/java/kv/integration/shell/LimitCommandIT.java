package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ProcessCluster;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The warnings of kvsh about rate limits that protect less than the operator expects.
@Tag("long")
@Timeout(600)
class LimitCommandIT {

    private static final String SET = "limit set user app --requests 1000 --bytes 16MiB";

    @AutoClose
    private final EmbeddedKvsh kvsh = new EmbeddedKvsh();
    private URI endpoint;

    private CommandResult run(String line) {
        return kvsh.run(List.of((line + " --command-timeout=1m").split(" ")),
                Map.of("ETCDCTL_ENDPOINTS", endpoint.toString()), "");
    }

    @Test
    void namesAnUnknownUserAndAMemberThatMissedTheLimit(@TempDir Path folder) throws IOException {
        try (var cluster = new ProcessCluster(folder)) {
            cluster.add(2, ServerProgram.KVD).start().awaitLeader();
            endpoint = cluster.member(1).clientUrl();
            run("user add app --no-password").requireSuccess();
            CommandResult slip = run("limit set user apq --requests 1");
            slip.requireSuccess();
            assertTrue(slip.err().contains("warning: The cluster has no user apq."), slip.err());

            cluster.member(2).kill();
            assertEquals(1, run(SET).exitCode());
            cluster.member(2).start();
            Await.until("status names m2", () -> run("status").out().matches("(?s).*Healthy.*"
                    + "warning: The rate limit of user app is missing at m2.*" + SET + "\n.*"));
            run("status").requireSuccess();
            assertEquals("", run(SET).err());
            assertFalse(run("status").out().contains("is missing"));
        }
    }
}
