package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/security.md from `kvd init` on, in a network of its own with the page's addresses.
/// OpenSSL, curl, etcdctl and a browser verify the generated files.
@Tag("long")
@Timeout(600)
class SecureClusterIT {

    private static final String FOUNDING = "A secure cluster";
    private static final String LATER = "Users and renewals";
    private static final String ENABLE = "kvd-cluster/admin/enable-auth";
    private static final Map<Integer, String> AUTHORITIES =
            Map.of(2379, "authorities/ca.pem", 2380, "authorities/peer-ca.pem");

    private final List<RunningProcess> members = new ArrayList<>();
    private Path folder;
    private String startCommand;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void everyCommandDoesWhatThePageSays(@TempDir Path temp) throws IOException {
        ExternalProgram.require("openssl", "openssl");
        folder = temp;
        // On one machine all members connect from one address, which their certificates must have.
        shell("for i in 1 2 3; do ip address add 10.0.0.$i/32 dev lo; done; ip address add"
                + " 10.0.0.9/32 dev lo; for i in 1 2 3; do ip route replace local 10.0.0.$i dev"
                + " lo src 10.0.0.9 table local; done").succeed();
        try (var page = new PageCommands("docs/security.md", temp)) {
            page.replace("kvd init m1", "kvd init --config-dir etc --data-dir data m1")
                    .replace(ENABLE, "printf 'secret\\nsecret\\n' | " + ENABLE);
            for (int i = 1; i <= 3; i++) {
                page.replace("=10.0.0." + i, "=10.0.0." + i + ",10.0.0.9");
            }
            foundCluster(page);
            addUser(page);
            renewUnderWrites(page);
            page.requireAllRun(FOUNDING);
            page.requireAllRun(LATER);
        } finally {
            members.forEach(RunningProcess::kill);
        }
    }

    private ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }

    private ExternalCommand admin(String line) {
        return shell("exec kvd-cluster/admin/run " + line);
    }

    private RunningProcess install(String name) throws IOException {
        shell("mkdir -p etc; cp -r kvd-cluster/members/$1 etc").succeed(name);
        members.add(shell("exec " + startCommand.replace("/etc/kvd/m1", "etc/" + name)).start());
        return members.getLast();
    }

    private void foundCluster(PageCommands page) throws IOException {
        // init takes an authority that it finds. OpenSSL has key identifiers of its own kind.
        shell("mkdir -p kvd-cluster/authorities; cd kvd-cluster/authorities; openssl req -x509"
                + " -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 999 -subj /CN=own"
                + " -addext keyUsage=keyCertSign,cRLSign -keyout peer-ca.key -out peer-ca.pem")
                .succeed();
        page.run(FOUNDING);
        startCommand = page.take(FOUNDING);
        for (String name : List.of("m1", "m2", "m3")) {
            install(name);
        }
        for (RunningProcess member : members) {
            member.awaitReady();
        }
        members.removeFirst().stop(); // a start with a quorum finds that there are no users
        install("m1").awaitReady();
        members.getLast().await("the console is closed", () ->
                curl("admin/ca.pem", "10.0.0.1:2390/api/v1/status").out().equals("403"));
        assertNotEquals(0, curl("admin/ca.pem", "10.0.0.1:2379/version").exitCode());
        page.run(FOUNDING);
        page.run(FOUNDING);
        try (var browser = new Browser()) {
            Tab tab = browser.tab();
            tab.open(URI.create("https://10.0.0.1:2390/"));
            tab.fill("dialog [name=username]", "root");
            tab.enter("dialog [name=password]", "secret");
            tab.shows("#sentence", "Healthy. 3 members");
        }
    }

    private CommandResult curl(String authority, String place, String... own) throws IOException {
        return ExternalCommand.of("curl", "--noproxy", "*", "-so", "/dev/null",
                        "-w", "%{http_code}", "--cacert", authority, "https://" + place)
                .inDirectory(folder.resolve("kvd-cluster")).run(List.of(own));
    }

    private boolean admits(int port, String files) throws IOException {
        return curl(AUTHORITIES.get(port), "10.0.0.1:" + port + "/version",
                "--cert", files + ".pem", "--key", files + ".key").out().equals("200");
    }

    private void addUser(PageCommands page) throws IOException {
        for (int i = 0; i < 4; i++) {
            page.run(LATER);
        }
        assertEquals("app/greeting\nhello\n",
                shell("kvd-cluster/users/app/run etcdctl get app/greeting").succeed());
        shell("""
                cd kvd-cluster
                verify='openssl verify -x509_strict -CAfile admin/ca.pem -purpose'
                $verify sslclient -crl_check -CRLfile members/m1/ca.crl users/app/user.pem
                $verify sslserver members/m1/server.pem
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc \
                    -CA users/app/user.pem -CAkey users/app/user.key -config /dev/null \
                    -subj /CN=root -keyout ../forged.key -out ../forged.pem
                cat users/app/user.pem >>../forged.pem""").succeed();
        assertTrue(admits(2379, "users/app/user") && admits(2380, "members/m2/peer"));
        assertFalse(admits(2380, "users/app/user") || admits(2380, "members/m2/server"));
        assertFalse(admits(2379, "../forged") || admits(2380, "../forged"));
        assertTrue(shell("cd etc/m1; kvsh --endpoints https://10.0.0.1:2379 --cacert ca.pem --cert"
                + " server.pem --key server.key get a").run().err().contains("permission denied"));
    }

    private void renewUnderWrites(PageCommands page) throws IOException {
        try (RunningProcess writer = shell("until [ -e done ]; do kvd-cluster/users/app/run etcdctl"
                + " --command-timeout 1m --dial-timeout 1m put app/n 1; done").start()) {
            writer.awaitLine("OK");
            page.run(LATER);
            page.run(LATER);
            for (int i = 1; i <= 3; i++) {
                shell("cp kvd-cluster/members/m$1/*.pem etc/m$1").succeed(i);
                awaitServed(i, 2379, "server.pem");
                awaitServed(i, 2380, "peer.pem");
                awaitServed(i, 2390, "server.pem");
            }
            Files.createFile(folder.resolve("done"));
            assertEquals(0, writer.awaitExit(), writer::log);
        }
        assertTrue(members.stream().allMatch(RunningProcess::isAlive));
        admin("kvsh endpoint health").succeed();
        shell("kvd init check").succeed();
    }

    private void awaitServed(int member, int port, String file) throws IOException {
        String renewed =
                Files.readString(folder.resolve("kvd-cluster/members/m" + member + "/" + file));
        Await.until("port " + port + " of m" + member + " has its new certificate", () ->
                ExternalCommand.of("openssl", "s_client", "-connect",
                        "10.0.0." + member + ":" + port).run().out().contains(renewed));
    }
}
