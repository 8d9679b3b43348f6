package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kv.api.pb.etcdserverpb.Member;
import kv.harness.Await;
import kv.harness.Image;
import kv.harness.Outcome;
import kv.integration.program.OwnNetwork;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Changes the chart's cluster under writes, with TLS and users, by the commands of its pods and
/// hooks. It prints how long each step takes, and its longest time without an acknowledged write.
@Tag("long")
@Tag("helm")
class ChartResizeIT {

    private static final String PASSWORD = "secret";
    private static final int WRITES_PER_STEP = 20;

    private Node node;
    private ChartCluster cluster;
    private SteadyWriter writer;

    @BeforeAll
    static void requireHelm() {
        ChartIT.requireHelm();
    }

    @Test
    @ExtendWith(OwnNetwork.class)
    void growsHealsAndShrinks(@TempDir Path directory) throws Throwable {
        try (var machine = new Node(directory)) {
            node = machine;
            cluster = new ChartCluster(node, directory);
            Files.writeString(Files.createDirectory(directory.resolve("login")).resolve("password"),
                    PASSWORD + "\n");
            cluster.install("join.user=admin,join.passwordSecret=login");
            try (var client = new SteadyWriter(directory.resolve("client"))) {
                found(client);
                step("3 to 5", () -> resize("members=5", 5, 0));
                step("a lost volume", () -> loseVolume(1));
                step("5 to 3", this::shrinkToThree);
                step("3 to 5 again", () -> resize("members=5", 5, 0));
                step("2 replicas", () -> resize("replicas=2", 5, 2));
                step("1 replica", () -> resize("replicas=1", 5, 1));
                requireAllWrites();
                requireRefusedShrink();
                requireStoppedMemberGoesFirst();
            }
        }
    }

    @Test
    @Tag("released")
    @ExtendWith(OwnNetwork.class)
    void upgradesTheFirstChart(@TempDir Path directory) throws Throwable {
        upgrade(Release.FIRST_CHART, directory);
    }

    @Test
    @Tag("released")
    @ExtendWith(OwnNetwork.class)
    void upgradesThePreviousChart(@TempDir Path directory) throws Throwable {
        upgrade(Release.PREVIOUS_CHART, directory);
    }

    /// The members first run the image in `-Dkvd.released=PATH`, also with the new chart.
    private void upgrade(Path chart, Path directory) throws Throwable {
        try (var machine = new Node(directory)) {
            node = machine;
            node.useImage(Image.released());
            cluster = new ChartCluster(node, directory);
            cluster.installReleased(chart);
            try (var client = new SteadyWriter(directory.resolve("client"))) {
                found(client);
                step("the new chart", () -> {
                    cluster.upgrade("join.certSecret=admin");
                    restartInTurn();
                });
                node.useImage(Image.BUILT);
                step("the new image", this::restartInTurn);
                step("a lost volume", () -> loseVolume(0));
                requireAllWrites();
            }
        }
    }

    private void found(SteadyWriter client) throws IOException {
        writer = client;
        startMissing();
        cluster.finish();
        node.exec(cluster.pod(0), "kvsh --command-timeout=1m user add admin:" + PASSWORD)
                .succeeded();
        ChartCluster.enableUsers(writer.client(cluster.pod(0)));
        writer.start();
    }

    private void step(String name, Executable step) throws Throwable {
        long from = System.nanoTime();
        step.execute();
        long tookMs = Duration.ofNanos(System.nanoTime() - from).toMillis();
        int enough = writer.acknowledged().size() + WRITES_PER_STEP;
        Await.until("writes are acknowledged", () -> writer.acknowledged().size() >= enough);
        System.out.printf("%s: %d ms, longest gap %d ms%n", name, tookMs,
                writer.longestGap(from).toMillis());
    }

    private void resize(String values, int voters, int replicas) throws IOException {
        cluster.upgrade(values);
        deleteSurplus();
        startMissing();
        requireMembers(voters, replicas);
    }

    /// A removed pod restarts between the hook and its deletion, and must keep its data.
    private void shrinkToThree() throws IOException {
        cluster.prepare("members=3").succeeded();
        for (int ordinal : List.of(3, 4)) {
            writer.remove(cluster.pod(ordinal));
            assertEquals(0, cluster.pod(ordinal).process().awaitEnd());
        }
        cluster.start(4);
        assertEquals(0, cluster.pod(4).process().awaitEnd());
        String log = cluster.pod(4).process().log();
        assertTrue(log.contains("kvd-4 does not join"), log);
        assertFalse(log.contains("deleting its data"), log);
        cluster.apply();
        deleteSurplus();
        requireMembers(3, 0);
    }

    /// A removed member ends by itself, so the pods that go must have ended.
    private void deleteSurplus() {
        for (String name : cluster.surplus()) {
            writer.remove(cluster.pod(name));
            assertEquals(0, cluster.pod(name).process().awaitEnd());
            cluster.delete(name);
        }
    }

    private void startMissing() throws IOException {
        List<String> missing =
                cluster.wanted().stream().filter(name -> cluster.pod(name) == null).toList();
        for (String name : missing) {
            cluster.start(name);
        }
        for (String name : missing) {
            writer.add(cluster.awaitReady(name));
        }
    }

    private void loseVolume(int ordinal) throws IOException {
        writer.remove(cluster.pod(ordinal));
        cluster.delete("kvd-" + ordinal);
        cluster.loseVolume(ordinal);
        startMissing();
        requireMembers(cluster.wanted().size(), 0);
    }

    private void restartInTurn() throws IOException {
        for (String name : cluster.wanted().reversed()) {
            writer.remove(cluster.pod(name));
            cluster.delete(name);
            startMissing();
        }
    }

    private void requireMembers(int voters, int replicas) {
        List<Boolean> learners = ChartCluster.members(writer.client(cluster.pod(0))).stream()
                .map(Member::getIsLearner).toList();
        assertEquals(voters + replicas, learners.size());
        assertEquals(replicas, learners.stream().filter(learner -> learner).count());
    }

    private void requireAllWrites() {
        writer.stop();
        for (String name : cluster.wanted()) {
            Set<String> lost = new HashSet<>(writer.acknowledged());
            lost.removeAll(writer.keys(cluster.pod(name)));
            assertEquals(Set.of(), lost, name);
        }
        System.out.printf("%d of %d writes acknowledged, none lost%n",
                writer.acknowledged().size(), writer.sent());
    }

    /// Neither the stop of a pod nor a hook that fails removes a member.
    private void requireRefusedShrink() throws IOException {
        cluster.delete("kvd-2");
        Outcome hook = cluster.prepare("members=3");
        assertNotEquals(0, hook.exitCode());
        assertTrue(hook.output().contains("is to stay and is not ready"), hook.output());
        requireMembers(5, 1);
    }

    private void requireStoppedMemberGoesFirst() throws IOException {
        cluster.start(2);
        cluster.awaitReady(2);
        long stopped = ChartCluster.members(writer.client(cluster.pod(0))).stream()
                .filter(member -> member.getName().equals("kvd-3")).findAny().orElseThrow().getID();
        cluster.delete("kvd-3");
        String removals = cluster.prepare("members=3").succeeded();
        assertTrue(removals.lines().findFirst().orElseThrow().contains(Long.toHexString(stopped)),
                removals);
        requireMembers(3, 1);
    }
}
