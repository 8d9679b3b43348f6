package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the queries of the Grafana dashboard in a Prometheus that scrapes a member.
@Tag("long")
class DashboardIT {

    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");
    private static final String CONFIG = """
            global: {scrape_interval: 500ms}
            scrape_configs:
              - {job_name: etcd, static_configs: [{targets: ["%s"], labels: {namespace: test}}]}
            """;

    @AutoClose
    private final ReservedPorts ports = new ReservedPorts();
    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();
    @TempDir
    private Path temp;
    private URI api;

    @Test
    void everyQueryHasANumber() throws IOException {
        JsonObject dashboard = JsonParser.parseString(Files.readString(
                ContainerSpec.JLINK.resolve("deploy/dashboard.json"))).getAsJsonObject();
        List<String> queries = objects(dashboard, "panels").stream()
                .filter(panel -> !text(panel, "type").equals("row"))
                .flatMap(panel -> objects(panel, "targets").stream())
                .map(target -> text(target, "expr")).toList();
        assertFalse(queries.isEmpty());
        try (ProcessMember member = ProcessMember.kvd(temp.resolve("data"));
                RunningProcess prometheus = startPrometheus(member)) {
            member.start("--backup-url=" + Files.createDirectory(temp.resolve("backup")).toUri());
            member.rpc().put("_kvd/quotas/a", "{\"keys\":10}");
            prometheus.awaitLine("Server is ready to receive web requests");
            for (String query : queries) {
                prometheus.await("there is a number for " + query, () -> {
                    member.rpc().put("a", "1");
                    assertThrows(StatusRuntimeException.class, () -> member.rpc().put("", "1"));
                    return hasNumber(query);
                });
            }
            assertEquals(List.of("[\"etcd\"]", "[\"test\"]"),
                    objects(dashboard.getAsJsonObject("templating"), "list").stream()
                            .filter(variable -> text(variable, "type").equals("query"))
                            .map(variable -> choices(text(variable, "query"))).toList());
            countsLoadAndRefusals(member);
        }
    }

    private static void countsLoadAndRefusals(ProcessMember member) throws IOException {
        member.rpc().put("a", "1");
        assertTrue(member.metric("kvd_client_load") > 0);
        assertTrue(member.metric("kvd_heaviest_client_load") > 0);
        ExternalCommand limit = LinkedImage.BUILT.kvsh()
                .with("--endpoints", member.clientUrl(), "--command-timeout=60s", "limit");
        limit.succeed("set", "address", "127.0.0.1", "--requests", 0);
        assertThrows(StatusRuntimeException.class, () -> member.rpc().put("a", "2"));
        assertEquals(1, member.metric("kvd_client_limits"));
        assertEquals(1, member.metric("kvd_client_limit_refusals_total"));
        limit.succeed("lift", "--all");
        assertEquals(0, member.metric("kvd_client_limits"));
        assertEquals(1, member.metric("kvd_client_limit_refusals_total"));
    }

    private RunningProcess startPrometheus(ProcessMember member) throws IOException {
        api = ports.reserveUrl().resolve("/api/v1/");
        Files.writeString(temp.resolve("prometheus.yml"),
                CONFIG.formatted(member.clientUrl().getAuthority()));
        return ExternalCommand.of(ExternalProgram.require("prometheus", "prometheus"))
                .inDirectory(temp)
                .start("--config.file=prometheus.yml", "--storage.tsdb.path=series",
                        "--web.listen-address=" + api.getAuthority());
    }

    private boolean hasNumber(String query) {
        return objects(ask("query?query=", query).getAsJsonObject(), "result").stream().anyMatch(
                series -> series.getAsJsonArray("value").get(1).getAsString().matches("\\d.*"));
    }

    /// The values that Grafana would offer for a dashboard variable with this query.
    private String choices(String query) {
        Matcher call = LABEL_VALUES.matcher(query);
        assertTrue(call.matches(), query);
        return ask("label/" + call.group(2) + "/values?match%5B%5D=", call.group(1)).toString();
    }

    /// Sends a query to Prometheus and returns the data. Fails if the query is invalid.
    private JsonElement ask(String path, String query) {
        String filled = query.replace("$job", "etcd").replace("$namespace", "test")
                .replace("$__rate_interval", "1m");
        HttpResponse<String> response = http.sendAsync(HttpRequest.newBuilder(
                api.resolve(path + URLEncoder.encode(filled, StandardCharsets.UTF_8))).build(),
                HttpResponse.BodyHandlers.ofString()).join();
        assertEquals(200, response.statusCode(), query + ": " + response.body());
        return JsonParser.parseString(response.body()).getAsJsonObject().get("data");
    }

    private static List<JsonObject> objects(JsonObject owner, String name) {
        return owner.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static String text(JsonObject owner, String name) {
        return owner.get(name).getAsString();
    }
}
