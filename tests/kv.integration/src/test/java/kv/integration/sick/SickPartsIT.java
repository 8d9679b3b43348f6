package kv.integration.sick;

import static kv.integration.sick.CostLimit.NEW_LEADER;
import static kv.integration.sick.CostLimit.NOTHING;
import static kv.integration.sick.CostLimit.ONE_ELECTION;
import static kv.integration.sick.CostLimit.ONLY_SLOW;
import static kv.integration.sick.FaultScenario.Placement.ALL;
import static kv.integration.sick.FaultScenario.Placement.ALL_WITHOUT_LEADER;
import static kv.integration.sick.FaultScenario.Placement.FOLLOWER;
import static kv.integration.sick.FaultScenario.Placement.LEADER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that slow or partly broken members cost kvd's clients no more than each scenario's limit,
/// and no more than they cost etcd's clients. The table is printed, and is in
/// `target/sick-parts/table.md`, beside the logs of all members.
///
/// - `-Dkvd.etcd=PATH` names an etcd 3.7.
/// - `-Dkvd.sick.conditions=PATTERN` selects the conditions in whose name the pattern is found.
/// - `-Dkvd.sick.programs=kvd` or `etcd` runs only that program, and compares nothing.
/// - `-Dkvd.sick.flags=FLAGS` gives all members of both programs these flags, separated by spaces.
/// - `-Dkvd.sick.clusters=N` sets how many clusters run at a time.
@Tag("long")
@Tag("sick")
class SickPartsIT {

    private static final Path RESULTS =
            Path.of(System.getProperty("kvd.root"), "target", "sick-parts");
    private static final int PARALLEL_CLUSTERS = Integer.getInteger("kvd.sick.clusters", 5);
    private static final List<String> FLAGS = Pattern.compile("\\S+")
            .matcher(System.getProperty("kvd.sick.flags", "")).results().map(MatchResult::group)
            .toList();

