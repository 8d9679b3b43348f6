package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs the guide's everyday commands on a cluster from `kvd init` with authentication: those of
/// docs/clusters.md, docs/concepts.md, docs/memory.md and docs/monitoring.md.
@Tag("long")
@Timeout(600)
class GuidePagesIT {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root"));
    private static final String RUN = "kvd-cluster/admin/run ";
    private static final String FOUNDING = "A new cluster";
    private static final String CHANGE = "Add or remove a member";

    private final List<RunningProcess> members = new ArrayList<>();
    private Path folder;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void everyCommandDoesWhatItsPageSays(@TempDir Path temp) throws IOException {
        folder = temp;
        try (PageCommands page = page("clusters.md")) {
            found(page);
            followConcepts();
            followMonitoring();
            page.run(CHANGE);
            final RunningProcess added = page.start(CHANGE).awaitReady();
            page.repeat(CHANGE);
            page.repeat(CHANGE);
            assertEquals(0, added.awaitExit());
            page.run(CHANGE);
            page.requireAllRun();
            trustAMember(); // last, because status then no longer says Healthy
        } finally {
            members.forEach(RunningProcess::kill);
        }
    }

    private PageCommands page(String name) throws IOException {
        return new PageCommands("docs/" + name, folder).replace("10.0.0.", "127.0.0.")
                .replace("/etc/kvd", "kvd-cluster/members")
                .set("ETCDCTL_COMMAND_TIMEOUT", "1m").set("ETCDCTL_DIAL_TIMEOUT", "1m")
                .replace("kvsh ", RUN + "kvsh ").replace(RUN + RUN, RUN);
    }

    private ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder)
                .withEnv("ETCDCTL_COMMAND_TIMEOUT", "1m").withEnv("ETCDCTL_DIAL_TIMEOUT", "1m")
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }

    private void found(PageCommands page) throws IOException {
        page.replace("init m1", "init --config-dir kvd-cluster/members --data-dir data m1")
                .run(FOUNDING);
        Path target = Files.createDirectory(folder.resolve("backup"));
        try (PageCommands backup = page("backup.md")) {
            backup.replace("/mnt/backup", target).run("Backup");
        }
        String start = page.take(FOUNDING);
        for (String name : List.of("m1", "m2", "m3")) {
            members.add(shell("exec " + start.replace("m1", name)).start());
        }
        for (RunningProcess member : members) {
            member.awaitReady();
        }
        Await.until("the backup has begun", () -> Files.exists(target.resolve("histories")));
        page.repeat("Reach the cluster");
        shell("kvd-cluster/admin/enable-auth").withInput("secret\nsecret\n").succeed();
    }

    private void followConcepts() throws IOException {
        try (PageCommands page = page("concepts.md")) {
            for (int i = 0; i < 3; i++) {
                page.run("Keys and revisions");
            }
            RunningProcess watch = page.start("Watches");
            watch.awaitLine("red");
            page.run("Transactions");
            watch.awaitLine("green");
            page.replace("694d77aa9e38260f", page.run("Leases").split(" ")[1]).run("Leases");
            page.requireAllRun();
        }
    }

    private void followMonitoring() throws IOException {
        try (PageCommands page = page("monitoring.md").with("docs/memory.md", "Sizing")) {
            for (String heading : List.of("Sizing", "Monitoring")) {
                page.run(heading);
                page.run(heading);
            }
            page.run("Prometheus and alerts");
            page.requireAllRun();
        }
        shell("cp -r kvd-cluster/users/prometheus \"$1\" .")
                .succeed(ROOT.resolve("jlink/deploy/alerts.yaml"));
        Files.writeString(folder.resolve("prometheus.yml"),
                Files.readString(ROOT.resolve("docs/monitoring.md")).split("```yaml")[1]
                        .split("```")[0].replace("10.0.0.", "127.0.0.").replace("15s", "2s"));
        try (RunningProcess prometheus = ExternalCommand
                .of(ExternalProgram.require("prometheus", "prometheus")).inDirectory(folder)
                .start("--config.file=prometheus.yml", "--storage.tsdb.path=series",
                        "--web.listen-address=127.0.0.1:9090")) {
            prometheus.await("three members are scraped", () -> shell("curl --noproxy '*' -s"
                    + " '127.0.0.1:9090/api/v1/query?query=sum(etcd_server_has_leader)'")
                    .run().out().contains("\"3\"]"));
        }
    }

    private void trustAMember() throws IOException {
        try (PageCommands page = page("reference/recovery.md")) {
            String response = shell(RUN + "bash").withEnv("no_proxy", "*")
                    .withInput(page.take("If the member is the right one")).succeed();
            assertTrue(response.contains("\"contradicted\":false"), response);
        }
    }
}
