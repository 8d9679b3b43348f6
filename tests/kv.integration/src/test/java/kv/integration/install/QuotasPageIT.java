package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ProcessMember;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/quotas.md.
@Tag("long")
@Timeout(600)
class QuotasPageIT {

    private static final String SET = "Set a quota";
    private static final String FULL = "A prefix is full";
    private static final int MAX_KEYS = 20;

    @Test
    void everyCommandDoesWhatThePageSays(@TempDir Path folder) throws IOException {
        try (var page = new PageCommands("docs/quotas.md", folder);
                ProcessMember member = ProcessMember.kvd(folder.resolve("data"))) {
            member.start(List.of(page.take("Bound the history").replace("kvd ", "").split(" ")));
            page.replace("500000", MAX_KEYS).set("ETCDCTL_ENDPOINTS", member.clientUrl())
                    .set("ETCDCTL_COMMAND_TIMEOUT", "1m").set("ETCDCTL_DIAL_TIMEOUT", "1m");
            for (int i = 0; i < MAX_KEYS; i++) {
                member.rpc().put("/tenant-a/jobs/" + i, new byte[1_000]);
            }
            for (int i = 0; i < 3; i++) {
                page.run(SET);
            }
            page.repeat(SET);
            page.run("Limit the rate");
            page.run(FULL, 1);
            assertEquals(List.of(), member.metrics().lines()
                    .filter(line -> line.matches("kvd_server_failed_calls_total.* [1-9].*"))
                    .toList(), "a refused write must not fire KvdCallsFail");
            for (int i = 0; i < 3; i++) {
                page.run(FULL);
            }
            page.repeat(FULL);
            page.run("Remove a quota");
            page.run("Remove a quota");
            page.requireAllRun();
        }
    }
}
