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
import kv.harness.ExternalCommand;
import kv.harness.ServerProgram;

/// One run of the drill: a cluster takes [DrillStep]s under load, with [DrillCalls] between them,
/// and an [AgreementCheck] compares its members after both. The seed decides all choices; timing,
/// and so who leads, may differ between two runs.
final class ClusterDrill {

    private static final int CALLS_PER_STEP = 45;

    final DrilledCluster cluster;
    final DrillCalls calls;

    private final SplittableRandom random;
    private final LedgerWriter ledger;
    private final AgreementCheck agreement;
    private final Programs programs;
    private ServerProgram etcd;
    private boolean moveStarted;

    /// The server programs (versions of etcd and kvd) that a drill runs.
    ///
    /// @param first the program of the founding members: `etcd`, or the older version from which
    ///     they upgrade to `etcd`
    record Programs(ServerProgram first, ServerProgram etcd, ServerProgram kvd) {
    }

    /// A sequence of actions on a drill's cluster.
    @FunctionalInterface
    interface Script {
        void run(ClusterDrill drill) throws IOException;
    }

    private ClusterDrill(DrilledCluster cluster, Programs programs, long seed) {
        this.cluster = cluster;
        this.programs = programs;
        this.etcd = programs.first();
        this.random = new SplittableRandom(Objects.hash(seed, programs.etcd().version()));
        this.calls = new DrillCalls(cluster, random.nextLong());
        this.ledger = new LedgerWriter(cluster);
        this.agreement = new AgreementCheck(cluster, ledger);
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
            ClusterDrill drill = new ClusterDrill(cluster, programs, seed);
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
        ExternalCommand.of("rm", "-r", directory).succeed();
    }

    /// Founds the cluster, with users and leases.
    void bootstrap(int members) throws IOException {
        cluster.bootstrap(Collections.nCopies(members, etcd), Optional.empty());
        awaitClusterVersion();
        calls.prepare();
        sendCalls();
    }

    /// Begins the move from etcd to kvd: from now on, steps may use kvd.
    void beginMove() {
        moveStarted = true;
    }

    /// Runs the steps in the given order, but postpones a step until it is possible.
    void take(List<DrillStep> steps) throws IOException {
        List<DrillStep> left = new ArrayList<>(steps);
        for (Optional<DrillStep> next = next(left); next.isPresent(); next = next(left)) {
            left.remove(next.get());
            take(next.get().name(), next.get()::take);
        }
    }

    private Optional<DrillStep> next(List<DrillStep> left) {
        return left.stream().filter(step -> step.isPossible(this)).findFirst();
    }

    /// Runs one step under write load, and then sends random calls. Before the move to kvd, the
    /// members are compared only after the calls.
    void take(String name, Script step) throws IOException {
        cluster.journal.logStep(name);
        ledger.resume();
        step.run(this);
        cluster.awaitServing();
        ledger.pause();
        awaitClusterVersion();
        if (moveStarted) {
            agreement.requireAgreement();
        }
        sendCalls();
    }

    /// Checks that the members agree, in the middle of a step.
    void checkAgreement() throws IOException {
        cluster.awaitServing();
        ledger.pause();
        agreement.requireAgreement();
        ledger.resume();
    }

    /// Pauses the write load, sends random calls, and checks that the members agree.
    void sendCalls() throws IOException {
        boolean loaded = ledger.pause();
        agreement.expectChanges();
        cluster.journal.logStep("  calls");
        calls.send(moveStarted ? CALLS_PER_STEP : CALLS_PER_STEP / 3);
        if (EtcdFault.FAILED_WRITE_APPLIED_AT_RESTART.affects(etcd)) {
            endWithCommittedWrite();
        }
        agreement.requireAgreement();
        if (loaded) {
            ledger.resume();
        }
    }

    /// Makes etcd persist that it has applied all calls. A `Hash` request commits etcd's database.
    private void endWithCommittedWrite() throws IOException {
        for (DrilledMember node : cluster.voters()) {
            ledger.write(node);
        }
        for (DrilledMember node : cluster.voters()) {
            cluster.sendUntilAnswered(node, HashRequest.getDefaultInstance(), "^$");
        }
    }

    /// Stops a member with SIGTERM or SIGKILL, chosen at random.
    void stop(DrilledMember node) throws IOException {
        cluster.stop(node, oneIn(2));
    }

