package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that `kvsh events` reports what was done to a cluster.
@Tag("slow")
@Timeout(300)
class EventsIT {

    @AutoClose
    private RunningProcess eventsFollowProcess;

    private static String kvsh(ProcessMember at, Object... words) throws IOException {
        return LinkedImage.BUILT.kvsh().with("--endpoints", at.clientUrl()).run(words).out();
    }

    private static void awaitEventsOnce(ProcessMember at, String... sentences) throws IOException {
        Await.until("the events have " + List.of(sentences), () -> {
            String told = kvsh(at, "events");
            return Stream.of(sentences).allMatch(
                    one -> told.lines().filter(line -> line.contains(one)).count() == 1);
        });
    }

    @Test
    void tellsOfAKilledLeaderAndOfStopsAlsoWithoutAQuorum(@TempDir Path folder) throws IOException {
        try (ProcessCluster cluster =
                ProcessCluster.ofThree(folder, "--strict-reconfig-check=false")) {
            cluster.start();
            ProcessMember killed = cluster.leader();
            List<ProcessMember> others =
                    cluster.members().stream().filter(one -> one != killed).toList();
            ProcessMember last = others.getFirst();
            awaitEventsOnce(last, killed.name() + " started");
            eventsFollowProcess = LinkedImage.BUILT.kvsh()
                    .start("--endpoints", last.clientUrl(), "events", "--follow");
            eventsFollowProcess.awaitLine(killed.name() + " started");
            long before = last.status().getRaftTerm();
            killed.kill();
            Await.until("another member leads",
                    () -> others.stream().anyMatch(ProcessMember::isLeader)
                            && last.status().getRaftTerm() > before);
            long term = last.status().getRaftTerm();
            awaitEventsOnce(last, "(term " + term + "), because",
                    "lost contact with " + killed.name());
            Await.until("the status has the time", () ->
                    kvsh(last, "status").contains(killed.name() + " has been down since 2"));

            kvsh(last, "member", "add", "new", "--learner", "--peer-urls", last.clientUrl());
            killed.start();
            others.getLast().stop();
            others.getLast().start();
            awaitEventsOnce(last, "it had recorded no stop", "after an orderly stop", "was added");

            killed.kill();
            others.getLast().kill();
            Await.until("the survivor tells of the lost quorum", () ->
                    kvsh(last, "events", "--limit=3").contains(last.name() + " had no leader,"));

            killed.start();
            awaitEventsOnce(last, killed.name() + " could not reach " + others.getLast().name());

            last.kill();
            eventsFollowProcess.awaitLine("No member answers.");
            last.start();
            eventsFollowProcess.await("both crashes and the third are printed once", () ->
                    eventsFollowProcess.log().split("it had recorded no stop").length == 4);
            assertEquals(2, eventsFollowProcess.log().split("was added").length,
                    eventsFollowProcess.log());
        }
    }
}
