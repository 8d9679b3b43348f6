package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.stream.LongStream;
import kv.api.service.KvService;
import kv.api.service.Services;
import kv.member.call.InternalCall;
import kv.simulation.checker.CorruptionSpreadChecker;
import kv.simulation.plant.PlantedBug;
import kv.simulation.plant.TrustsOwnState;
import kv.simulation.world.World;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests how a cluster detects and contains member m0, whose state differs from that of the others.
@Tag("long")
class DifferenceSimulationTest {

    private static final String OFTEN = "1s";
    private static final String NEVER = "1h";

    static LongStream seeds() {
        Long seed = Long.getLong("kvd.seed");
        return seed != null ? LongStream.of(seed) : LongStream.rangeClosed(1, 10);
    }

    private static DifferingCluster start(int members, String interval) {
        return new DifferingCluster(World.of(1), members, () -> PlantedBug.NONE, interval);
    }

    private static DifferingCluster contradicted() {
        DifferingCluster cluster = start(3, OFTEN);
        cluster.compact();
        cluster.await("verdict", () -> cluster.isContradicted(0));
        cluster.runFor(1);
        return cluster;
    }

    private static void restart(Machine machine) {
        machine.crash("loses power");
        machine.start();
    }

    /// Lets a member miss a compaction and so many entries that it needs a snapshot of the leader.
    private static void fallBehind(DifferingCluster cluster, int member, int leader) {
        cluster.moveLeaderTo(leader);
        cluster.machine(member).crash("loses power");
        cluster.truncateLogs();
        cluster.compact();
        assertTrue(cluster.isLeader(leader));
        cluster.machine(member).start();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theStateDoesNotSpread(long seed) {
        DifferenceSimulation.run(seed, () -> PlantedBug.NONE);
    }

    @Test
    void theCheckerDetectsASnapshotThatReachesAMember() {
        String verdict = assertThrows(AssertionError.class,
                () -> DifferenceSimulation.run(1, TrustsOwnState::new)).getCause().getMessage();
        assertTrue(verdict.endsWith("has the data of m0"), verdict);
    }

    @Test
    void theCheckerDetectsAReadThatPassesTheGate() {
        PlantedBug ungated = new PlantedBug() {
            @Override
            public Services services(Services real) {
                KvService kv = real.find(KvService.class).orElseThrow();
                return real.with(KvService.class, (KvService) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {KvService.class},
                        (_, method, arguments) -> method.invoke(
                                kv, new InternalCall(), arguments[1], arguments[2])));
            }
        };
        String verdict = assertThrows(AssertionError.class,
                () -> DifferenceSimulation.run(1, () -> ungated)).getCause().getMessage();
        assertTrue(verdict.endsWith("m0 has answered a read"), verdict);
    }

    @Test
    void aFollowerThatIsElectedLaterGivesUpTheLeadership() {
        DifferingCluster cluster = contradicted();
        restart(cluster.machine(0));
        cluster.awaitAllApplied();
        cluster.moveLeaderTo(0);
        cluster.await("another leader", () -> cluster.isLeader(1) || cluster.isLeader(2));
    }

    @Test
    void aLeaderComparesBeforeItsFirstSnapshot() {
        DifferingCluster cluster = start(5, NEVER);
        fallBehind(cluster, 1, 0);
        assertFalse(cluster.isContradicted(0));
        cluster.awaitAllApplied();
        assertTrue(cluster.isContradicted(0));
    }

    @Test
    void withoutAMajorityNobodySendsASnapshotUntilAnOperatorDecides() {
        DifferingCluster cluster = start(3, OFTEN);
        fallBehind(cluster, 1, 0);
        cluster.runFor(10);
        cluster.moveLeaderTo(2);
        cluster.runFor(10);
        assertTrue(cluster.view(1).revision() < cluster.view(2).revision());
        cluster.member(2).quarantine().trust();
        cluster.awaitAllApplied();
        cluster.compact();
        cluster.await("verdict", () -> cluster.isContradicted(0));
    }

    @Test
    void aContradictedMemberDoesNotKeepTheOthersFromHealing() {
        DifferingCluster cluster = contradicted();
        fallBehind(cluster, 1, 2);
        cluster.awaitAllApplied();
    }

    @Test
    void aLeaderSendsItsSnapshotIfTheOnlyOtherVoterIsDown() {
        DifferingCluster cluster = start(3, NEVER);
        fallBehind(cluster, 1, 2);
        cluster.machine(0).crash("loses power");
        cluster.awaitAllApplied();
        cluster.put();
    }

    @Test
    void aSnapshotEndsTheVerdict() {
        DifferingCluster cluster = contradicted();
        fallBehind(cluster, 0, 1);
        assertTrue(cluster.isContradicted(0));
        cluster.awaitAllApplied();
        cluster.runFor(1);
        assertFalse(CorruptionSpreadChecker.hasWrongValue(cluster.view(0)));
        restart(cluster.machine(0));
        assertFalse(cluster.isContradicted(0));
    }

    @Test
    void aForcedClusterEndsTheVerdict() {
        DifferingCluster cluster = contradicted();
        cluster.cluster().machines().forEach(machine -> machine.crash("loses power"));
        cluster.cluster().force(cluster.machine(0));
        cluster.machine(0).start();
        assertTrue(cluster.isContradicted(0));
        cluster.await("end of the verdict", () -> !cluster.isContradicted(0));
    }

    /// In a forced one-member cluster no majority could ever end the trust, and `kvsh status` would
    /// report it for ever.
    @Test
    void aForcedClusterEndsTheTrust() {
        DifferingCluster cluster = contradicted();
        cluster.member(0).quarantine().trust();
        cluster.cluster().machines().forEach(machine -> machine.crash("loses power"));
        cluster.cluster().force(cluster.machine(0));
        cluster.machine(0).start();
        assertTrue(cluster.member(0).quarantine().isTrusted());
        cluster.await("end of the trust", () -> !cluster.member(0).quarantine().isTrusted());
    }

    @Test
    void trustOutlastsRestartsAndContradictions() {
        DifferingCluster cluster = contradicted();
        cluster.member(0).quarantine().trust();
        restart(cluster.machine(0));
        cluster.awaitAllApplied();
        cluster.compact();
        cluster.runFor(5);
        cluster.allowSpread();
        fallBehind(cluster, 1, 0);
        cluster.awaitAllApplied();
        assertTrue(CorruptionSpreadChecker.hasWrongValue(cluster.view(1)));
        cluster.compact();
        cluster.await("verdict on the last other member", () -> cluster.isContradicted(2));
    }
}
