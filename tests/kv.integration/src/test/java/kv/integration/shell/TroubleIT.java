package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lets each [CommandUse] of a command meet each [CommandFault], and expects what etcdctl 3.7.1 did
/// with etcd 3.7.1: whether it ends, its exit code, and the keys and files that it leaves.
///
/// `-Dkvd.troubles=PATTERN` runs all commands with the faults that match, and `-Dkvd.uses` selects
/// commands. Without these properties, a short round runs.
class TroubleIT {

    private static final Map<CommandFault, String> SHORT_ROUND = Map.of(
            CommandFault.SIGTERM, "lock, .*|elect|export",
            CommandFault.SIGHUP, "lock, program",
            CommandFault.RESTART, "lock(,.*)?|elect.*|watch|make-mirror|monitor",
            CommandFault.HANG, "defrag|endpoint hashkv|snapshot save|get, stream",
            CommandFault.ALARM_NO_RIGHTS, "endpoint .*|lock|snapshot save",
            CommandFault.TIMEOUT, "get.*|snapshot save|lease keep-alive, once|slow|audit|limit .*");
    private static final int PARALLEL_ROUNDS = 3;

    @TempDir
    private Path folder;

    /// Runs the commands under one fault, and returns lines of results.
    @FunctionalInterface
    interface Round {
        List<String> run(CommandFault trouble) throws IOException;
    }

    /// Runs rounds in parallel, since they mostly wait, and returns their lines in order.
    static List<String> runRounds(List<CommandFault> troubles, int parallel, Round round) {
        try (ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
            return troubles.stream().map(trouble -> CompletableFuture.supplyAsync(() -> {
                try {
                    return round.run(trouble);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }, threads)).toList().stream().flatMap(lines -> lines.join().stream()).toList();
        }
    }

    @Test
    void everyCommandIsInTheMatrix() {
        try (var kvsh = new EmbeddedKvsh()) {
            assertEquals(kvsh.names().sorted().toList(),
                    CommandUse.ALL.stream().map(CommandUse::command).distinct().sorted().toList());
        }
    }

    @Test
    void everyCellHasAResultAndEveryDifferenceIsInTheManual() throws IOException {
        ExpectedResults record = ExpectedResults.read();
        Set<ExpectedResults.Row> unused = new HashSet<>(record.kvshRules());
        for (CommandFault trouble : CommandFault.values()) {
            for (CommandUse use : CommandUse.ALL) {
                assertTrue(record.expected(trouble, use).matches("(ends|then|goes) .*"),
                        trouble + ", " + use.name());
                record.rule(trouble, use).ifPresent(unused::remove);
            }
        }
        assertEquals(Set.of(), unused);
        String manual = Files.readString(Path.of(System.getProperty("kvd.root"),
                "docs/reference/differences.md")).replaceAll("\\s+", " ");
        record.kvshRules().forEach(rule ->
                assertTrue(manual.contains(rule.reason()), rule.reason()));
    }

    @Tag("long")
    @Test
    void kvshDoesWhatEtcdctlDoes() throws IOException {
        ExpectedResults record = ExpectedResults.read();
        List<CommandFault> troubles = Stream.of(CommandFault.values())
                .filter(trouble -> !uses(trouble).isEmpty()).toList();
        assertEquals("", String.join("\n",
                runRounds(troubles, PARALLEL_ROUNDS, trouble -> wrongCells(trouble, record))));
    }

    private static List<CommandUse> uses(CommandFault trouble) {
        String troubles = System.getProperty("kvd.troubles");
        String names = troubles == null ? SHORT_ROUND.getOrDefault(trouble, "")
                : trouble.name().matches(troubles) ? System.getProperty("kvd.uses", ".*") : "";
        return CommandUse.ALL.stream().filter(use -> use.name().matches(names)).toList();
    }

    private List<String> wrongCells(CommandFault trouble, ExpectedResults record)
            throws IOException {
        List<String> wrong = new ArrayList<>();
        try (var round = new CommandFaultRound(trouble, ServerProgram.KVD, folder)) {
            round.run(uses(trouble), runs -> awaitEnds(runs, trouble, record))
                    .forEach((use, result) -> {
                        String expected = record.expected(trouble, use);
                        // An expected result without a semicolon means that the initial keys are
                        // unchanged.
                        String actual = expected.contains(";") ? result.strip()
                                : result.replaceFirst("; k( taken/0)?$", "");
                        if (!actual.equals(expected)) {
                            wrong.add(trouble + "\t" + use.name() + "\t" + result + "\tinstead of "
                                    + expected + "\t"
                                    + round.output(use).lines().limit(2).toList());
                        }
                    });
        }
        return wrong;
    }

    private static void awaitEnds(Map<CommandUse, CommandRun> runs, CommandFault trouble,
            ExpectedResults record) {
        List<CommandRun> ending = runs.keySet().stream()
                .filter(use -> record.expected(trouble, use).startsWith("ends"))
                .map(runs::get).toList();
        try {
            Await.until("the commands end", () -> ending.stream().allMatch(CommandRun::hasEnded));
        } catch (IOException _) {
            // The results show which commands have not ended.
        }
    }
}
