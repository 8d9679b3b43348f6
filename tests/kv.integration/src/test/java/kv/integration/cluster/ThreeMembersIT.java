package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.integration.wire.Changes;
import kv.integration.wire.History;
import kv.integration.wire.RecordingClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Suspends and kills the leader of three members from the image under load. All responses must be
/// linearizable, and the members must have the same data at the end.
@Tag("slow")
@Timeout(300)
class ThreeMembersIT {

    private static final int CLIENTS = 6;
    private static final int ANSWERS = 150;

    private final History history = new History();
    private final AtomicInteger answers = new AtomicInteger();
    @AutoClose
    private ProcessCluster cluster;
    private volatile boolean over;

    @BeforeEach
    void found(@TempDir Path directory) throws IOException {
        cluster = ProcessCluster.ofThree(directory, "--metrics=extensive").start();
    }

    @Test
    void leaderFailuresLoseNoData() throws IOException, InterruptedException {
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("ThreeMembersIT: seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        Await.until("etcdctl shows three members that have started",
                () -> started().size() == 3);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CLIENTS; i++) {
                RecordingClient client = new RecordingClient(
                        history, random.split(), answers::incrementAndGet);
                int first = i;
                clients.execute(() -> askUntilOver(client, first));
            }
            loseLeaders();
        }
        System.out.println("ThreeMembersIT: " + history.size() + " answers");
        assertEquals(List.of(), history.violations(Changes.of(cluster.member(1).clientUrl())),
                "seed " + seed);
        long revision = cluster.requireEqualData("at the end");
        assertTrue(revision > ANSWERS, "too few writes");
        hasTheMetricsOfEtcdsDashboard(cluster.member(1));
        refusesToComeBackWithoutItsData(cluster.member(3));
    }

    /// Fails if a metric or label is missing that etcd's published dashboard and alerts refer to.
    private static void hasTheMetricsOfEtcdsDashboard(ProcessMember member) throws IOException {
        List<String> needed = Files.readAllLines(Path.of(
                System.getProperty("kvd.root"), "tests/golden/ops/dashboard-metrics.tsv"));
        List<String> metrics = member.metrics().lines().toList();
        for (String row : needed.subList(1, needed.size())) {
            String[] columns = row.split("\t", -1);
            StringBuilder series = new StringBuilder(columns[0]);
            for (String label : columns[1].isEmpty() ? new String[0] : columns[1].split(",")) {
                String[] parts = label.split("=");
                series.append("(?=.*\\b").append(parts[0]).append("=\"")
                        .append(parts.length > 1 ? parts[1] : "").append(')');
            }
            assertTrue(metrics.stream().anyMatch(line -> line.matches(series + "[{ ].*")), row);
        }
    }

    private void refusesToComeBackWithoutItsData(ProcessMember member) throws IOException {
        member.kill();
        member.deleteData();
        for (String state : List.of("new", "existing")) {
            member.launch("--initial-cluster-state", state);
            assertEquals(1, member.process().awaitExit());
            assertTrue(member.log().contains("has already been bootstrapped"), member.log());
        }
    }

    private void loseLeaders() throws IOException {
        try {
            awaitAnswers();
            ProcessMember stopped = cluster.leader();
            stopped.process().signal("STOP");
            awaitAnotherLeader(stopped);
            awaitAnswers();
            stopped.process().signal("CONT");
            ProcessMember killed = cluster.leader();
            killed.kill();
            awaitAnotherLeader(killed);
            awaitAnswers();
            killed.launch().awaitLeader();
            awaitAnswers();
        } finally {
            over = true;
        }
    }

    private List<String> started() throws IOException {
        return cluster.member(1).etcdctl().run("member", "list").output().lines()
                .filter(line -> line.contains(", started, ")).toList();
    }

    private void askUntilOver(RecordingClient client, int first) {
        for (int at = first; !over;) {
            try {
                client.step(cluster.member(1 + at % 3).rpc());
            } catch (StatusRuntimeException refused) {
                at++;
            }
        }
    }

    private void awaitAnswers() throws IOException {
        int least = answers.get() + ANSWERS;
        Await.until("clients have received more responses", () -> answers.get() >= least);
    }

    /// Waits until all running members follow a leader other than `gone`.
    private void awaitAnotherLeader(ProcessMember gone) throws IOException {
        Await.until("another member leads", () -> cluster.members().stream()
                .filter(member -> member != gone).anyMatch(ProcessMember::isLeader));
    }
}
