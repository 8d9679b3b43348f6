package kv.integration.deploy;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the alert rules for Prometheus.
@Tag("slow")
class AlertRulesIT {

    private static final Path RULES = ContainerSpec.JLINK.resolve("deploy/alerts.yaml");
    private static final Path CASES = RULES.resolveSibling("alerts.test.yaml");
    /// Matches a metric in a PromQL expression: a name with an underscore that is not a function.
    private static final Pattern METRIC = Pattern.compile("\\b[a-z]+_\\w+\\b(?!\\()");
    private static final String LABELS = "\\{[^}]*}|(by|without|ignoring|group_left) \\([^)]*\\)";

    @Test
    void eachLinksToItsSectionOfTheManual() throws IOException {
        List<String> names = rules().stream().map(rule -> rule.text("alert")).toList();
        assertEquals(names, Files.readAllLines(ContainerSpec.JLINK.resolveSibling("docs/alerts.md"))
                .stream().filter(line -> line.startsWith("## ")).map(line -> line.substring(3))
                .toList());
        assertEquals(names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList(),
                Pattern.compile("runbook: docs/alerts.md#(.*)").matcher(Files.readString(RULES))
                        .results().map(link -> link.group(1)).toList());
    }

    @Test
    void allSelectTheSameJobs() throws IOException {
        for (ManifestPart rule : rules()) {
            assertEquals(Set.of("job=~\"kvd|.*etcd.*\""), Pattern.compile("job=[^,}]*")
                    .matcher(rule.text("expr")).results().map(MatchResult::group).collect(toSet()));
        }
    }

    @Test
    void passTheirCases() throws IOException {
        ExternalCommand.of(ExternalProgram.require("promtool", "prometheus"))
                .succeed("test", "rules", CASES);
    }

    @Test
    void eachFiresInACase() throws IOException {
        Set<String> firing = read(CASES).list("tests").stream()
                .flatMap(test -> test.list("alert_rule_test").stream())
                .filter(check -> !check.list("exp_alerts").isEmpty())
                .map(check -> check.text("alertname")).collect(toSet());
        assertEquals(rules().stream().map(rule -> rule.text("alert")).collect(toSet()), firing);
    }

    @Test
    void useOnlyMetricsThatAMemberExports(@TempDir Path directory, @TempDir Path backups)
            throws IOException {
        Set<String> used = new TreeSet<>();
        rules().forEach(rule -> METRIC.matcher(rule.text("expr").replaceAll(LABELS, "")).results()
                .map(MatchResult::group).forEach(used::add));
        assertFalse(used.isEmpty());
        try (var server = ProcessMember.kvd(directory).start("--peer-auto-tls",
                "--listen-peer-urls", "https://127.0.0.1:0", "--verify-files-interval=1h",
                "--backup-url=" + backups.toUri())) {
            server.rpc().put("_kvd/quotas/a", "{\"keys\":10}");
            Await.until("the prefix is counted",
                    () -> server.metrics().contains("kvd_prefix_quota_used{"));
            server.rpc().unary("etcdserverpb.Maintenance/Alarm", AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(AlarmType.NOSPACE)
                    .build(), AlarmResponse.getDefaultInstance());
            server.metrics().lines().forEach(sample -> used.remove(sample.split("[ {]")[0]));
        }
        assertEquals(Set.of(), used);
    }

    private static List<ManifestPart> rules() throws IOException {
        return read(RULES).list("groups").getFirst().list("rules");
    }

    private static ManifestPart read(Path file) throws IOException {
        return ManifestPart.parse(Files.readString(file)).getFirst();
    }
}
