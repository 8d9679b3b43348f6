package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.Cluster;
import kv.harness.Image;
import kv.harness.Member;
import kv.harness.Running;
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
    private Running follower;

    private static String kvsh(Member at, Object... words) throws IOException {
        return Image.BUILT.kvsh().with("--endpoints", at.clientUrl()).run(words).out();
    }

    private static void tellsOnce(Member at, String... sentences) throws IOException {
        Await.until("the events have " + List.of(sentences), () -> {
            String told = kvsh(at, "events");
            return Stream.of(sentences).allMatch(
                    one -> told.lines().filter(line -> line.contains(one)).count() == 1);
        });
    }

    @Test
    void tellsOfAKilledLeaderAndOfStopsAlsoWithoutAQuorum(@TempDir Path folder) throws IOException {
        try (Cluster cluster = Cluster.ofThree(folder, "--strict-reconfig-check=false")) {
            cluster.start();
            Member killed = cluster.leader();
            List<Member> others = cluster.members().stream().filter(one -> one != killed).toList();
            Member last = others.getFirst();
            tellsOnce(last, killed.name() + " started");
            follower = Image.BUILT.kvsh().start("--endpoints", last.clientUrl(), "events",
                    "--follow");
            follower.awaitLine(killed.name() + " started");
            long before = last.status().getRaftTerm();
            killed.kill();
            Await.until("another member leads", () -> others.stream().anyMatch(Member::leads)
                    && last.status().getRaftTerm() > before);
            long term = last.status().getRaftTerm();
            tellsOnce(last, "(term " + term + "), because", "lost contact with " + killed.name());
            Await.until("the status has the time", () ->
                    kvsh(last, "status").contains(killed.name() + " has been down since 2"));

            kvsh(last, "member", "add", "new", "--learner", "--peer-urls", last.clientUrl());
            killed.start();
            others.getLast().stop();
            others.getLast().start();
            tellsOnce(last, "it had recorded no stop", "after an orderly stop", "was added");

            killed.kill();
            others.getLast().kill();
            Await.until("the survivor tells of the lost quorum", () ->
                    kvsh(last, "events", "--limit=3").contains(last.name() + " had no leader,"));

            killed.start();
            tellsOnce(last, killed.name() + " could not reach " + others.getLast().name());

            last.kill();
            follower.awaitLine("No member answers.");
            last.start();
            follower.await("both crashes and the third are printed once", () ->
                    follower.log().split("it had recorded no stop").length == 4);
            assertEquals(2, follower.log().split("was added").length, follower.log());
        }
    }
}
