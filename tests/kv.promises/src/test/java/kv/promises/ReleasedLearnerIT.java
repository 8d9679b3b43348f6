package kv.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The files that a learner of a released version wrote must keep their effect: its agreement with
/// etcd, and the count of its failed starts.
@Tag("long")
@Timeout(180)
class ReleasedLearnerIT {

    private static final String AGREEMENT = "learner/1be23404/etcd-agreement";
    private static final String STARTS = "learner/1be23404/learner.starts";

    @TempDir
    private Path folder;

    /// A replica reports its agreement only beside a running etcd. That etcd stays below the
    /// recorded revision, so no new comparison replaces the recorded one.
    @Test
    void agreementWithEtcdIsReported() throws Exception {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        try (ProcessMember etcd = ProcessMember.etcd(folder.resolve("etcd")).start();
                ProcessMember replica = ProcessMember.kvd(folder.resolve("replica"))) {
            // `--join` would need etcd 3.5 or later.
            etcd.etcdctl().succeed(
                    "member", "add", "replica", "--learner", "--peer-urls", replica.peerUrl());
            replica.with("--name=replica", "--initial-cluster-state=existing",
                    "--initial-cluster=default=" + etcd.peerUrl() + ",replica=" + replica.peerUrl(),
                    "--backup-url", backup.toUri()).start().stop();
            Files.copy(Released.file(AGREEMENT),
                    replica.directory().resolve("member/etcd-agreement"),
                    StandardCopyOption.REPLACE_EXISTING);
            replica.start();

            Await.until("the replica has found etcd",
                    () -> report(replica, "integrity").has("etcdAgreement")
                            && report(replica, "backup").has("follower"));
            JsonObject agreement = report(replica, "integrity").getAsJsonObject("etcdAgreement");
            assertEquals(List.of(1799051777859L, 138L, 1799051790872L),
                    Stream.of("followsSinceMs", "equalRevision", "equalMs")
                            .map(field -> agreement.get(field).getAsLong()).toList());

            Set<String> fields = Surface.fields("/kvd/integrity.etcdAgreement", agreement);
            fields.addAll(Surface.fields("/kvd/backup.follower",
                    report(replica, "backup").get("follower")));
            Released.assertOffered("calls/etcd-fields.txt", fields);
        }
    }

    private static JsonObject report(ProcessMember member, String call) {
        return assertDoesNotThrow(() ->
                HttpRequests.json(HttpRequests.get(member.clientUrl().resolve("/kvd/" + call))));
    }

    /// The refusal ends after 30 minutes, so the test replaces the time of the last start.
    @Test
    void learnerThatKeepsFailingStaysDown() throws IOException {
        try (ProcessMember replica = Released.clusterMember("cluster/8171441c/replica", folder)) {
            Files.writeString(replica.directory().resolve("member/learner.starts"),
                    Files.readString(Released.file(STARTS))
                            .replaceFirst("\\d+\n", System.currentTimeMillis() + "\n"));
            CommandResult start = replica.runUntilExit("--memory-limit=1GiB");
            assertEquals(1, start.exitCode(), start.output());
            assertTrue(start.output().contains("its last 5 starts have failed"), start.output());
        }
    }
}
