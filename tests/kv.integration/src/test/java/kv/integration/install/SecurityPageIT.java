package kv.integration.install;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ReservedPorts;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/security.md that set up TLS with a self-made certificate authority.
@Tag("slow")
class SecurityPageIT {

    private static final String SET_UP = "A member with TLS and users";
    private static final String ADD_ROOT = "kvsh $ROOT user add root";

    @Test
    void everyCommandDoesWhatThePageSays(@TempDir Path temp) throws IOException {
        ExternalProgram.require("openssl", "openssl");
        ExternalProgram.require("curl", "curl");
        try (ReservedPorts ports = new ReservedPorts();
                PageCommands page = new PageCommands("docs/security.md", temp)) {
            String client = ports.reserveUrl().getAuthority();
            URI console = ports.reserveUrl();
            String flags = "--endpoints https://" + client
                    + " --command-timeout 60s --cacert ca.pem --cert %1$s.pem --key %1$s.key";
            page.set("ROOT", flags.formatted("root")).set("APP", flags.formatted("app"))
                    .replace("10.0.0.1:2379", client)
                    .replace("10.0.0.1:2380", ports.reserveUrl().getAuthority())
                    .replace("10.0.0.1:2390", console.getAuthority())
                    .replace(ADD_ROOT, "printf 'secret\\nsecret\\n' | " + ADD_ROOT)
                    .replace("10.0.0.1", "127.0.0.1");
            run(page, 3);
            ExternalCommand.script("openssl verify -x509_strict -CAfile ca.pem m1.pem root.pem")
                    .inDirectory(temp).succeed();
            page.start(SET_UP).awaitReady();
            run(page, 7);
            page.run(SET_UP, 1);
            page.requireAllRun(SET_UP);
            ExternalCommand.of("curl", "--fail", "--cacert", temp.resolve("ca.pem"),
                    "--header", "Content-Type: application/json", "--data",
                    "{\"name\":\"root\",\"password\":\"secret\"}")
                    .succeed("https://" + console.getAuthority() + "/api/v1/login");
        }
    }

    private static void run(PageCommands page, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            page.run(SET_UP);
        }
    }
}