    /// Starts a member with a program. While authentication is on, kvd must refuse its first start
    /// beside an etcd that checks fewer permissions.
    void start(DrilledMember node, ServerProgram program) throws IOException {
        ServerProgram before = node.program;
        boolean joins = Files.notExists(node.process.directory());
        node.become(program);
        if (!program.isKvd() || before.isKvd() && !joins || !hasAuthBesideOldEtcd()) {
            cluster.start(node);
            return;
        }
        assertTrue(cluster.refusesToStart(node, EtcdFault.firstWithAllChecks(etcd)),
                node + " must refuse to run beside " + oldEtcds());
        startWithAuthDisabled(node, joins ? Optional.empty() : Optional.of(before));
    }

    /// Starts a kvd that has refused to start, with authentication turned off meanwhile. The etcd
    /// that had the data directory before must still run on it.
    private void startWithAuthDisabled(DrilledMember node, Optional<ServerProgram> before)
            throws IOException {
        if (before.isPresent()) {
            node.become(before.get());
            cluster.start(node);
        }
        cluster.awaitServing();
        toggleAuth();
        if (before.isPresent()) {
            stop(node);
            node.become(kvd());
        }
        cluster.start(node);
        cluster.awaitServing();
        toggleAuth();
    }

    private boolean hasAuthBesideOldEtcd() {
        return cluster.client.authEnabled() && !oldEtcds().isEmpty();
    }

    private List<DrilledMember> oldEtcds() {
        return cluster.members(node -> node.started && EtcdFault.checksFewerRights(node.program));
    }

    /// Replaces the cluster with one restored from a snapshot. The write load pauses, because
    /// writes after the snapshot would be lost.
    void restore(List<ServerProgram> members) throws IOException {
        ledger.pause();
        DrilledMember source = anyVoter();
        cluster.awaitServing();
        cluster.bootstrap(members, Optional.of(cluster.saveSnapshot(source)));
        ledger.resume();
    }

    void toggleAuth() throws IOException {
        boolean on = !cluster.client.authEnabled();
        DrilledMember at = anyVoter();
        if (on && at.isKvd() && !oldEtcds().isEmpty()) {
            requireAuthEnableRefused(at);
            at = pickVoter(node -> !node.isKvd());
        }
        cluster.journal.logStep("  turn users " + (on ? "on" : "off") + " at " + at);
        cluster.sendUntilAnswered(at, on ? AuthEnableRequest.getDefaultInstance()
                : AuthDisableRequest.getDefaultInstance(), "user name is empty|not enabled");
        cluster.client.authEnabled(on);
        for (DrilledMember node : cluster.voters()) {
            cluster.await(node + " has switched", () -> isAuthEnabled(node) == on);
        }
    }

    private void requireAuthEnableRefused(DrilledMember kvd) throws IOException {
        cluster.journal.logStep("  ask " + kvd + " to turn users on");
        cluster.sendUntilAnswered(kvd, AuthEnableRequest.getDefaultInstance(),
                EtcdFault.firstWithAllChecks(etcd));
        assertFalse(isAuthEnabled(kvd), kvd + " has turned users on beside " + oldEtcds());
    }

    private boolean isAuthEnabled(DrilledMember node) {
        return !MemberFacts.loginResult(cluster.client, node, DrillClient.ROOT, "").equals("off");
    }

    /// Requires that a member acknowledges no write, for several election timeouts after it has
    /// begun to listen.
    void requireNoAcknowledgement(DrilledMember alone) throws IOException {
        cluster.journal.logStep("  write to " + alone + " alone");
        cluster.await(alone + " listens", alone::isListening);
        long deadline = System.nanoTime() + DrillClient.CALL_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            assertFalse(ledger.write(alone), alone + " acknowledges a write without a majority");
            Await.pause(100);
        }
    }

    /// Waits until the cluster version is that of the drill's etcd, as it must be while a member
    /// can go back to etcd.
    private void awaitClusterVersion() throws IOException {
        if (cluster.members(node -> node.pinsClusterVersion).isEmpty()) {
            return;
        }
        for (DrilledMember node : cluster.voters()) {
            cluster.await(node + " reports the cluster version " + etcd.minorVersion(),
                    () -> node.clusterVersion().equals(etcd.minorVersion()));
        }
    }

    void upgradeEtcd() {
        etcd = programs.etcd();
    }

    ServerProgram etcd() {
        return etcd;
    }

    ServerProgram kvd() {
        return programs.kvd();
    }

    boolean hasMoveStarted() {
        return moveStarted;
    }

    /// Returns true with a probability of 1 in `cases`.
    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    /// A random running voter.
    DrilledMember anyVoter() {
        return pickVoter(_ -> true);
    }

    /// A random running voter that meets a condition.
    DrilledMember pickVoter(Predicate<DrilledMember> condition) {
        List<DrilledMember> choices = cluster.voters().stream().filter(condition).toList();
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> steps) {
        List<T> order = new ArrayList<>(steps);
        Collections.shuffle(order, random);
        return order;
    }
}
