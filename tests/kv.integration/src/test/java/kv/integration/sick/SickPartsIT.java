package kv.integration.sick;

import static kv.integration.sick.Aim.NEW_LEADER;
import static kv.integration.sick.Aim.NOTHING;
import static kv.integration.sick.Aim.ONE_ELECTION;
import static kv.integration.sick.Aim.ONLY_SLOW;
import static kv.integration.sick.Condition.Place.ALL;
import static kv.integration.sick.Condition.Place.ALL_WITHOUT_LEADER;
import static kv.integration.sick.Condition.Place.FOLLOWER;
import static kv.integration.sick.Condition.Place.LEADER;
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
import kv.harness.Command;
import kv.harness.ExternalProgram;
import kv.harness.Program;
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
    private static final int CLUSTERS = Integer.getInteger("kvd.sick.clusters", 5);
    private static final List<String> FLAGS = Pattern.compile("\\S+")
            .matcher(System.getProperty("kvd.sick.flags", "")).results().map(MatchResult::group)
            .toList();

    static List<Condition> conditions() {
        List<Condition> all = new ArrayList<>();
        all.add(new Condition("Syncs of 1.3 s at all, and the leader is killed",
                ALL_WITHOUT_LEADER, NEW_LEADER, () -> SlowDisks.withKill(1_300)));
        all.addAll(everywhere("Syncs of 0.3 s", NOTHING, () -> SlowDisks.by(300)));
        all.addAll(everywhere("Syncs of 1.3 s", ONLY_SLOW, () -> SlowDisks.by(1_300)));
        all.addAll(everywhere("Syncs of 5 s", ONLY_SLOW, () -> SlowDisks.by(5_000)));
        all.addAll(everywhere("A disk that hangs for 20 s", ONLY_SLOW,
                () -> SlowDisks.hanging(Sickness.LENGTH)));
        all.add(new Condition("All disks pause for 10 s", ALL, ONLY_SLOW,
                () -> SlowDisks.hanging(Duration.ofSeconds(10))));
        all.add(new Condition("A learner with syncs of 5 s", ALL, NOTHING, SlowLearner::new));
        all.addAll(atOne("64 KB of free disk", () -> new FullDisks(64)));
        all.add(new Condition("32 MB of free disk at all", ALL, NOTHING,
                () -> new FullDisks(32 << 10)));
        all.addAll(everywhere("512 descriptors and 600 idle connections", ONLY_SLOW,
                FewDescriptors::new));
        all.addAll(atOne("Running a tenth of the time", Starvation::new));
        all.add(new Condition("150 ms each way between the members", ALL, NOTHING, Distance::new));
        all.add(new Condition("One way: a follower does not hear the leader", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> from.equals("m1") && to.equals("m3"))));
        all.add(new Condition("One way: the leader does not hear a follower", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> from.equals("m3") && to.equals("m1"))));
        all.add(new Condition("One way: the leader hears nobody", LEADER, ONE_ELECTION,
                () -> new BrokenLinks((_, to) -> to.equals("m1"))));
        all.add(new Condition("The leader reaches only one follower", FOLLOWER, NOTHING,
                () -> new BrokenLinks((from, to) -> (from + to).matches("m1m3|m3m1"))));
        all.add(new Condition("Clients that never read", ALL, NOTHING, DeafClients::new));
        all.add(new Condition("The peer certificate of a follower expires", ALL, NOTHING,
                () -> BadCertificates.expiring(3)));
        all.add(new Condition("All peer certificates expire", ALL, NOTHING,
                () -> BadCertificates.expiring(1, 2, 3)));
        all.add(new Condition("A new authority reaches the members in turn", ALL, NOTHING,
                BadCertificates::ofNewAuthority));
        all.addAll(atOne("No new threads for 5 s", FewThreads::new));
        all.add(new Condition("The clock steps by hours at the leader", ALL, NOTHING,
                () -> new ClockSteps(1)));
        all.add(new Condition("The clock steps by hours at all", ALL, NOTHING,
                () -> new ClockSteps(3)));
        return all;
    }

    private static List<Condition> atOne(String name, Supplier<Sickness> sickness) {
        return List.of(new Condition(name + " at a follower", FOLLOWER, NOTHING, sickness),
                new Condition(name + " at the leader", LEADER, ONE_ELECTION, sickness));
    }

    private static List<Condition> everywhere(String name, Aim atAll, Supplier<Sickness> sickness) {
        List<Condition> three = new ArrayList<>(atOne(name, sickness));
        three.add(new Condition(name + " at all", ALL, atAll, sickness));
        return three;
    }

    @Test
    void healthyMembersHardlyNoticeAndNothingIsWorseThanOnEtcd() throws IOException {
        List<Program> programs = programs();
        ExternalProgram.require("python3", "python3");
        Pattern wanted = Pattern.compile(System.getProperty("kvd.sick.conditions", ""));
        List<Condition> conditions =
                conditions().stream().filter(each -> wanted.matcher(each.name()).find()).toList();
        assertFalse(conditions.isEmpty(), "-Dkvd.sick.conditions selects no condition");
        Command.of("rm", "-rf", RESULTS).succeed();

        List<Row> rows = new ArrayList<>();
        for (Row row : measure(conditions, programs, RESULTS)) {
            if (row.mayLackProcessors()) {
                System.out.print("This row is measured again, alone: " + row.markdown());
                rows.addAll(measure(List.of(row.condition()), programs, RESULTS.resolve("alone")));
            } else {
                rows.add(row);
            }
        }
        String table = rows.stream().map(Row::markdown)
                .collect(Collectors.joining("", Row.HEAD, ""));
        System.out.println(table);
        Files.writeString(RESULTS.resolve("table.md"), table);
        assertEquals("", rows.stream().filter(row -> !row.faults().isEmpty()).map(Row::markdown)
                .collect(Collectors.joining()), "the logs are in " + RESULTS);
    }

    private static List<Row> measure(
            List<Condition> conditions, List<Program> programs, Path results) {
        Map<Condition, Map<Program, Future<Cost>>> trials = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLUSTERS)) {
            for (Condition condition : conditions) {
                Map<Program, Future<Cost>> costs = new LinkedHashMap<>();
                programs.forEach(each ->
                        costs.put(each, threads.submit(() -> run(condition, each, results))));
                trials.put(condition, costs);
            }
        }
        return conditions.stream().map(each -> row(each, trials.get(each))).toList();
    }

    private static List<Program> programs() throws IOException {
        List<Program> programs = new ArrayList<>();
        for (String name : System.getProperty("kvd.sick.programs", "kvd,etcd").split(",")) {
            assertTrue(name.matches("kvd|etcd"), "-Dkvd.sick.programs takes kvd, etcd or both");
            programs.add(name.equals("kvd") ? Program.KVD : Program.givenEtcd()
                    .filter(etcd -> !etcd.before("3.7.0")).orElseThrow(() ->
                            new AssertionError("name an etcd 3.7 with -Dkvd.etcd=PATH")));
        }
        return programs;
    }

    private static Cost run(Condition condition, Program program, Path results) throws IOException {
        Path folder = Files.createDirectories(results.resolve(
                condition.name().replaceAll("[^\\w.]+", "-")).resolve(name(program)));
        try (var trial = new Trial(condition, program, FLAGS, folder)) {
            Cost cost = trial.run();
            System.out.println(condition.name() + ", " + program + ": " + cost);
            return cost;
        } catch (IOException | RuntimeException | AssertionError failure) {
            System.out.println(condition.name() + ", " + program + ":");
            failure.printStackTrace(System.out);
            throw failure;
        }
    }

    private static Row row(Condition condition, Map<Program, Future<Cost>> trials) {
        Map<String, Cost> costs = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        trials.forEach((program, trial) -> {
            if (trial.state() == Future.State.SUCCESS) {
                costs.put(name(program), trial.resultNow());
            } else {
                errors.add(program + ": " + trial.exceptionNow().toString().split("\n")[0]);
            }
        });
        return new Row(condition, Optional.ofNullable(costs.get("kvd")),
                Optional.ofNullable(costs.get("etcd")), errors);
    }

    private static String name(Program program) {
        return program.isKvd() ? "kvd" : "etcd";
    }
}
