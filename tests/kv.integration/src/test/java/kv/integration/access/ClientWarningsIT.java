package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `kvsh status` warns of forgotten steps in a cluster from `kvd init`, until they are done.
@Tag("long")
@Timeout(300)
class ClientWarningsIT {

    private Path folder;

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void warningsBeginAndEnd(@TempDir Path temp) throws IOException {
        folder = temp;
        shell("""
                kvd init m1=127.0.0.1 --config-dir etc --data-dir data
                kvd init user shop --days 3
                cp -r kvd-cluster/members etc""").succeed();
        try (RunningProcess member = shell("exec kvd --config-file etc/m1/kvd.yml").start()) {
            member.awaitReady();
            assertTrue(kvsh("admin", "status").contains("Authentication is off"));
            kvsh("admin", "-c 'user add root:secret; user add shop --no-password; auth enable'");

            assertFalse(kvsh("users/shop", "status").contains("need renewal"), "only for root");
            String status = kvsh("admin", "status");
            assertTrue(status.contains("\"shop\" at 127.0.0.1 expires in 3 days"), status);

            shell("kvd init renew --days 365").succeed();
            kvsh("users/shop", "member list");
            status = kvsh("admin", "status");
            assertFalse(status.contains("warning:"), status);
        }
    }

    private String kvsh(String user, String command) throws IOException {
        return shell("kvd-cluster/" + user + "/run kvsh --dial-timeout 1m --command-timeout 1m "
                + command).succeed();
    }

    private ExternalCommand shell(String script) {
        return ExternalCommand.script(script).inDirectory(folder)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }
}
