package kv.integration.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.harness.RpcClient;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/second-site.md with TLS, users and a backup, under a kube-apiserver that never
/// restarts.
@Tag("long")
@Tag("kubernetes")
@Timeout(1_200)
class SecondSitePageIT {

    private static final String PAGE = "docs/second-site.md";
    private static final String ADD = "Add the standby";
    private static final String REHEARSE = "Rehearse";
    private static final String FAIL_OVER = "Fail over";
    private static final String GROW = "Grow to three members";
    private static final String RETURN = "When the first site returns";
    private static final String HOME = "Move home";
    private static final String[] FIRST_SITE = {"m1", "m2", "m3"};

    private SiteNetwork network;
    private SiteMembers members;
    private PageCommands page;
    private KubernetesClients kubernetes;

    /// Skips here, because a skip inside the isolated JVM would count as a failure.
    @BeforeAll
    static void requirePrograms() {
        ExternalProgram.require("kube-apiserver", "kubernetes-server, from conda-forge");
        ExternalProgram.require("kubectl", "kubernetes-client");
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void theStandbyTakesOverAndTheClusterMovesHome(@TempDir Path folder) throws IOException {
        try (var sites = new SiteNetwork(); var processes = new SiteMembers(folder, sites);
                var commands = readPage(folder)) {
            network = sites;
            members = processes;
            page = commands;
            found();
            try (var clients = new KubernetesClients(
                    folder.resolve("api"), folder.resolve("kvd-cluster/users/api"))) {
                kubernetes = clients;
                addFirstStandby();
                rehearse();
                loseFirstSite();
                failOver();
                assertOlderState();
                grow();
                startOldVoters();
                readLostWrites();
                moveHome();
                page.requireAllRun();
            }
            page.with(PAGE, ADD);
            follow(ADD);
            page.repeat(ADD);
            assertLagWithoutVoters();
            failOverAfterRestart();
        }
    }

    private static PageCommands readPage(Path folder) throws IOException {
        return new PageCommands(PAGE, folder).replace("kvd.example.org", SiteNetwork.BALANCER)
                .replace("/var/lib/kvd", "data")
                .replace("--user root", "--user root:secret");
    }

    private void found() throws IOException {
        members.shell("""
                set -e
                mkdir etc backup
                kvd init m1=10.0.0.1,$1 m2=10.0.0.2,$1 m3=10.0.0.3,$1 --config-dir etc \
                    --data-dir data --backup-url "file://$PWD/backup"
                kvd init set feature-gates=SetMemberLocalAddr=true
                kvd init user api
                cp -a kvd-cluster/members/* etc""").succeed(SiteNetwork.BALANCER);
        members.start(FIRST_SITE);
        members.shell("kvd-cluster/admin/enable-auth").withInput("secret\nsecret\n").succeed();
        members.kvsh("m1", "user add api --no-password; user grant-role api root;"
                + " user add leaver --no-password; put /app/a 1");
    }

    private void addFirstStandby() throws IOException {
        var figures = new SiteFigures(members);
        figures.printPutLatency("without a standby");
        follow(ADD);
        figures.printPutLatency("with the standby");
        figures.printReplicationDelay();
        figures.printLargeWriteRate();
        System.out.print(page.repeat(ADD));
    }

    /// Runs the next command of the page, and the steps that this command prints.
    private String follow(String heading) throws IOException {
        return new PrintedSteps(members).follow(page.run(heading));
    }

    private void rehearse() throws IOException {
        final long histories = countHistories();
        assertEquals("systemctl stop kvd", page.take(REHEARSE));
        members.stop("s1");
        page.run(REHEARSE);
        assertEquals("systemctl restart --no-block kvd", page.take(REHEARSE));
        members.start("s1");
        page.run(REHEARSE);
        try (RunningProcess copy = page.start(REHEARSE)) {
            copy.awaitLine("SERVING");
            page.repeat(REHEARSE);
        }
        page.run(REHEARSE);
        assertEquals(histories, countHistories());
    }

    private void loseFirstSite() throws IOException {
        kubernetes.create("deleted");
        kubernetes.create("kept");
        String lease = members.kvsh("m1", "lease grant 3600").split(" ")[1];
        members.kvsh("m1", "put /app/lock holder --lease " + lease);
        awaitObjects("s1", "deleted", "kept");
        network.setCut(true);
        members.shell("mv backup unreachable").succeed(); // or the failover would lose nothing
        kubernetes.delete("deleted");
        kubernetes.create("lost");
        members.kvsh("m1", "put /app/lost 1; user delete leaver; lease revoke " + lease);
        awaitObjects("m1", "kept", "lost");
        Await.until("the standby misses its leader", () ->
                members.kvsh("s1", "endpoint status").contains("no leader"));
        killFirstSite();
        members.shell("mv unreachable backup").succeed();
    }

    private void killFirstSite() {
        for (String name : FIRST_SITE) {
            members.process(name).kill();
        }
    }

    private void failOver() throws IOException {
        final long histories = countHistories();
        long startMs = SiteNetwork.nowMs();
        System.out.print(page.run(FAIL_OVER, 1));
        printTime("the lag is read", startMs);
        long revision = recover();
        page.replace("5210", revision).replace("5211", revision + 1);
        members.kvsh("s1", "put /app/new 1");
        printTime("the first write", startMs);
        page.repeat(FAIL_OVER);
        network.switchTo("s1");
        kubernetes.create("new");
        printTime("the first write of kube-apiserver", startMs);
        awaitObjects("s1", "deleted", "kept", "new");
        printTime("the cache and the watching client equal the store", startMs);
        Await.until("the backup has a new history", () -> countHistories() > histories);
    }

    /// Returns the standby's last revision.
    private long recover() throws IOException {
        String output = follow(FAIL_OVER);
        assertTrue(output.contains("the survivor ends at index"), output);
        return Long.parseLong(output.replaceFirst("(?s).*revision (\\d+), bumped.*", "$1"));
    }

    private void assertOlderState() throws IOException {
        assertEquals(List.of("/app/a", "/app/lock", "/app/new"),
                List.of(members.kvsh("s1", "get /app/ --prefix --keys-only").split("\\s+")));
        assertTrue(members.kvsh("s1", "user list").contains("leaver"));
    }

    private void grow() throws IOException {
        follow(GROW);
        follow(GROW);
        page.repeat(GROW);
    }

    /// The fencing fails: the old quorum returns, and reaches the second site and the backup.
    private void startOldVoters() throws IOException {
        network.setCut(false);
        members.start("m1", "m2");
        members.kvsh("m1", "put /app/split 1");
        members.process("s1").awaitLine("revoked");
        assertOlderState();
        members.process("m2").stop();
    }

    private void readLostWrites() throws IOException {
        assertEquals("systemctl disable --now kvd", page.take(RETURN));
        members.stop("m1");
        page.run(RETURN);
        page.run(RETURN);
        page.run(RETURN);
        page.run(RETURN);
        try (RunningProcess copy = page.start(RETURN)) {
            copy.awaitLine("SERVING");
            assertFalse(page.repeat(RETURN).contains("/app/a"));
            page.run(RETURN);
        }
    }

    private void moveHome() throws IOException {
        for (String _ : FIRST_SITE) {
            follow(HOME);
        }
        page.repeat(HOME);
        kubernetes.create("on-the-way");
        page.run(HOME);
        network.switchTo("m1");
        for (String _ : List.of("s3", "s2", "s1")) {
            follow(HOME);
        }
        System.out.print(page.repeat(HOME));
        kubernetes.create("returned");
        awaitObjects("m1", "deleted", "kept", "new", "on-the-way", "returned");
        members.shell("kvd backup verify \"file://$PWD/backup\"").succeed();
    }

    /// A login needs a quorum, and a restarted replica opens only its metrics port.
    private void assertLagWithoutVoters() throws IOException {
        killFirstSite();
        awaitOutput("kvd-cluster/admin/run kvsh --user root:secret status", " s behind.");
        awaitOutput("curl -s --noproxy '*' --cacert etc/s1/ca.pem"
                + " https://10.1.0.1:2390/api/v1/health", " s behind.");
        members.process("s1").kill();
        members.shell("echo 'listen-metrics-urls: http://127.0.0.1:2381' >>etc/s1/kvd.yml")
                .succeed();
        members.launch("s1");
        awaitOutput("curl -s --noproxy '*' http://127.0.0.1:2381/metrics",
                "kvd_replica_lag_seconds +Inf");
    }

    private void failOverAfterRestart() throws IOException {
        page.with(PAGE, FAIL_OVER).take(FAIL_OVER);
        recover();
        page.repeat(FAIL_OVER);
        assertOlderState();
    }

    private void awaitOutput(String command, String text) throws IOException {
        Await.until(command + " prints " + text,
                () -> members.shell(command).run().output().contains(text));
    }

    private void awaitObjects(String member, String... names) throws IOException {
        try (RpcClient store = members.connect(member)) {
            kubernetes.awaitEqualTo(store, names);
        }
    }

    private long countHistories() throws IOException {
        return members.shell("kvd backup list \"file://$PWD/backup\"").succeed().lines()
                .filter(line -> line.startsWith("history ")).count();
    }

    private static void printTime(String event, long startMs) {
        System.out.println(event + ": " + (SiteNetwork.nowMs() - startMs) + " ms after the loss");
    }
}
