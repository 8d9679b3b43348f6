package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import kv.integration.program.Etcdctl;
import kv.integration.program.Etcdctl.Outcome;
import kv.integration.program.RunningProgram;
import kv.integration.program.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `kvd gateway start`, which forwards TCP connections to the members.
class GatewayIT {

    /// The exit code that a shell reports for a process that was ended by SIGTERM.
    private static final int TERMINATED = 143;

    @Test
    void forwardsClientsToALiveEndpoint(@TempDir Path directory) throws IOException {
        int dead;
        try (var socket = new ServerSocket(0)) {
            dead = socket.getLocalPort();
        }
        try (RunningServer server = RunningServer.start(directory);
                RunningProgram gateway = RunningProgram.start("ready to proxy client requests",
                        "gateway", "start", "--listen-addr", "127.0.0.1:0", "--endpoints",
                        "127.0.0.1:" + dead + "," + server.clientUrl())) {
            Etcdctl through = new Etcdctl(gateway.url());
            assertEquals(new Outcome(0, "OK\n"), through.run("put", "a", "b"));
            assertEquals(new Outcome(0, "a\nb\n"), through.run("get", "a"));
            assertEquals(TERMINATED, gateway.stop());
        }
    }
}
