package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.harness.Await;
import kv.harness.Command;
import kv.harness.Program;

/// One run of the drill: a cluster takes [Step]s under load, with [Calls] between them, and the
/// [Agreement] of its members is checked after both. The seed decides all choices; timing, and so
/// who leads, may differ between two runs.
final class Drill {

    private static final int CALLS = 45;

    final DrilledCluster cluster;
    final Calls calls;

    private final SplittableRandom random;
    private final Ledger ledger;
    private final Agreement agreement;
    private final Programs programs;
    private Program etcd;
    private boolean moving;

    /// The server programs (versions of etcd and kvd) that a drill runs.
    ///
    /// @param first the program of the founding members: `etcd`, or the older version from which
    ///     they upgrade to `etcd`
    record Programs(Program first, Program etcd, Program kvd) {
    }

    /// A sequence of actions on a drill's cluster.
    @FunctionalInterface
    interface Script {
        void run(Drill drill) throws IOException;
    }

    private Drill(DrilledCluster cluster, Programs programs, long seed) {
        this.cluster = cluster;
        this.programs = programs;
        this.etcd = programs.first();
        this.random = new SplittableRandom(Objects.hash(seed, programs.etcd().version()));
        this.calls = new Calls(cluster, random.nextLong());
        this.ledger = new Ledger(cluster);
        this.agreement = new Agreement(cluster, ledger);
    }

    /// Runs a script in a temporary directory, which is kept after a failure. With every third seed
    /// the members keep long Raft logs, so that new members catch up without a snapshot.
    ///
    /// @param repeat the command that repeats the run
    /// @throws AssertionError with the steps, the members' logs and `repeat`
    static void run(Programs programs, long seed, String repeat, Script script) throws IOException {
        Path directory =
                Files.createTempDirectory("drill-" + programs.etcd().version() + "-" + seed + "-");
        try (DrilledCluster cluster = new DrilledCluster(directory, seed % 3 != 0)) {
            Drill drill = new Drill(cluster, programs, seed);
            try {
                script.run(drill);
            } catch (IOException | RuntimeException | AssertionError failure) {
                throw new AssertionError("%s%n%nSteps:%n%s%n%s%n%nCalls and logs: %s%nRepeat: %s"
                        .formatted(failure.getMessage(), cluster.journal, cluster.logs(),
                                directory, repeat), failure);
            } finally {
                drill.ledger.pause();
            }
        }
        Command.of("rm", "-r", directory).succeed();
    }

    /// Founds the cluster, with users and leases.
    void found(int members) throws IOException {
        cluster.found(Collections.nCopies(members, etcd), Optional.empty());
        awaitVersion();
        calls.prepare();
        sendCalls();
    }

    /// Begins the move from etcd to kvd: from now on, steps may use kvd.
    void beginMove() {
        moving = true;
    }

    /// Runs the steps in the given order, but postpones a step until it is possible.
    void take(List<Step> steps) throws IOException {
        List<Step> left = new ArrayList<>(steps);
        for (Optional<Step> next = next(left); next.isPresent(); next = next(left)) {
            left.remove(next.get());
            take(next.get().name(), next.get()::take);
        }
    }

    private Optional<Step> next(List<Step> left) {
        return left.stream().filter(step -> step.possible(this)).findFirst();
    }

    /// Runs one step under write load, and then sends random calls. Before the move to kvd, the
    /// members are compared only after the calls.
    void take(String name, Script step) throws IOException {
        cluster.journal.step(name);
        ledger.resume();
        step.run(this);
        cluster.awaitServing();
        ledger.pause();
        awaitVersion();
        if (moving) {
            agreement.require();
        }
        sendCalls();
    }

    /// Checks that the members agree, in the middle of a step.
    void check() throws IOException {
        cluster.awaitServing();
        ledger.pause();
        agreement.require();
        ledger.resume();
    }

    /// Pauses the write load, sends random calls, and checks that the members agree.
    void sendCalls() throws IOException {
        boolean loaded = ledger.pause();
        agreement.expectChanges();
        cluster.journal.step("  calls");
        calls.send(moving ? CALLS : CALLS / 3);
        if (EtcdFault.FAILED_WRITE_APPLIED_AT_RESTART.isIn(etcd)) {
            endWithCommittedWrite();
        }
        agreement.require();
        if (loaded) {
            ledger.resume();
        }
    }

    /// Makes etcd persist that it has applied all calls. A `Hash` request commits etcd's database.
    private void endWithCommittedWrite() throws IOException {
        for (Node node : cluster.voters()) {
            ledger.write(node);
        }
        for (Node node : cluster.voters()) {
            cluster.change(node, HashRequest.getDefaultInstance(), "^$");
        }
    }

