package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.server.flags.table.FileKeys;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import org.junit.jupiter.api.Test;

/// Compares the flags and metrics of etcd 3.7.1 with kvd's, and checks that
/// `docs/reference/etcd-table.md` shows the result. `-Dkvd.rewrite=true` writes that file.
///
/// A row says "same" only if `tested-effects.tsv` names a test that shows the effect.
class EtcdTableTest {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root", ".."));
    private static final Path RECORDED = ROOT.resolve("tests/golden/ops");
    private static final String EFFECTS = "tested-effects.tsv";

    /// Metrics whose names are composed at run time, and the part of the name that the source code
    /// contains.
    private static final Map<String, String> COMPOSED = Map.of(
            "etcd_mvcc_(delete|put|range|txn)_total", "\"etcd_mvcc_\"",
            "etcd_network_snapshot_(receive|send)_.*", "\"etcd_network_snapshot_\"",
            "process_(max_fds|open_fds|virtual_memory_bytes|cpu_seconds_total"
                    + "|resident_memory_bytes|start_time_seconds)", "new StandardExports()");

    private static List<String[]> rows(String file) throws IOException {
        return Files.readAllLines(RECORDED.resolve(file)).stream().skip(1)
                .map(line -> line.split("\t", -1)).toList();
    }

    private static String code() throws IOException {
        var code = new StringBuilder();
        for (String folder : List.of("kv.api", "kv.member", "kv.server", "kv.daemon", "kv.store",
                "kv.transport", "plugins")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")
                        && path.toString().contains("/src/main/")).toList()) {
                    code.append(Files.readString(file));
                }
            }
        }
        return code.toString();
    }

    private static String verdict(String name, String untested) throws IOException {
        return rows(EFFECTS).stream().filter(row -> row[0].equals(name)).findFirst()
                .map(row -> row.length > 2 ? "[differs](differences.md)" : "same")
                .orElse(untested);
    }

    private static String flag(String[] recorded) throws IOException {
        Optional<Flag> known = FlagTable.find(recorded[0]);
        assertTrue(known.isPresent(), recorded[0]);
        Flag flag = known.get();
        if (!recorded[2].isEmpty()) {
            assertEquals(recorded[2], FileKeys.of(flag.name()));
        }
        return switch (flag.treatment()) {
            case SERVED, FORMER -> flag.difference().isEmpty()
                    ? verdict("--" + flag.name(), "implemented; no test of the effect is listed")
                    : "differs: " + flag.difference();
            case WITHOUT_EFFECT -> "no effect: " + flag.difference();
            case LEGACY -> "ignored, as in etcd";
        };
    }

    private static String metric(String name, String code) throws IOException {
        if (name.startsWith("etcd_grpc_proxy_")) {
            return "absent: they measure the gRPC proxy, not a member";
        }
        boolean present = code.contains('"' + name + '"') || COMPOSED.entrySet().stream()
                .anyMatch(entry -> name.matches(entry.getKey())
                        && code.contains(entry.getValue()));
        Optional<String> absent = rows("metric-differences.tsv").stream()
                .filter(row -> name.matches(row[0])).map(row -> row[1]).findFirst();
        assertEquals(present, absent.isEmpty(), name);
        return absent.map(reason -> "absent: " + reason)
                .orElse(verdict(name, "present; value not tested"));
    }

    private static String table() throws IOException {
        String code = code();
        String text = """
                # Flags and metrics of etcd 3.7

                Written by `EtcdTableTest`. [Flags of the server](flags.md) lists all flags, \
                including kvd's own.

                Search this page for a name. "Same" means that a test shows the effect of the flag \
                or the value of the metric.
                `tests/golden/ops/tested-effects.tsv` names that test. For the other flags no such \
                test is listed, although tests may use them.
                """;
        Map<String, List<String>> flags = new TreeMap<>();
        Map<String, List<String>> keys = new TreeMap<>();
        for (String[] row : rows("flags-3.7.1.tsv")) {
            add(flags, flag(row), "--" + row[0]);
            if (!row[2].equals(row[0])) {
                add(keys, row[2].isEmpty() ? "none" : '`' + row[2] + '`', "--" + row[0]);
            }
        }
        Map<String, List<String>> metrics = new TreeMap<>();
        for (String[] row : rows("metrics-3.7.1.tsv")) {
            add(metrics, metric(row[0], code), row[0]);
        }
        return text + section("Flags", "In kvd | Flags", flags)
                + section("Metrics", "In kvd | Metrics", metrics)
                + section("Keys of the configuration file that are not the name of their flag",
                        "Key | Flags", keys);
    }

    private static void add(Map<String, List<String>> groups, String group, String name) {
        groups.computeIfAbsent(group, absent -> new ArrayList<>()).add('`' + name + '`');
    }

    private static String section(String title, String head, Map<String, List<String>> groups) {
        var text = new StringBuilder("\n## " + title + "\n\n| " + head + " |\n|---|---|\n");
        groups.forEach((group, names) ->
                text.append("| " + group + " | " + String.join(", ", names) + " |\n"));
        return text.toString();
    }

    @Test
    void everyNamedTestExists() throws IOException {
        Map<String, List<Path>> tests = new HashMap<>();
        for (String folder : List.of("kv.member", "kv.server", "kv.daemon", "kv.store",
                "kv.transport", "plugins", "tests/kv.integration")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                files.filter(path -> path.toString().contains("/src/test/")).forEach(path -> tests
                        .computeIfAbsent(path.getFileName().toString(), absent -> new ArrayList<>())
                        .add(path));
            }
        }
        for (String[] row : rows(EFFECTS)) {
            String[] test = row[1].split("#");
            var code = new StringBuilder();
            for (Path file : tests.getOrDefault(test[0] + ".java", List.of())) {
                code.append(Files.readString(file));
            }
            assertTrue(code.indexOf("void " + test[1] + "(") >= 0, row[1] + " is gone; name"
                    + " another test of " + row[0] + " in " + EFFECTS + ", or remove the row");
        }
    }

    @Test
    void theDocumentedTableIsCurrent() throws IOException {
        Path file = ROOT.resolve("docs/reference/etcd-table.md");
        if (Boolean.getBoolean("kvd.rewrite")) {
            Files.writeString(file, table());
        }
        assertEquals(table().lines().collect(Collectors.toList()), Files.readAllLines(file),
                "run this test with -Dkvd.rewrite=true");
    }
}
