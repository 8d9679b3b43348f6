package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the log and the audit reach a standard output that is a socket, as under systemd.
@Tag("slow")
@Timeout(60)
class SocketOutputIT {

    @Test
    void theLogAndTheAuditReachIt(@TempDir Path folder) throws IOException {
        try (var journal = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                ProcessMember member = ProcessMember.kvd(folder)
                        .launchedBy(command -> command.wrappedBy("bash", "-c",
                                "exec \"$@\" >/dev/tcp/127.0.0.1/" + journal.getLocalPort(),
                                "bash"))
                        .start("--audit-file=/dev/stdout", "--log-outputs=stderr,/dev/fd/1");
                Socket output = journal.accept()) {
            LinkedImage.BUILT.kvsh()
                    .succeed("--endpoints", member.clientUrl(), "del", "a", "--prefix");
            member.stop();
            var text = new String(output.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(text.contains("ready to serve client requests"), text);
            assertTrue(text.contains("\"call\":\"KV/DeleteRange\""), text);
        }
    }
}
