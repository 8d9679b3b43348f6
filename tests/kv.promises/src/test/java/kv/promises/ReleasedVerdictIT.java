package kv.promises;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members must keep the events and the integrity verdicts (trusted or contradicted) that a
/// released version has stored. The third voter stays down, so no majority can reach these verdicts
/// again.
@Tag("long")
@Timeout(180)
class ReleasedVerdictIT {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"verdict/420b4f05/", "verdict/a5dbaf4e/"})
    void verdictsAndEventsAreKept(String cluster) throws Exception {
        try (ProcessMember trusted = member(cluster + "trusted");
                ProcessMember contradicted = member(cluster + "contradicted")) {
            trusted.launch();
            contradicted.start();
            trusted.awaitReady();

            assertTrue(report(trusted, "integrity").get("trusted").getAsBoolean());
            assertFalse(report(trusted, "integrity").get("contradicted").getAsBoolean());
            assertTrue(report(contradicted, "integrity").get("contradicted").getAsBoolean());
            assertHasEvents(trusted, cluster + "trusted");
            assertHasEvents(contradicted, cluster + "contradicted");
        }
    }

    private static void assertHasEvents(ProcessMember member, String name) throws Exception {
        List<JsonElement> events = report(member, "events").getAsJsonArray("events").asList();
        List<JsonElement> recorded = Released.json(name).getAsJsonArray("events").asList();
        assertTrue(!recorded.isEmpty() && events.containsAll(recorded), name + " has " + events);
    }

    private ProcessMember member(String name) throws IOException {
        return Released.clusterMember(name, folder);
    }

    private static JsonObject report(ProcessMember member, String call) throws Exception {
        return HttpRequests.json(HttpRequests.get(member.clientUrl().resolve("/kvd/" + call)));
    }
}
