package kv.integration.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.program.OutsideMaven;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the service of `docs/locks.md` from the Maven zip, with an empty local repository.
@Tag("long")
@Tag("java")
class LocksPageIT {

    private static final String SECTION = "A service";

    @Test
    void theServiceLeadsLocksAndFollowsItsSettings(@TempDir Path empty, @TempDir Path other)
            throws IOException {
        OutsideMaven.unpackZip(empty);
        try (var member = ProcessMember.kvd(other.resolve("data")).start();
                var page = new PageCommands("docs/locks.md", empty)) {
            OutsideMaven.installOnJava21(other).forEach(page::set);
            page.replace("http://127.0.0.1:2379", member.clientUrl()).replace("mvn ", "'"
                    + System.getProperty("kvd.maven") + "/bin/mvn' -B -Dmaven.repo.local=empty ");
            page.saveFiles();
            assertTrue(Files.readAllLines(empty.resolve("Service.java")).size() < 40);
            page.run(SECTION);
            RunningProcess service = page.start(SECTION);
            page.requireAllRun();
            service.awaitLine("a leads");
            service.awaitLine("painted red with token ");
            member.rpc().put("app/config/colour", "blue");
            service.awaitLine("painted blue with token ");
            assertEquals("ready", member.rpc().get("app/workers/a"));
            assertEquals("made by a", member.rpc().get("app/plan"));
        }
    }
}
