package kv.integration.health;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.RunningProcess;

/// A Prometheus with kvd's alert rules, in which a minute of the rules takes two seconds. No
/// duration exceeds ten such minutes, so that the alerts on past events end soon.
final class ScaledPrometheus implements AutoCloseable {

    static final long MINUTE_MS = 2_000L * Await.TIMEOUT_FACTOR;

    private static final int MAX_MINUTES = 10;
    private static final Path RULES =
            Path.of(System.getProperty("kvd.root"), "jlink/deploy/alerts.yaml");
    private static final Pattern DURATION = Pattern.compile("(?<=for: |\\[|offset )(\\d+)([mhd])");
    private static final Map<String, Integer> MINUTES = Map.of("m", 1, "h", 60, "d", 1_440);

    private final Path folder;
    private final URI url;
    private final RunningProcess process;

    ScaledPrometheus(Path folder, URI url, List<URI> targets) throws IOException {
        this.folder = Files.createDirectory(folder);
        this.url = url;
        Files.writeString(folder.resolve("rules.yaml"), DURATION.matcher(Files.readString(RULES))
                .replaceAll(time -> MINUTE_MS * Math.min(MAX_MINUTES,
                        Long.parseLong(time.group(1)) * MINUTES.get(time.group(2))) + "ms"));
        Files.writeString(folder.resolve("prometheus.yml"), """
                global: {scrape_interval: %1$dms, evaluation_interval: %1$dms}
                rule_files: [rules.yaml]
                scrape_configs: [{job_name: kube-etcd, file_sd_configs: [{files: [targets.yaml]}]}]
                """.formatted(MINUTE_MS / 2));
        scrape(targets);
        process = ExternalCommand.of(ExternalProgram.require("prometheus", "prometheus"))
                .inDirectory(folder).start("--config.file=prometheus.yml",
                        "--storage.tsdb.path=series", "--web.listen-address=" + url.getAuthority());
    }

    /// Replaces the targets of the job.
    void scrape(List<URI> targets) throws IOException {
        Files.move(Files.writeString(folder.resolve("next"), "- targets: " + targets.stream()
                        .map(target -> "'" + target.getAuthority() + "'").toList()),
                folder.resolve("targets.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    /// The values of a label in the result of a query.
    List<String> query(String query, String label) throws IOException {
        process.awaitLine("Server is ready to receive web requests");
        String json = ExternalCommand.of(ExternalProgram.require("curl", "curl"), "-sf")
                .succeed(url.resolve("/api/v1/query"), "--data-urlencode", "query=" + query);
        return JsonParser.parseString(json).getAsJsonObject().getAsJsonObject("data")
                .getAsJsonArray("result").asList().stream().map(series -> series.getAsJsonObject()
                        .getAsJsonObject("metric").get(label).getAsString()).toList();
    }

    /// The names of the firing alerts whose severity matches a pattern.
    List<String> firing(String severity) throws IOException {
        return query("ALERTS{alertstate='firing', severity=~'" + severity + "'}", "alertname");
    }

    @Override
    public void close() {
        process.kill();
    }
}
