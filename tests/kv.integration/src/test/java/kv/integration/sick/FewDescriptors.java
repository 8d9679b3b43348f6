package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.ExternalProgram;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// The faulty members may open few files, and a client leaks more connections than that to each.
final class FewDescriptors implements GrayFailure {

    private static final int MAX_OPEN_FILES = 512;
    private static final int LEAKED_CONNECTION_COUNT = 600;

    private final List<SocketChannel> leaked = new ArrayList<>();

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) {
        Path prlimit = ExternalProgram.require("prlimit", "util-linux");
        sick.forEach(member -> member.launchedBy(
                command -> command.wrappedBy(prlimit, "--nofile=" + MAX_OPEN_FILES)));
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : sick) {
            Path limits = Path.of("/proc/" + member.process().pid(), "limits");
            assertTrue(Files.readString(limits).matches(
                    "(?s).*Max open files +\\d+ +" + MAX_OPEN_FILES + " .*"),
                    "no effect: no limit");
            leak(member.clientUrl());
        }
        LargeWrites.write(cluster.member(2), true);
        int answered = 0;
        for (SocketChannel connection : leaked) {
            answered += isAnswered(connection) ? 1 : 0;
        }
        assertTrue(answered > sick.size() * MAX_OPEN_FILES,
                "no effect: " + answered + " connections");
        close();
    }

    private void leak(URI url) throws IOException {
        for (int i = 0; i < LEAKED_CONNECTION_COUNT; i++) {
            SocketChannel connection = SocketChannel.open();
            leaked.add(connection);
            connection.configureBlocking(false);
            connection.connect(new InetSocketAddress(url.getHost(), url.getPort()));
        }
    }

    /// Whether a connection has reached the member's port. A refused connection counts too, because
    /// the member may refuse it.
    private static boolean isAnswered(SocketChannel connection) {
        try {
            return connection.finishConnect();
        } catch (IOException _) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel connection : leaked) {
            connection.close();
        }
    }
}
