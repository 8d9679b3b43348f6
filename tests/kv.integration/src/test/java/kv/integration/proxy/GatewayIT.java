package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.HostedMember;
import kv.harness.LinkedImage;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `kvd gateway start`, which forwards TCP connections to the members.
class GatewayIT {

    /// The exit code that a shell reports for a process that was ended by SIGTERM.
    private static final int TERMINATED = 143;

    @Test
    void forwardsClientsToALiveEndpoint(@TempDir Path directory) throws IOException {
        try (ReservedPorts dead = new ReservedPorts();
                HostedMember server = HostedMember.start(directory);
                RunningProcess gateway = LinkedImage.BUILT.kvd().start(
                        "gateway", "start", "--listen-addr", "127.0.0.1:0", "--endpoints",
                        "127.0.0.1:" + dead.reserve() + "," + server.clientUrl())) {
            ExternalCommand through =
                    ServerProgram.etcdctl(gateway.awaitUrl("ready to proxy client requests"));
            assertEquals(new CommandResult(0, "OK\n", ""), through.run("put", "a", "b"));
            assertEquals(new CommandResult(0, "a\nb\n", ""), through.run("get", "a"));
            assertEquals(TERMINATED, gateway.stop());
        }
    }
}
