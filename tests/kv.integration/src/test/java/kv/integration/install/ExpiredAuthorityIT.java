package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.transport.tls.file.CertificateAuthority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Lets the CAs of a running cluster expire, and follows "A certificate has expired" in
/// docs/recovery.md. No member restarts.
@Tag("long")
@Timeout(600)
class ExpiredAuthorityIT {

    /// Long enough to start the cluster on a busy machine.
    private static final Duration VALIDITY = Duration.ofSeconds(60L * Await.TIMEOUT_FACTOR);
    private static final String KVSH = "kvd-cluster/admin/run kvsh --dial-timeout 30s"
            + " --command-timeout 30s ";
    private static final String INSTALL = "cp -r kvd-cluster/members/* etc";

    private Path folder;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void aRotationRepairsTheRunningMembers(@TempDir Path temp)
            throws IOException, GeneralSecurityException {
        folder = temp;
        Instant expiry = Instant.now().plus(VALIDITY);
        writeAuthorities(expiry);
        shell("mkdir etc; kvd init m1=127.0.0.1 m2=127.0.0.2 --config-dir etc --data-dir data; "
                + INSTALL).succeed();
        try (RunningProcess first = shell("exec kvd --config-file etc/m1/kvd.yml").start();
                RunningProcess second = shell("exec kvd --config-file etc/m2/kvd.yml").start()) {
            first.awaitReady();
            second.awaitReady();
            shell(KVSH + "-c 'put key value; user add root:secret; auth enable'").succeed();
            Await.pause(Duration.between(Instant.now(), expiry).plusSeconds(1).toMillis());
            assertAdviceLeadsToTheRotation();

            shell("kvd init authority trust; " + INSTALL).succeed();
            shell("kvd init authority issue; " + INSTALL).succeed();
            Await.until("the cluster is healthy",
                    () -> shell(KVSH + "status").run().out().contains("Healthy"));
            assertEquals("key\nvalue\n", shell(KVSH + "get key").succeed());
            shell("kvd init check").succeed();
        }
    }

    private void assertAdviceLeadsToTheRotation() throws IOException {
        String advice = shell("kvd init check --wait-seconds 0").run().out();
        assertTrue(advice.contains("Do not restart any member."), advice);
        assertTrue(advice.contains("\"A certificate has expired\" in docs/recovery.md"), advice);
        String refusal = shell("kvd init renew 2>&1").run().out();
        assertTrue(refusal.contains("Replace it with: kvd init authority"), refusal);
    }

    private void writeAuthorities(Instant expiry) throws IOException, GeneralSecurityException {
        Path authorities = Files.createDirectories(folder.resolve("kvd-cluster/authorities"));
        for (String name : List.of("ca", "peer-ca")) {
            var authority = CertificateAuthority.create(new X500Principal("CN=" + name), expiry);
            Files.writeString(authorities.resolve(name + ".pem"),
                    CertificateAuthority.pem(authority.certificate()));
            Files.writeString(authorities.resolve(name + ".key"),
                    CertificateAuthority.pem(authority.key()));
        }
    }

    private ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }
}