    /// Stops a member with SIGTERM or SIGKILL, chosen at random.
    void stop(Node node) throws IOException {
        cluster.stop(node, chance(2));
    }

    /// Starts a member with a program. While authentication is on, kvd must refuse its first start
    /// beside an etcd that checks fewer permissions.
    void start(Node node, Program program) throws IOException {
        Program before = node.program;
        boolean joins = Files.notExists(node.process.directory());
        node.become(program);
        if (!program.isKvd() || before.isKvd() && !joins || !usersOnBesideOldEtcd()) {
            cluster.start(node);
            return;
        }
        assertTrue(cluster.refuses(node, EtcdFault.firstWithAllChecks(etcd)),
                node + " must refuse to run beside " + oldEtcds());
        startWithoutUsers(node, joins ? Optional.empty() : Optional.of(before));
    }

    /// Starts a kvd that has refused to start, with authentication turned off meanwhile. The etcd
    /// that had the data directory before must still run on it.
    private void startWithoutUsers(Node node, Optional<Program> before) throws IOException {
        if (before.isPresent()) {
            node.become(before.get());
            cluster.start(node);
        }
        cluster.awaitServing();
        switchUsers();
        if (before.isPresent()) {
            stop(node);
            node.become(kvd());
        }
        cluster.start(node);
        cluster.awaitServing();
        switchUsers();
    }

    private boolean usersOnBesideOldEtcd() {
        return cluster.client.usersOn() && !oldEtcds().isEmpty();
    }

    private List<Node> oldEtcds() {
        return cluster.members(node -> node.started && EtcdFault.checksFewerRights(node.program));
    }

    /// Replaces the cluster with one restored from a snapshot. The write load pauses, because
    /// writes after the snapshot would be lost.
    void restore(List<Program> members) throws IOException {
        ledger.pause();
        Node source = any();
        cluster.awaitServing();
        cluster.found(members, Optional.of(cluster.save(source)));
        ledger.resume();
    }

    void switchUsers() throws IOException {
        boolean on = !cluster.client.usersOn();
        Node at = any();
        if (on && at.isKvd() && !oldEtcds().isEmpty()) {
            requireRefusalOfUsers(at);
            at = pick(node -> !node.isKvd());
        }
        cluster.journal.step("  turn users " + (on ? "on" : "off") + " at " + at);
        cluster.change(at, on ? AuthEnableRequest.getDefaultInstance()
                : AuthDisableRequest.getDefaultInstance(), "user name is empty|not enabled");
        cluster.client.usersOn(on);
        for (Node node : cluster.voters()) {
            cluster.await(node + " has switched", () -> usersAreOn(node) == on);
        }
    }

    private void requireRefusalOfUsers(Node kvd) throws IOException {
        cluster.journal.step("  ask " + kvd + " to turn users on");
        cluster.change(kvd, AuthEnableRequest.getDefaultInstance(),
                EtcdFault.firstWithAllChecks(etcd));
        assertFalse(usersAreOn(kvd), kvd + " has turned users on beside " + oldEtcds());
    }

    private boolean usersAreOn(Node node) {
        return !Facts.login(cluster.client, node, Client.ROOT, "").equals("off");
    }

    /// Requires that a member acknowledges no write, for several election timeouts after it has
    /// begun to listen.
    void requireNoAcknowledgement(Node alone) throws IOException {
        cluster.journal.step("  write to " + alone + " alone");
        cluster.await(alone + " listens", alone::listens);
        long deadline = System.nanoTime() + Client.LIMIT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            assertFalse(ledger.write(alone), alone + " acknowledges a write without a majority");
            Await.pause(100);
        }
    }

    /// Waits until the cluster version is that of the drill's etcd, as it must be while a member
    /// can go back to etcd.
    private void awaitVersion() throws IOException {
        if (cluster.members(node -> node.holdsVersion).isEmpty()) {
            return;
        }
        for (Node node : cluster.voters()) {
            cluster.await(node + " reports the cluster version " + etcd.minor(),
                    () -> node.clusterVersion().equals(etcd.minor()));
        }
    }

    void upgradeEtcd() {
        etcd = programs.etcd();
    }

    Program etcd() {
        return etcd;
    }

    Program kvd() {
        return programs.kvd();
    }

    boolean moving() {
        return moving;
    }

    /// Returns true with a probability of 1 in `cases`.
    boolean chance(int cases) {
        return random.nextInt(cases) == 0;
    }

    /// A random running voter.
    Node any() {
        return pick(_ -> true);
    }

    /// A random running voter that meets a condition.
    Node pick(Predicate<Node> condition) {
        List<Node> choices = cluster.voters().stream().filter(condition).toList();
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> steps) {
        List<T> order = new ArrayList<>(steps);
        Collections.shuffle(order, random);
        return order;
    }
}