    static List<FaultScenario> scenarios() {
        List<FaultScenario> all = new ArrayList<>();
        all.add(new FaultScenario("Syncs of 1.3 s at all, and the leader is killed",
                ALL_WITHOUT_LEADER, NEW_LEADER, () -> SlowDisks.withKill(1_300)));
        all.addAll(atEachPlacement("Syncs of 0.3 s", NOTHING, () -> SlowDisks.delayedBy(300)));
        all.addAll(atEachPlacement("Syncs of 1.3 s", ONLY_SLOW, () -> SlowDisks.delayedBy(1_300)));
        all.addAll(atEachPlacement("Syncs of 5 s", ONLY_SLOW, () -> SlowDisks.delayedBy(5_000)));
        all.addAll(atEachPlacement("A disk that hangs for 20 s", ONLY_SLOW,
                () -> SlowDisks.hanging(GrayFailure.DURATION)));
        all.add(new FaultScenario("All disks pause for 10 s", ALL, ONLY_SLOW,
                () -> SlowDisks.hanging(Duration.ofSeconds(10))));
        all.add(new FaultScenario("A learner with syncs of 5 s", ALL, NOTHING, SlowLearner::new));
        all.addAll(atFollowerAndLeader("64 KB of free disk", () -> new FullDisks(64)));
        all.add(new FaultScenario("32 MB of free disk at all", ALL, NOTHING,
                () -> new FullDisks(32 << 10)));
        all.addAll(atEachPlacement("512 descriptors and 600 idle connections", ONLY_SLOW,
                FewDescriptors::new));
        all.addAll(atFollowerAndLeader("Running a tenth of the time", CpuStarvation::new));
        all.add(new FaultScenario("150 ms each way between the members", ALL, NOTHING,
                PeerLatency::new));
        all.add(new FaultScenario("One way: a follower does not hear the leader", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> from.equals("m1") && to.equals("m3"))));
        all.add(new FaultScenario("One way: the leader does not hear a follower", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> from.equals("m3") && to.equals("m1"))));
        all.add(new FaultScenario("One way: the leader hears nobody", LEADER, ONE_ELECTION,
                () -> new BrokenLinks((_, to) -> to.equals("m1"))));
        all.add(new FaultScenario("The leader reaches only one follower", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> (from + to).matches("m1m3|m3m1"))));
        all.add(new FaultScenario("Clients that never read", ALL, NOTHING, NonReadingClients::new));
        all.add(new FaultScenario("The peer certificate of a follower expires", ALL, NOTHING,
                () -> BadCertificates.expiring(3)));
        all.add(new FaultScenario("All peer certificates expire", ALL, NOTHING,
                () -> BadCertificates.expiring(1, 2, 3)));
        all.add(new FaultScenario("A new authority reaches the members in turn", ALL, NOTHING,
                BadCertificates::ofNewAuthority));
        all.addAll(atFollowerAndLeader("No new threads for 5 s", FewThreads::new));
        all.add(new FaultScenario("The clock steps by hours at the leader", ALL, NOTHING,
                () -> new ClockSteps(1)));
        all.add(new FaultScenario("The clock steps by hours at all", ALL, NOTHING,
                () -> new ClockSteps(3)));
        return all;
    }

    private static List<FaultScenario> atFollowerAndLeader(String name,
            Supplier<GrayFailure> sickness) {
        return List.of(new FaultScenario(name + " at a follower", FOLLOWER, NOTHING, sickness),
                new FaultScenario(name + " at the leader", LEADER, ONE_ELECTION, sickness));
    }

    private static List<FaultScenario> atEachPlacement(String name, CostLimit atAll,
            Supplier<GrayFailure> sickness) {
        List<FaultScenario> three = new ArrayList<>(atFollowerAndLeader(name, sickness));
        three.add(new FaultScenario(name + " at all", ALL, atAll, sickness));
        return three;
    }

    @Test
    void healthyMembersHardlyNoticeAndNothingIsWorseThanOnEtcd() throws IOException {
        List<ServerProgram> programs = programs();
        ExternalProgram.require("python3", "python3");
        Pattern wanted = Pattern.compile(System.getProperty("kvd.sick.conditions", ""));
        List<FaultScenario> conditions =
                scenarios().stream().filter(each -> wanted.matcher(each.name()).find()).toList();
        assertFalse(conditions.isEmpty(), "-Dkvd.sick.conditions selects no condition");
        ExternalCommand.of("rm", "-rf", RESULTS).succeed();

        List<ScenarioResult> rows = new ArrayList<>();
        for (ScenarioResult row : measure(conditions, programs, RESULTS)) {
            if (row.mayBeCpuContention()) {
                System.out.print("This row is measured again, alone: " + row.markdown());
                rows.addAll(measure(List.of(row.scenario()), programs, RESULTS.resolve("alone")));
            } else {
                rows.add(row);
            }
        }
        String table = rows.stream().map(ScenarioResult::markdown)
                .collect(Collectors.joining("", ScenarioResult.TABLE_HEADER, ""));
        System.out.println(table);
        Files.writeString(RESULTS.resolve("table.md"), table);
        assertEquals("", rows.stream().filter(row -> !row.failureReasons().isEmpty())
                .map(ScenarioResult::markdown).collect(Collectors.joining()),
                "the logs are in " + RESULTS);
    }

    private static List<ScenarioResult> measure(
            List<FaultScenario> conditions, List<ServerProgram> programs, Path results) {
        Map<FaultScenario, Map<ServerProgram, Future<FaultCost>>> trials = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_CLUSTERS)) {
            for (FaultScenario condition : conditions) {
                Map<ServerProgram, Future<FaultCost>> costs = new LinkedHashMap<>();
                programs.forEach(each ->
                        costs.put(each, threads.submit(() -> run(condition, each, results))));
                trials.put(condition, costs);
            }
        }
        return conditions.stream().map(each -> row(each, trials.get(each))).toList();
    }

    private static List<ServerProgram> programs() throws IOException {
        List<ServerProgram> programs = new ArrayList<>();
        for (String name : System.getProperty("kvd.sick.programs", "kvd,etcd").split(",")) {
            assertTrue(name.matches("kvd|etcd"), "-Dkvd.sick.programs takes kvd, etcd or both");
            programs.add(name.equals("kvd") ? ServerProgram.KVD : ServerProgram.givenEtcd()
                    .filter(etcd -> !etcd.isEtcdBefore("3.7.0")).orElseThrow(() ->
                            new AssertionError("name an etcd 3.7 with -Dkvd.etcd=PATH")));
        }
        return programs;
    }

    private static FaultCost run(FaultScenario condition, ServerProgram program, Path results)
            throws IOException {
        Path folder = Files.createDirectories(results.resolve(
                condition.name().replaceAll("[^\\w.]+", "-")).resolve(name(program)));
        try (var trial = new ScenarioTrial(condition, program, FLAGS, folder)) {
            FaultCost cost = trial.run();
            System.out.println(condition.name() + ", " + program + ": " + cost);
            return cost;
        } catch (IOException | RuntimeException | AssertionError failure) {
            System.out.println(condition.name() + ", " + program + ":");
            failure.printStackTrace(System.out);
            throw failure;
        }
    }

    private static ScenarioResult row(FaultScenario condition,
            Map<ServerProgram, Future<FaultCost>> trials) {
        Map<String, FaultCost> costs = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        trials.forEach((program, trial) -> {
            if (trial.state() == Future.State.SUCCESS) {
                costs.put(name(program), trial.resultNow());
            } else {
                errors.add(program + ": " + trial.exceptionNow().toString().split("\n")[0]);
            }
        });
        return new ScenarioResult(condition, Optional.ofNullable(costs.get("kvd")),
                Optional.ofNullable(costs.get("etcd")), errors);
    }

    private static String name(ServerProgram program) {
        return program.isKvd() ? "kvd" : "etcd";
    }
}
