package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster must resume from the data directories of a released version: the replica serves and
/// stays a learner, and the member that was killed during its join becomes a voter.
@Tag("long")
@Timeout(180)
class ReleasedClusterIT {

    @TempDir
    private Path folder;

    static List<String> clusters() {
        return Released.names("cluster", ".json").stream().map(name -> "cluster/" + name).toList();
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void replicaServesAndJoinIsFinished(String cluster) throws Exception {
        try (ProcessMember voter = member(cluster, "voter");
                ProcessMember replica = member(cluster, "replica");
                ProcessMember joining = member(cluster, "joining")) {
            Path intent = joining.directory().resolve("member/join.intent");
            assertTrue(Files.exists(intent));
            voter.start();
            replica.start("--replica", "--join", voter.clientUrl());
            ServedState.assertMatchesRecording(cluster, replica);
            assertEquals("replica", report(replica, "join").get("state").getAsString());
            assertTrue(report(voter, "learners").has(Long.toHexString(replica.id())));

            joining.start("--join", voter.clientUrl());
            Await.until("the join has ended",
                    () -> !joining.status().getIsLearner() && !Files.exists(intent));
            long revision = joining.rpc().put("key", "value");
            assertEquals(voter.hashKv(revision), joining.hashKv(revision));
            assertEquals(voter.hashKv(revision), replica.hashKv(revision));
            assertTrue(replica.status().getIsLearner());

            // A member that had joined anew would have another id.
            JsonObject ids = Released.json(cluster).getAsJsonObject("members");
            assertEquals(ids.get("replica").getAsString(), Long.toHexString(replica.id()));
            assertEquals(ids.get("joining").getAsString(), Long.toHexString(joining.id()));
        }
    }

    private ProcessMember member(String cluster, String name) throws IOException {
        return Released.clusterMember(cluster + "/" + name, folder).with("--max-learners=2");
    }

    private static JsonObject report(ProcessMember member, String call) throws Exception {
        return HttpRequests.json(HttpRequests.get(member.clientUrl().resolve("/kvd/" + call)));
    }
}
