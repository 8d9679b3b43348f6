package kv.integration.start;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kv.harness.ExternalCommand;
import kv.harness.PemCertificate;
import kv.harness.PemCertificate.Algorithm;

/// Runs the recorded cases one after the other, and returns those whose result differs from
/// etcd's, unless `start-differences.tsv` lists the difference. Skips the cases in
/// `config-differences.tsv`, which `FlagsGoldenTest` checks, and two that need a second user.
final class RecordedStarts {

    private RecordedStarts() {
    }

    /// An intended difference.
    ///
    /// @param outcome what kvd does
    /// @param text part of its output
    private record Difference(String outcome, String text) {
    }

    /// @param directory an empty one
    /// @param names a pattern for the names of the cases
    static String run(Path directory, String names) throws IOException {
        Path recorded = Path.of(System.getProperty("kvd.root"), "tests/golden/ops");
        Map<String, Difference> differences = differences(recorded);
        StringBuilder problems = new StringBuilder();
        Path certificates = createCertificates(directory.resolve("certs"));
        try (var notices = ReadyNotices.open(directory.resolve("notify"))) {
            for (JsonObject json : cases(recorded, names)) {
                String name = json.get("id").getAsString();
                Difference difference = differences.get(name);
                Start start = new RecordedStart(json, directory.resolve(name), certificates,
                        notices).run(difference == null && outcome(json).equals("waits"));
                String problem = problem(json, start, difference);
                if (!problem.isEmpty()) {
                    problems.append(name + ": " + problem + "\n" + start.lastLine() + "\n");
                }
            }
        }
        return problems.toString();
    }

    /// Creates certificates and keys under the names that the cases use.
    private static Path createCertificates(Path folder) throws IOException {
        PemCertificate authority =
                PemCertificate.authority(folder.resolve("ca.pem"), Algorithm.RSA);
        String hosts = "DNS:localhost,IP:127.0.0.1";
        authority.issue("server.pem", "/O=kvd", hosts);
        authority.issue("client.pem", "/CN=root", hosts);
        authority.issue("peer.pem", "/O=kvd", hosts);
        ExternalCommand.script("""
                openssl genrsa -out jwt.key 2048
                openssl rsa -in jwt.key -pubout -out jwt.pub
                openssl ecparam -name prime256v1 -genkey -noout -out ec.key
                openssl ec -in ec.key -pubout -out ec.pub
                echo a-secret-of-more-than-thirty-two-bytes >hs.key
                echo garbage >garbage.pem
                : >index
                printf '[ca]\\ndefault_ca=d\\n[d]\\ndatabase=index\\ndefault_md=sha256\\n' >ca.cnf
                openssl ca -config ca.cnf -gencrl -crldays 30 -keyfile ca.key -cert ca.pem \\
                  -out empty.crl
                """).inDirectory(folder).succeed();
        return folder;
    }

    private static List<JsonObject> cases(Path recorded, String names) throws IOException {
        Set<String> elsewhere = Files.readAllLines(recorded.resolve("config-differences.tsv"))
                .stream().map(line -> line.split("\t")[0]).collect(Collectors.toSet());
        return Files.readAllLines(recorded.resolve("config-cases.jsonl")).stream()
                .map(line -> new Gson().fromJson(line, JsonObject.class))
                .filter(json -> json.get("id").getAsString().matches(names)
                        && !elsewhere.contains(json.get("id").getAsString())
                        && !json.has("user")).toList();
    }

    /// What the image did with a configuration.
    ///
    /// @param outcome `starts`, `waits` (neither ready nor ended), `exits` or `refuses`
    /// @param code its exit code if it ended itself, otherwise 0
    /// @param output everything that it has printed
    record Start(String outcome, int code, String output) {

        private String lastLine() {
            return output.lines().reduce("", (before, line) -> line);
        }
    }

    private static Map<String, Difference> differences(Path recorded) throws IOException {
        Map<String, Difference> differences = new HashMap<>();
        for (String line : Files.readAllLines(recorded.resolve("start-differences.tsv"))) {
            String[] row = line.split("\t");
            differences.put(row[0], new Difference(row[1], row[2]));
        }
        return differences;
    }

    private static String outcome(JsonObject json) {
        return json.get("outcome").getAsString();
    }

    private static String problem(JsonObject json, Start start, Difference difference) {
        String output = start.output().replace("\\\"", "\"");
        if (difference != null) {
            return start.outcome().equals(difference.outcome())
                    && output.contains(difference.text()) ? "" : "no longer " + difference;
        }
        String outcome = outcome(json);
        if (!outcome.equals(start.outcome())) {
            return "etcd " + outcome + ", kvd " + start.outcome();
        }
        if (outcome.equals("refuses") && json.get("exit").getAsInt() != start.code()) {
            return "exit code " + start.code();
        }
        String key = json.has("key") && outcome.equals("refuses")
                ? json.get("key").getAsString() : "";
        // The part before the first colon is in a separate field, and often the same for all.
        String reason = key.substring(key.indexOf(": ") + 1).strip();
        return output.contains(key) || output.contains(reason) ? "" : "etcd says: " + key;
    }
}
