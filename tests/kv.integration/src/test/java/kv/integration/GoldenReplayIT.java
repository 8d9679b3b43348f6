package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.harness.HostedMember;
import kv.integration.wire.Differences;
import kv.integration.wire.RecordedLines;
import kv.integration.wire.Replay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Repeats recorded requests to etcd 3.7.1 on an empty store of the image and compares the
/// responses. The recording lists fields that differ between any two runs. Intended differences
/// between kvd and etcd are in `intended-differences.tsv`, each with its reason.
class GoldenReplayIT {

    private static final Path RECORDINGS =
            Path.of(System.getProperty("kvd.root"), "tests/golden/api");

    /// Maximum duration of a run in addition to the pauses in its recording. In a slower run, a
    /// lease might expire before a step that still expects it.
    private static final long PACE_MS = 1_800;
    private static final int ATTEMPTS = 5;

    /// The recordings that ask for the hashes of past compactions, which kvd has only with a gate.
    private static final Set<String> HASHING =
            Set.of("kv-compact", "maintenance", "random-1", "random-2", "random-3");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"kv-range", "kv-put", "kv-delete", "kv-txn", "kv-txn-compare",
        "kv-compact", "kv-rangestream", "metadata", "watch", "http"})
    void respondsLikeTheRecordedEtcd(String scenario) throws IOException, InterruptedException {
        replay(scenario, "rocksdb");
    }

    /// The recordings that take longer. Those of random requests run only in the long profile,
    /// because [DifferentialIT] sends random requests too.
    static Stream<String> longScenarios() {
        return Stream.concat(Stream.of("lease", "limits", "cluster", "auth-admin", "auth-access",
                        "lock-election", "watch-history", "watch-ids", "watch-progress", "gateway",
                        "gateway-auth", "gateway-clients", "maintenance", "alarm"),
                Boolean.getBoolean("kvd.replay.all")
                        ? Stream.of("random-1", "random-2", "random-3") : Stream.empty());
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("longScenarios")
    void respondsLikeTheRecordedEtcdInLongScenarios(String scenario)
            throws IOException, InterruptedException {
        replay(scenario, "rocksdb");
    }

    /// Responses do not depend on the storage engine, so one recording with many kinds of requests
    /// is enough for the other engines.
    @ParameterizedTest
    @ValueSource(strings = {"heap", "mapdb"})
    void respondsTheSameWithOtherEngines(String engine) throws IOException, InterruptedException {
        replay("kv-txn", engine);
    }

    private void replay(String scenario, String engine) throws IOException, InterruptedException {
        Run run = replay(scenario, engine, 1);
        for (int attempt = 2; attempt <= ATTEMPTS && run.tooSlow(); attempt++) {
            run = replay(scenario, engine, attempt);
        }
        assertEquals(List.of(), run.unexpected(), scenario + ": " + run.unexpected().size()
                + " of " + run.compared() + " answers differ");
    }

    /// The result of a run.
    ///
    /// @param compared number of compared responses
    /// @param unexpected differences that are not intended
    /// @param pauseMs sum of the recorded pauses
    /// @param tookMs duration of all steps
    private record Run(int compared, List<String> unexpected, long pauseMs, long tookMs) {

        boolean tooSlow() {
            return !unexpected.isEmpty() && pauseMs > 0 && tookMs - pauseMs > PACE_MS;
        }
    }

    private Run replay(String scenario, String engine, int attempt)
            throws IOException, InterruptedException {
        List<String> lines = RecordedLines.read(RECORDINGS.resolve(scenario + ".jsonl"));
        JsonObject head = JsonParser.parseString(lines.getFirst()).getAsJsonObject();
        Map<Integer, String> intended = intended(scenario);
        List<String> unexpected = new ArrayList<>();
        int compared = 0;
        long pauseMs = 0;
        long tookNs;
        try (var server = HostedMember.start(directory.resolve("run-" + attempt),
                        "--storage-engine=" + engine, flags(head),
                        "--feature-gates=CompactHashCheck=" + HASHING.contains(scenario));
                var replay = new Replay(server.clientUrl())) {
            long startNs = System.nanoTime();
            Differences differences = Differences.of(scenario, head, replay.saved());
            for (String line : lines.subList(1, lines.size())) {
                JsonObject step = JsonParser.parseString(line).getAsJsonObject();
                if (!Replay.does(step)) {
                    continue;
                }
                pauseMs += step.has("sleep_ms") ? step.get("sleep_ms").getAsLong() : 0;
                JsonObject answer = replay.run(step);
                compared++;
                boolean meant = intended.remove(step.get("n").getAsInt()) != null;
                Optional<String> difference = differences.find(step, answer);
                if (meant && difference.isEmpty()) {
                    unexpected.add("step " + step.get("n") + " no longer differs: remove it from"
                            + " intended-differences.tsv");
                } else if (!meant) {
                    difference.ifPresent(unexpected::add);
                }
            }
            tookNs = System.nanoTime() - startNs;
        }
        intended.keySet().forEach(step -> unexpected.add("there is no step " + step));
        return new Run(compared, unexpected, pauseMs, TimeUnit.NANOSECONDS.toMillis(tookNs));
    }

    /// Returns the flags of the recorded server, without the default name, and with etcd's default
    /// for web pages.
    private static List<String> flags(JsonObject head) {
        return Stream.concat(Stream.of("--cors=*"),
                        head.getAsJsonArray("flags").asList().stream()
                                .map(JsonElement::getAsString))
                .filter(flag -> !flag.startsWith("--name=")).toList();
    }

    /// Reads the steps with an intended difference, and the reason for each.
    private static Map<Integer, String> intended(String scenario) throws IOException {
        Map<Integer, String> steps = new HashMap<>();
        for (String line : Files.readAllLines(RECORDINGS.resolve("intended-differences.tsv"))) {
            String[] columns = line.split("\t");
            if (columns[0].equals(scenario)) {
                steps.put(Integer.parseInt(columns[1]), columns[2]);
            }
        }
        return steps;
    }
}
