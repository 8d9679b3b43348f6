package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.integration.program.Await;
import kv.integration.program.ClusterMember;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the set-up with TLS and users of docs/security.md.
class SecurityPageIT {

    private static final String SET_UP = "A member with TLS and users";

    @Test
    void everyCommandDoesWhatThePageSays(@TempDir Path temp) throws IOException {
        try (ClusterMember ports = ClusterMember.kvd("unused", temp);
                PageCommands page = new PageCommands("docs/security.md", temp)) {
            String client = ports.client().getAuthority();
            String flags = "--endpoints https://" + client
                    + " --command-timeout 60s --cacert ca.pem --cert %1$s.pem --key %1$s.key";
            page.set("ROOT", flags.formatted("root")).set("APP", flags.formatted("app"))
                    .replace("10.0.0.1:2379", client)
                    .replace("10.0.0.1:2380", ports.peer().getAuthority())
                    .replace("10.0.0.1", ports.client().getHost());
            run(page, 3);
            Path log = temp.resolve("server.log");
            Process server = page.start(SET_UP, log);
            Await.until("the member is ready", () -> !server.isAlive()
                    || Files.readString(log).contains("ready to serve client requests"));
            assertTrue(server.isAlive(), Files.readString(log));
            run(page, 7);
            page.run(SET_UP, 1);
            page.requireAllRun();
        }
    }

    private static void run(PageCommands page, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            page.run(SET_UP);
        }
    }
}
