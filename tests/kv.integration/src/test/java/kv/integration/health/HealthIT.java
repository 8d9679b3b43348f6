package kv.integration.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.program.PeerCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Where a valid client keeps failing, no tool says `Healthy` and an alert fires; after the
/// manual's remedy, both clear. `-Dkvd.health.states=PATTERN` selects rows of the table.
@Tag("long")
@Tag("health")
@Tag("alone")
@Timeout(600)
class HealthIT {

    @TempDir
    private Path folder;

    private interface Cause {
        BadStates.Remedy inject(WatchedCluster watched) throws IOException;
    }

    /// @param alert the alert that must fire
    /// @param verdict a part of the console's verdict; empty if no member runs
    private record Row(
            String state, Cause cause, boolean clientFails, String alert, String verdict) {

        @Override
        public String toString() {
            return state;
        }
    }

    static Stream<Row> table() {
        Pattern chosen = Pattern.compile(System.getProperty("kvd.health.states", ""));
        return Stream.of(
                new Row("a member hangs", BadStates::hangingMember, true,
                        "KvdMemberDown", "Not reachable: m1"),
                new Row("a member is cut off", BadStates::isolatedMember, true,
                        "KvdNoLeader", "reads fail at m1"),
                new Row("the quorum is lost", BadStates::lostQuorum, true,
                        "KvdMajorityDown", "no leader"),
                new Row("the quorum is lost for good", BadStates::quorumLostForGood, true,
                        "KvdCallsFail", "no leader"),
                new Row("the founder has an empty disk", BadStates::founderWithEmptyDisk, true,
                        "KvdMemberDown", "Not reachable: m1"),
                new Row("NOSPACE outlasts a compaction", BadStates::alarmAfterCompaction, true,
                        "KvdAlarm", "NOSPACE"),
                new Row("the memory is full", BadStates::fullMemory, true,
                        "KvdCallsFail", "Writes fail"),
                new Row("CORRUPT is raised", BadStates::corruptAlarm, true,
                        "KvdAlarm", "CORRUPT"),
                new Row("restored members differ", BadStates::differentData, true,
                        "KvdMemberKeysDiffer", "members have different data: m1"),
                new Row("compacted members differ", BadStates::differentDataAfterCompaction, true,
                        "KvdDataContradicted", "data of m1"),
                new Row("the disk hangs", BadStates::hangingDisk, true,
                        "KvdWritesStall", "deadline exceeded"),
                new Row("the disk is full", BadStates::fullDisk, true,
                        "KvdMajorityDown", ""),
                new Row("the engine is damaged", BadStates::damagedEngine, true,
                        "KvdMajorityDown", ""),
                new Row("the log is lost", BadStates::lostLog, true,
                        "KvdMajorityDown", ""),
                new Row("a certificate has expired", BadStates::expiredCertificate, true,
                        "KvdCertificateExpired", "expired"),
                new Row("the client port is full", BadStates::fullPort, true,
                        "KvdPortFull", "is full"))
                .filter(row -> chosen.matcher(row.state()).find());
    }

    @ParameterizedTest
    @MethodSource("table")
    void aBadStateIsReportedUntilItsRemedy(Row row) throws IOException {
        try (var watched = new WatchedCluster(folder)) {
            final BadStates.Remedy remedy = row.cause().inject(watched);
            watched.await("the client notices: " + row.clientFails(), row.clientFails()
                    ? watched.client()::keepsFailing : watched.client()::succeeds);
            awaitAlert(watched, row.alert(), true);
            System.out.println(row + ": " + watched.prometheus().firing(".*"));
            for (String said : List.of(watched.status(), watched.overview())) {
                assertFalse(said.contains("Healthy"), said);
            }
            watched.await("the console says why", () -> watched.overview().contains(row.verdict()));

            remedy.apply();
            watched.awaitHealth();
            awaitAlert(watched, row.alert(), false);
        }
    }

    private static void awaitAlert(WatchedCluster watched, String alert, boolean fires)
            throws IOException {
        watched.await(alert + (fires ? " fires" : " ends"),
                () -> watched.prometheus().firing(".*").contains(alert) == fires);
    }

    @Test
    void aVanishedJobIsReported() throws IOException {
        try (var watched = new WatchedCluster(folder)) {
            watched.add(1).start();
            watched.prometheus().scrape(List.of());
            awaitAlert(watched, "KvdJobVanished", true);
            watched.updateTargets();
            watched.awaitHealth();
        }
    }

    @Test
    void comingTroubleIsNamedBelowAHealthyVerdict() throws IOException {
        try (var watched = new WatchedCluster(folder)) {
            new PeerCertificates(watched.add(1).cluster());
            watched.useTls(watched.file("certificates/m1"));
            LinkedImage.BUILT.kvd().succeed("snapshot", "restore", BadStates.snapshot(watched, "a"),
                    "--data-dir", watched.first().directory());
            watched.start();
            String stored = "has stored the peer URL http://localhost:2380";
            String status = watched.kvsh().succeed("status");
            assertTrue(status.matches("(?s).*Healthy.*Your own certificate expires.*"), status);
            for (String said : List.of(
                    status, watched.kvsh().succeed("advice"), watched.overview())) {
                assertTrue(said.contains(stored) && said.contains("of m1 expires in"), said);
            }
            assertTrue(watched.first().log().contains(stored));

            String command = status.replaceFirst("(?s).*kvsh (member update [^\n]*).*", "$1");
            watched.kvsh().succeed(List.of(command.split(" ")));
            assertFalse(watched.kvsh().succeed("status").contains("peer URL"));
        }
    }

    @Test
    void loadMistakesJoinsAndRestartsPageNobody() throws IOException {
        try (var watched = new WatchedCluster(folder)) {
            watched.add(1).start();
            final long startNs = System.nanoTime();
            List<RepeatedCommand> mistakes = List.of(watched.repeat("put", "a", "b", "--lease=7"),
                    watched.repeat("get", "a", "--rev=1000000000"));
            try (RunningProcess _ = watched.first().etcdctl().start("check", "perf")) {
                watched.join();
                watched.join();
                for (ProcessMember member : watched.cluster().members()) {
                    member.stop();
                    member.start();
                }
            }
            watched.awaitHealth();
            assertTrue(mistakes.stream().allMatch(RepeatedCommand::keepsFailing));
            watched.kvsh().succeed("limit", "set", "address", "127.0.0.1", "--requests=0");
            Await.pause(5 * ScaledPrometheus.MINUTE_MS);
            assertTrue(watched.client().keepsFailing());
            assertEquals(List.of(), watched.prometheus().query(
                    "ALERTS{alertstate='firing', severity='critical'}["
                            + Duration.ofNanos(System.nanoTime() - startNs).toMillis() + "ms]",
                    "alertname"));
        }
    }
}
