package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.program.OutsideMaven;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/reference/plugins.md in an empty folder. [OutsideMaven] stands for the page's
/// `install`.
@Tag("long")
class PluginsPageIT {

    private static final String ENGINE = "Write a storage engine";
    private static final String PROTOCOL = "Write a protocol";
    private static final String TRANSPORT = "Write a transport";

    @TempDir
    private Path temp;
    private PageCommands page;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        page = new PageCommands("docs/reference/plugins.md",
                Files.createDirectory(temp.resolve("empty")));
        try (PageCommands _ = page;
                ProcessCluster cluster = ProcessCluster.ofThree(temp)) {
            ProcessMember first = cluster.member(1);
            OutsideMaven.install(temp.resolve("maven")).forEach(page::set);
            page.set("KVD", System.getProperty("kvd.root"))
                    .set("ETCDCTL_ENDPOINTS", first.clientUrl())
                    .set("ETCDCTL_COMMAND_TIMEOUT", "60s")
                    .replace("127.0.0.1:2379", first.clientUrl().getAuthority())
                    .replace("127.0.0.1:22379", cluster.member(2).clientUrl().getAuthority())
                    .replace("127.0.0.1:32379", cluster.member(3).clientUrl().getAuthority())
                    // Only the transport example's commands name their ports; add free ports to the
                    // others.
                    .replace("kvd --plugin-dir", "kvd --listen-client-urls " + first.clientUrl()
                            + " --advertise-client-urls " + first.clientUrl()
                            + " --listen-peer-urls " + first.peerUrl() + " --plugin-dir");
            followTheEngine();
            followTheProtocol();
            followTheTransport();
            page.requireAllRun();
        }
    }

    private void followTheEngine() throws IOException {
        run(ENGINE, 3);
        RunningProcess server = page.start(ENGINE).awaitReady();
        run(ENGINE, 2);
        server.stop();
        run(ENGINE, 1);
        server = page.start(ENGINE).awaitReady();
        assertEquals("greeting\nhello\n", page.run(ENGINE));
        server.stop();
    }

    private void followTheProtocol() throws IOException {
        run(PROTOCOL, 2);
        RunningProcess server = page.start(PROTOCOL).awaitReady();
        run(PROTOCOL, 2);
        server.stop();
    }

    private void followTheTransport() throws IOException {
        run(TRANSPORT, 3);
        for (RunningProcess member :
                List.of(page.start(TRANSPORT), page.start(TRANSPORT), page.start(TRANSPORT))) {
            member.awaitReady();
        }
        run(TRANSPORT, 2);
    }

    private void run(String heading, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            page.run(heading);
        }
    }
}
