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
import kv.harness.Program;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/// Moves clusters that have already run on etcd to kvd and back; see [Drill].
///
/// | Property | Meaning | Default |
/// |---|---|---|
/// | `kvd.drill.etcd` | paths of etcd programs, separated by commas | Debian's |
/// | `kvd.drill.versions` | the versions to drill; the others serve only for upgrades | all |
/// | `kvd.drill.seeds` | runs the seeds 1 to N for each version | 1; 3 with `-Plong` |
/// | `kvd.seed` | runs only these seeds, separated by commas | |
/// | `kvd.drill.parallel` | how many seeds run at a time | 2 |
class DrillIT {

    static final String COMMAND = "mvn verify -Plong -pl tests/kv.integration -am"
            + " -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false"
            + " -Dfailsafe.failIfNoSpecifiedTests=false -Dit.test=";
    private static final String PATHS = System.getProperty("kvd.drill.etcd", "");
    private static final int MOVE_STEPS = 7;

    @Test
    @Timeout(600)
    void aRestoredClusterWithUsersMovesToKvdAndBack() throws IOException {
        Program etcd = Program.debianEtcd();
        Drill.run(new Drill.Programs(etcd, etcd, Program.KVD), 1,
                COMMAND + "DrillIT#aRestoredClusterWithUsersMovesToKvdAndBack", drill -> {
                    drill.found(2);
                    drill.take(List.of(Step.RESTORE, Step.SWITCH_USERS));
                    drill.beginMove();
                    drill.take(List.of(Step.TAKEOVER, Step.MOVE_LEADER, Step.RETURN,
                            Step.JOIN_KVD, Step.MINORITY));
                });
    }

    @TestFactory
    @Tag("long")
    @Tag("any-etcd")
    List<DynamicTest> membersAgreeAfterEachStep() throws IOException {
        List<Program> given = new ArrayList<>();
        for (String path : split(PATHS)) {
            given.add(Program.etcd(Path.of(path)));
        }
        List<String> versions = split(System.getProperty("kvd.drill.versions", ""));
        List<Program> drilled = given.isEmpty() ? List.of(Program.debianEtcd()) : given.stream()
                .filter(etcd -> versions.isEmpty() || versions.contains(etcd.version())).toList();
        assertFalse(drilled.isEmpty(), "kvd.drill.etcd has none of the versions " + versions);
        ExecutorService runs =
                Executors.newFixedThreadPool(Integer.getInteger("kvd.drill.parallel", 2));
        List<DynamicTest> tests = new ArrayList<>();
        for (long seed : seeds()) {
            for (Program etcd : drilled) {
                var programs = new Drill.Programs(previous(etcd, given), etcd, Program.KVD);
                Future<?> run = runs.submit(() -> run(programs, seed));
                tests.add(DynamicTest.dynamicTest(etcd + ", seed " + seed, run::get));
            }
        }
        runs.shutdown();
        return tests;
    }

    /// Runs one seed, and prints one line with its result.
    private Void run(Drill.Programs programs, long seed) throws IOException {
        String version = programs.etcd().version();
        String repeat = COMMAND + "DrillIT#membersAgreeAfterEachStep -Dkvd.drill.etcd=" + PATHS
                + " -Dkvd.drill.versions=" + version + " -Dkvd.seed=" + seed;
        long startNs = System.nanoTime();
        String result = "passed";
        try {
            Drill.run(programs, seed, repeat, drill -> {
                drill.found(2);
                drill.take(past(drill, programs));
                drill.beginMove();
                drill.take(move(drill));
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

    private static List<Step> past(Drill drill, Drill.Programs programs) {
        List<Step> steps = new ArrayList<>(List.of(Step.JOIN_ETCD, Step.JOIN_ETCD, Step.REMOVE));
        for (Step step : List.of(Step.UPDATE, Step.RESTORE, Step.SWITCH_USERS)) {
            if (drill.chance(2)) {
                steps.add(step);
            }
        }
        if (!programs.first().equals(programs.etcd())) {
            steps.add(Step.UPGRADE);
        }
        return drill.shuffled(steps);
    }

    /// The steps of the move to kvd: a takeover, a join, a lost majority, and some random others.
    private static List<Step> move(Drill drill) {
        List<Step> steps = new ArrayList<>(List.of(Step.TAKEOVER, Step.JOIN_KVD, Step.MINORITY));
        steps.addAll(drill.shuffled(List.of(Step.TAKEOVER, Step.RETURN, Step.RETURN, Step.KILL,
                Step.MOVE_LEADER, Step.MOVE_LEADER, Step.ALARM, Step.SWITCH_USERS, Step.JOIN_ETCD,
                Step.REMOVE, Step.UPDATE, Step.UPDATE_LEARNER, Step.RESTORE,
                Step.RESTORE_AND_RETURN)));
        return drill.shuffled(steps.subList(0, MOVE_STEPS));
    }

    /// The newest etcd in `given` of the minor version before `etcd`; `etcd` itself if there is
    /// none.
    private static Program previous(Program etcd, List<Program> given) {
        String minor = "3." + (Integer.parseInt(etcd.minor().substring("3.".length())) - 1);
        return given.stream().filter(other -> other.minor().equals(minor))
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
