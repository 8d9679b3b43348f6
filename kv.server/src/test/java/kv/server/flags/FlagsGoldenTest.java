package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.text.GoDuration;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares 640 command lines, environments and configuration files with etcd 3.7.1, but only for
/// the settings, not for the start itself. Errors must have the same exit code and text, and a
/// successful start the same configuration.
class FlagsGoldenTest {

    private static final Path CASES = Path.of(
            System.getProperty("kvd.root", ".."), "tests/golden/ops/config-cases.jsonl");
    private static final Gson GSON = new Gson();

    /// Prefixes of etcd's errors that come not from flags but from files, sockets or the bootstrap.
    private static final List<String> LATER = List.of("discovery failed: ", "listener failed: ",
            "bootstrap failed: ", "failed to list data directory: ",
            "failed to verify flags: open sink \"/", "failed to verify flags: can't find journal",
            "failed to get client self-signed certs",
            "file descriptor limit", "invalid datadir", "panic: v2 http proxy",
            "panic: failed to open database");

    /// etcd's message contains a type of its Go code. kvd's message contains the file, the line and
    /// the key instead.
    private static final String WRONG_TYPE = "failed to verify flags: error unmarshaling JSON";

    private static final String BAD_SYNTAX = "failed to verify flags: error converting YAML";

    record Case(JsonObject json) {

        private String get(String name) {
            return json.has(name) ? json.get(name).getAsString() : "";
        }

        @Override
        public String toString() {
            return get("id");
        }

        List<String> arguments() {
            return json.getAsJsonArray("args").asList().stream()
                    .map(JsonElement::getAsString).toList();
        }

        Map<String, String> environment() {
            Map<String, String> environment = new TreeMap<>();
            if (json.has("env")) {
                json.getAsJsonObject("env").asMap().forEach(
                        (name, value) -> environment.put(name, value.getAsString()));
            }
            return environment;
        }
    }

    @TempDir
    private static Path directory;

    static Stream<Case> cases() throws IOException {
        return Files.readAllLines(CASES).stream()
                .map(line -> line.replace("${CERTS}", "<DIR>/certs").replace("${DIR}", "<DIR>"))
                .map(line -> new Case(GSON.fromJson(
                        line.replace("<DIR>", directory.toString()), JsonObject.class)))
                .filter(given -> !given.get("id").startsWith("gateway")
                        && !given.get("id").startsWith("grpc-proxy"))
                .toList().stream();
    }

    /// Reads the intended differences: the name of a case and the reason.
    private static Map<String, String> differences() throws IOException {
        return Files.readAllLines(CASES.resolveSibling("config-differences.tsv")).stream().skip(1)
                .map(line -> line.split("\t")).collect(Collectors.toMap(row -> row[0],
                        row -> row[1]));
    }

