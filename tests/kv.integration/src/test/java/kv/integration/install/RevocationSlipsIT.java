package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Forgets a revocation list at one member, and then uses an old copy of the folder of `kvd init`.
/// Handshakes of curl show whom the members really admit, and `status` must agree with them.
@Tag("long")
@Timeout(600)
class RevocationSlipsIT {

    private static final String KVSH = "kvd-cluster/admin/run kvsh --dial-timeout 30s"
            + " --command-timeout 30s ";
    private static final String INSTALL = "cp -r kvd-cluster/members/* etc";

    private final Map<Integer, RunningProcess> members = new TreeMap<>();
    private Path folder;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void statusWarnsWhileARevokedCertificateWorks(@TempDir Path temp) throws IOException {
        folder = temp;
        try {
            shell("mkdir etc; kvd init m1=127.0.0.1 m2=127.0.0.2 --config-dir etc --data-dir data;"
                    + " kvd init user app; cp -a kvd-cluster old; cp -a old/users/app leaked; "
                    + INSTALL).succeed();
            start(1, 2);
            shell(KVSH + "-c 'user add root:secret; auth enable'").succeed();
            forgetOneMember();
            useOldCopy();
            replaceAuthority();
            acceptEmptyLists();
        } finally {
            members.values().forEach(RunningProcess::kill);
        }
    }

    private void forgetOneMember() throws IOException {
        shell("kvd init revoke app; cp -r kvd-cluster/members/m1 etc").succeed();
        awaitStatus("m2/ca.crl) lacks 1 revocation.");
        assertFalse(admits(1, "leaked"));
        assertTrue(admits(2, "leaked"));
        assertNotEquals(metric(1, "trust_digest"), metric(2, "trust_digest"));

        shell(INSTALL).succeed();
        awaitNoWarning();
        assertFalse(admits(2, "leaked"));
        assertEquals(metric(1, "trust_digest"), metric(2, "trust_digest"));
    }

    private void useOldCopy() throws IOException {
        members.get(2).stop();
        shell("mkdir other; cp -a old other/kvd-cluster; (cd other; kvd init renew);"
                + " cp -r other/kvd-cluster/members/* etc").succeed();
        start(2);
        awaitStatus("m1/ca.crl); m2 lost 1 at the client port");
        assertFalse(admits(1, "leaked"));
        assertFalse(admits(2, "leaked"));
        assertEquals(1, metric(2, "lost_revocations"));
        members.get(2).awaitLine("revocations have disappeared");
        assertTrue(shell(KVSH + "events").succeed().contains("m2 lost revocations"));

        shell(INSTALL).succeed();
        awaitNoWarning();
        assertFalse(admits(2, "leaked"));
    }

    /// Only a new CA shuts out what the old copy has issued. The rotation loses no revocation.
    private void replaceAuthority() throws IOException {
        assertTrue(admits(1, "other/kvd-cluster/users/app"));
        shell("kvd init authority trust; cp -r kvd-cluster/members/m1 etc").succeed();
        awaitStatus("Members trust different CAs at the peer port");
        shell(INSTALL).succeed();
        awaitNoWarning();
        for (String step : List.of("issue", "drop")) {
            shell("kvd init authority " + step + "; " + INSTALL).succeed();
            awaitNoWarning();
        }
        Await.until("the old CA is dropped", () -> !admits(1, "other/kvd-cluster/users/app"));
        awaitNoWarning();
    }

    private void acceptEmptyLists() throws IOException {
        shell("cp old/members/m1/ca.crl etc/m1; cp old/members/m2/ca.crl etc/m2").succeed();
        awaitStatus("m1/ca.crl); m2 lost 1 at the client port");
        assertTrue(shell(KVSH + "auth accept-lost-revocations").succeed()
                .contains("m2: accepted the loss of 1 at the client port"));
        awaitNoWarning();
        assertEquals(0, metric(2, "lost_revocations"));
        assertTrue(shell(KVSH + "audit").succeed().contains("accept-lost-revocations"));

        members.get(2).stop();
        assertEquals(1, shell(KVSH + "auth accept-lost-revocations").run().exitCode());
    }

    private void awaitStatus(String part) throws IOException {
        Await.until("status says " + part, () -> {
            var status = shell(KVSH + "status").run();
            return status.exitCode() == 0 && status.out().contains(part);
        });
    }

    private void awaitNoWarning() throws IOException {
        Await.until("status has no warning about trust", () -> {
            String status = shell(KVSH + "status").run().out();
            return status.contains("Healthy")
                    && !status.matches("(?s).*([Rr]evocation|different CAs|TLS file).*");
        });
    }

    private boolean admits(int member, String user) throws IOException {
        return curl(member, user, "version").run().exitCode() == 0;
    }

    private double metric(int member, String name) throws IOException {
        String series = "kvd_tls_" + name + "{port=\"client\"} ";
        String sample = curl(member, "kvd-cluster/admin", "metrics").succeed().lines()
                .filter(line -> line.startsWith(series)).findFirst().orElseThrow();
        return Double.parseDouble(sample.substring(series.length()));
    }

    private ExternalCommand curl(int member, String user, String path) {
        return shell("curl --noproxy '*' -sf -m 30 --cacert kvd-cluster/admin/ca.pem --cert " + user
                + "/user.pem --key " + user + "/user.key https://127.0.0." + member + ":2379/"
                + path);
    }

    private void start(int... numbers) throws IOException {
        for (int number : numbers) {
            members.put(
                    number, shell("exec kvd --config-file etc/m" + number + "/kvd.yml").start());
        }
        for (int number : numbers) {
            members.get(number).awaitReady();
        }
    }

    private ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }
}
