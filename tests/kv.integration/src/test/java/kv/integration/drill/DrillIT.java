package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/// Moves clusters that have already run on etcd to kvd and back; see [ClusterDrill].
///
/// | Property | Meaning | Default |
/// |---|---|---|
/// | `kvd.drill.etcd` | paths of etcd programs, separated by commas | Debian's |
/// | `kvd.drill.versions` | the versions to drill; the others serve only for upgrades | all |
/// | `kvd.drill.seeds` | runs the seeds 1 to N for each version | 1; 3 with `-Plong` |
/// | `kvd.seed` | runs only these seeds, separated by commas | |
/// | `kvd.drill.parallel` | how many seeds run at a time | 2 |
class DrillIT {

    static final String MAVEN_COMMAND = "mvn verify -Plong -pl tests/kv.integration -am"
            + " -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false"
            + " -Dfailsafe.failIfNoSpecifiedTests=false -Dit.test=";
    private static final String ETCD_PATHS = System.getProperty("kvd.drill.etcd", "");
    private static final int MOVE_STEPS = 7;

    @Test
    @Timeout(600)
    void aRestoredClusterWithUsersMovesToKvdAndBack() throws IOException {
        ServerProgram etcd = ServerProgram.debianEtcd();
        ClusterDrill.run(new ClusterDrill.Programs(etcd, etcd, ServerProgram.KVD), 1,
                MAVEN_COMMAND + "DrillIT#aRestoredClusterWithUsersMovesToKvdAndBack", drill -> {
                    drill.bootstrap(2);
                    drill.take(List.of(DrillStep.RESTORE, DrillStep.SWITCH_USERS));
                    drill.beginMove();
                    drill.take(List.of(DrillStep.TAKEOVER, DrillStep.MOVE_LEADER, DrillStep.RETURN,
                            DrillStep.JOIN_KVD, DrillStep.MINORITY));
                });
    }

    @TestFactory
    @Tag("long")
    @Tag("any-etcd")
    List<DynamicTest> membersAgreeAfterEachStep() throws IOException {
        List<ServerProgram> given = new ArrayList<>();
        for (String path : split(ETCD_PATHS)) {
            given.add(ServerProgram.etcd(Path.of(path)));
        }
        List<String> versions = split(System.getProperty("kvd.drill.versions", ""));
        List<ServerProgram> drilled = given.isEmpty() ? List.of(ServerProgram.debianEtcd())
                : given.stream()
                        .filter(etcd -> versions.isEmpty() || versions.contains(etcd.version()))
                        .toList();
        assertFalse(drilled.isEmpty(), "kvd.drill.etcd has none of the versions " + versions);
        ExecutorService runs =
                Executors.newFixedThreadPool(Integer.getInteger("kvd.drill.parallel", 2));
        List<DynamicTest> tests = new ArrayList<>();
        for (long seed : seeds()) {
            for (ServerProgram etcd : drilled) {
                var programs = new ClusterDrill.Programs(previousMinorEtcd(etcd, given), etcd,
                        ServerProgram.KVD);
                Future<?> run = runs.submit(() -> run(programs, seed));
                tests.add(DynamicTest.dynamicTest(etcd + ", seed " + seed, run::get));
            }
        }
        runs.shutdown();
        return tests;
    }

    /// Runs one seed, and prints one line with its result.
    private Void run(ClusterDrill.Programs programs, long seed) throws IOException {
        String version = programs.etcd().version();
        String repeat =
                MAVEN_COMMAND + "DrillIT#membersAgreeAfterEachStep -Dkvd.drill.etcd=" + ETCD_PATHS
                        + " -Dkvd.drill.versions=" + version + " -Dkvd.seed=" + seed;
        long startNs = System.nanoTime();
        String result = "passed";
        try {
            ClusterDrill.run(programs, seed, repeat, drill -> {
                drill.bootstrap(2);
                drill.take(stepsUnderEtcd(drill, programs));
                drill.beginMove();
                drill.take(stepsOfMove(drill));
            });
            return null;
        } catch (IOException | RuntimeException | AssertionError failure) {
            result = "FAILED: " + failure.getMessage().lines().findFirst().orElse("");
            throw failure;
        } finally {
            System.out.printf("DrillIT: %s, seed %d, %d s: %s%n", programs.etcd(), seed,
                    Duration.ofNanos(System.nanoTime() - startNs).toSeconds(), result);
        }
    }

    private static List<DrillStep> stepsUnderEtcd(ClusterDrill drill,
            ClusterDrill.Programs programs) {
        List<DrillStep> steps = new ArrayList<>(
                List.of(DrillStep.JOIN_ETCD, DrillStep.JOIN_ETCD, DrillStep.REMOVE));
        for (DrillStep step
                : List.of(DrillStep.UPDATE, DrillStep.RESTORE, DrillStep.SWITCH_USERS)) {
            if (drill.oneIn(2)) {
                steps.add(step);
            }
        }
        if (!programs.first().equals(programs.etcd())) {
            steps.add(DrillStep.UPGRADE);
        }
        return drill.shuffled(steps);
    }

    /// The steps of the move to kvd: a takeover, a join, a lost majority, and some random others.
    private static List<DrillStep> stepsOfMove(ClusterDrill drill) {
        List<DrillStep> steps = new ArrayList<>(
                List.of(DrillStep.TAKEOVER, DrillStep.JOIN_KVD, DrillStep.MINORITY));
        steps.addAll(drill.shuffled(List.of(
                DrillStep.TAKEOVER, DrillStep.RETURN, DrillStep.RETURN, DrillStep.KILL,
                DrillStep.MOVE_LEADER, DrillStep.MOVE_LEADER, DrillStep.ALARM,
                DrillStep.SWITCH_USERS, DrillStep.JOIN_ETCD, DrillStep.REMOVE, DrillStep.UPDATE,
                DrillStep.UPDATE_LEARNER, DrillStep.RESTORE, DrillStep.RESTORE_AND_RETURN)));
        return drill.shuffled(steps.subList(0, MOVE_STEPS));
    }

    /// The newest etcd in `given` of the minor version before `etcd`, or else `etcd` itself.
    private static ServerProgram previousMinorEtcd(ServerProgram etcd, List<ServerProgram> given) {
        String minor = "3." + (Integer.parseInt(etcd.minorVersion().substring("3.".length())) - 1);
        return given.stream().filter(other -> other.minorVersion().equals(minor))
                .max(Comparator.comparing(other -> Version.parse(other.version()))).orElse(etcd);
    }

    static List<Long> seeds() {
        List<String> chosen = split(System.getProperty("kvd.seed", ""));
        int count = Integer.getInteger("kvd.drill.seeds", 1);
        return chosen.isEmpty() ? LongStream.rangeClosed(1, count).boxed().toList()
                : chosen.stream().map(Long::valueOf).toList();
    }

    private static List<String> split(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(","));
    }
}