    @Test
    void intendedDifferencesExist() throws IOException {
        Set<String> known = cases().map(Case::toString).collect(Collectors.toSet());
        assertEquals(Set.of(), differences().keySet().stream()
                .filter(id -> !known.contains(id)).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void isHandledLikeInEtcd(Case given) throws IOException {
        if (differences().containsKey(given.get("id"))) {
            assertThrows(AssertionError.class, () -> check(given), "no longer differs from etcd");
        } else {
            check(given);
        }
    }

    private static void check(Case given) throws IOException {
        Files.deleteIfExists(directory.resolve("etcd.yaml"));
        if (given.json().has("config")) {
            Files.writeString(directory.resolve("etcd.yaml"), given.get("config"));
        }
        Flags.Request request;
        try {
            request = Flags.read(given.arguments(), given.environment());
        } catch (RefusedStart e) {
            compare(given, e);
            return;
        }
        switch (request) {
            case Flags.Request.Print print -> compare(given, print);
            case Flags.Request.Run run -> compare(given, run.config());
        }
    }

    private static void compare(Case given, RefusedStart refusal) {
        assertEquals("refuses", given.get("outcome"), refusal.reason());
        assertEquals("1", given.get("exit"), refusal.reason());
        String key = given.get("key");
        String told = refusal.getMessage() + ": " + refusal.reason();
        if (key.startsWith(WRONG_TYPE)) {
            String name = key.replaceFirst(".*field .*?([a-z0-9-]+) of type.*", "$1");
            assertTrue(told.contains(", line ")
                    && (name.equals(key) || told.contains(name)), () -> key + "\nbut: " + told);
            return;
        }
        if (key.startsWith(BAD_SYNTAX)) {
            String line = key.replaceFirst(".*(line [0-9]+):.*", "$1");
            assertTrue(told.contains(line + ": "), () -> key + "\nbut: " + told);
            return;
        }
        assertTrue(key.equals(refusal.getMessage())
                || key.equals(refusal.getMessage() + ": " + refusal.reason()),
                () -> key + "\nbut: " + refusal.getMessage() + ": " + refusal.reason());
    }

    private static void compare(Case given, Flags.Request.Print print) {
        if (print.exitCode() == 0) {
            assertEquals("exits", given.get("outcome"));
            return;
        }
        assertEquals("2", given.get("exit"), print.err());
        String text = given.get("key").replaceFirst("^panic: ", "");
        assertEquals(text, print.err().lines().findFirst().orElse(""));
    }

    private static void compare(Case given, ServerConfig config) {
        if (given.get("outcome").equals("refuses")) {
            assertTrue(LATER.stream().anyMatch(given.get("key")::startsWith), given.get("key"));
        }
        if (given.json().has("effective")) {
            Map<String, String> ours = effective(config);
            JsonObject effective = given.json().getAsJsonObject("effective");
            boolean restarted = effective.has("member-initialized");
            effective.asMap().forEach((name, value) -> {
                if (ours.containsKey(name) && !(restarted && name.startsWith("initial-cluster"))) {
                    assertEquals(text(value), ours.get(name), name);
                }
            });
        }
    }

    private static String text(JsonElement value) {
        return value.isJsonArray()
                ? value.getAsJsonArray().asList().stream().map(JsonElement::getAsString)
                        .collect(Collectors.joining(","))
                : value.getAsString();
    }

    private static Map<String, String> effective(ServerConfig config) {
        return Map.ofEntries(
                Map.entry("name", config.member().name()),
                Map.entry("data-dir", config.member().dataDirectory().toString()),
                Map.entry("snapshot-count", "" + config.member().snapshotCount()),
                Map.entry("listen-peer-urls", join(config.listen().peer())),
                Map.entry("listen-client-urls", join(config.listen().client())),
                Map.entry("listen-metrics-urls", join(config.listen().metrics())),
                Map.entry("initial-advertise-peer-urls", join(config.cluster().advertisePeer())),
                Map.entry("advertise-client-urls", join(config.cluster().advertiseClient())),
                Map.entry("initial-cluster-token", config.cluster().token()),
                Map.entry("quota-backend-bytes", "" + config.limits().quotaBytes()),
                Map.entry("max-request-bytes", "" + config.limits().maxRequestBytes()),
                Map.entry("max-concurrent-streams", "" + config.limits().maxConcurrentStreams()),
                Map.entry("auto-compaction-mode",
                        config.compaction().mode().name().toLowerCase(Locale.ROOT)),
                Map.entry("auto-compaction-retention",
                        GoDuration.format(Duration.ofNanos(config.compaction().retention()))),
                Map.entry("max-learners", "" + config.limits().maxLearners()),
                Map.entry("pre-vote", "" + config.timing().preVote()),
                Map.entry("host-whitelist", sorted(config.listen().hostWhitelist())),
                Map.entry("cors", sorted(config.listen().corsOrigins())));
    }

    private static String sorted(Set<String> words) {
        return words.stream().sorted().collect(Collectors.joining(","));
    }

    private static String join(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }
}
