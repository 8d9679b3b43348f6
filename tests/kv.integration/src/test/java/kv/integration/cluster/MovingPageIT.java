package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/moving.md with Debian's etcd. Each program that serves the data must
/// have the keys that the earlier programs have written. [GoingBackIT] runs the other ways back.
@Tag("long")
@Timeout(600)
class MovingPageIT {

    @TempDir
    Path folder;

    private PageCommands page;
    /// The members m1 and m2 only reserve the addresses; the page's commands start the programs.
    private ProcessMember m1;
    private ProcessMember m2;
    private int keyCount;

    @Test
    void allCommandsWork() throws IOException {
        try (var commands = new PageCommands("docs/moving.md", folder)
                .with("docs/reference/beside-etcd.md", "To a new directory", "The guard")
                .with("docs/reference/old-releases.md", "Delete the guard")
                .without("Size etcd first", "Go back by joining", "Go back by snapshot");
                var cluster = new ProcessCluster(folder)) {
            m1 = cluster.add(ServerProgram.debianEtcd());
            configure(m1, "new", cluster);
            m2 = cluster.add(ServerProgram.KVD);
            configure(m2, "existing", cluster);
            page = commands.set("ETCDCTL_API", 3).set("ETCDCTL_ENDPOINTS", m1.clientUrl())
                    .replace("/var/lib", folder).replace("http://10.0.0.2:2380", m2.peerUrl());
            checkBesideEtcd();
            moveInPlace();
            goBack();
            moveBySnapshot();
            moveByJoining();
            page.requireAllRun();
        }
    }

    private void configure(ProcessMember member, String state, ProcessCluster cluster)
            throws IOException {
        Files.writeString(folder.resolve(member.name() + ".yml"), """
                name: %1$s
                data-dir: %2$s
                listen-client-urls: %3$s
                advertise-client-urls: %3$s
                listen-peer-urls: %4$s
                initial-advertise-peer-urls: %4$s
                initial-cluster: %5$s
                initial-cluster-state: %6$s
                heartbeat-interval: 50
                election-timeout: 500
                strict-reconfig-check: false
                """.formatted(member.name(), folder.resolve("etcd").resolve(member.name()),
                member.clientUrl(), member.peerUrl(), cluster.initialCluster(), state));
    }

    private void checkBesideEtcd() throws IOException {
        try (RunningProcess etcd =
                ExternalCommand.of("etcd", "--config-file", "m1.yml").inDirectory(folder).start()) {
            readAllAndWrite(m1.clientUrl());
            page.run("Check first");
            readAllAndWrite(m1.clientUrl());
            etcd.stop();
        }
    }

    private void moveInPlace() throws IOException {
        RunningProcess kvd = page.start("In place");
        readAllAndWrite(m1.clientUrl());
        page.run("In place");
        kvd.kill();
        page.run("The guard", 2);
    }

    private void goBack() throws IOException {
        page.run("Go back by conversion");
        page.run("Go back by conversion");
        page.start("Go back by conversion");
        readAllAndWrite(m1.clientUrl());
    }

    private void moveBySnapshot() throws IOException {
        page.run("By snapshot");
        page.run("By snapshot");
        page.run("Delete the guard");
        assertFalse(Files.exists(folder.resolve("kvd/new/member/snap/db")));
        page.run("To a new directory");
    }

    private void moveByJoining() throws IOException {
        String added =
                page.run("Joining etcd 3.4").replaceFirst("(?s).*Member +(\\S+) added.*", "$1");
        page.replace("2be1eb8f84b7f63e", added)
                .replace("8e9e05c52164694d", Long.toHexString(m1.id()));
        page.start("By joining");
        awaitKeys(m2.clientUrl(), "--consistency=s");
        page.run("Joining etcd 3.4");
        page.run("Member by member");
        page.run("Member by member");
        page.run("By joining");
        page.set("ETCDCTL_ENDPOINTS", m2.clientUrl()).run("By joining");
        readAllAndWrite(m2.clientUrl());
        assertEquals(1, m2.etcdctl().run("member", "list").output().lines().count());
    }

    private void awaitKeys(URI server, String consistency) throws IOException {
        List<String> expected = IntStream.range(0, keyCount).mapToObj(n -> "key" + n).toList();
        Await.until(server + " has " + expected, () -> {
            var read = ServerProgram.etcdctl(server).run("get", "key", "--prefix", "--keys-only",
                    consistency, "--dial-timeout=200ms", "--command-timeout=500ms");
            return read.exitCode() == 0 && expected.equals(
                    read.output().lines().filter(line -> !line.isEmpty()).toList());
        });
    }

    private void readAllAndWrite(URI server) throws IOException {
        awaitKeys(server, "--consistency=l");
        var put = ServerProgram.etcdctl(server).run("put", "key" + keyCount++, "value");
        assertTrue(put.output().contains("OK"), put.output());
    }
}
