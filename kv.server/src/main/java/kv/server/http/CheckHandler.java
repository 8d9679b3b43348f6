package kv.server.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kv.api.report.IntegrityReport;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.RunningMember;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.transport.http.PlainText;

/// `/livez` and `/readyz`. The path itself runs all its checks, and a path below it only one, such
/// as `/readyz/linearizable_read`. `?verbose` lists every check, `?exclude=NAME` skips one. Lines
/// are sorted by name; etcd's order is random. A check that etcd lacks needs `?include=NAME`,
/// except that of [DataReadiness], which is listed only if it fails.
public final class CheckHandler implements HttpHandler {

    private static final Log LOG = Log.of(CheckHandler.class);
    private static final String PEER_PORT = "peer_port";

    private final String path;
    private final SortedMap<String, Supplier<CompletableFuture<Void>>> checks;
    private final Optional<DataReadiness> data;
    private final MetricRegistry metrics;
    /// What counts a result, by the name of its check.
    private final Map<String, Runnable> successes = new ConcurrentHashMap<>();
    private final Map<String, Runnable> failures = new ConcurrentHashMap<>();

    private CheckHandler(
            String path, SortedMap<String, Supplier<CompletableFuture<Void>>> checks,
            Optional<DataReadiness> data, MetricRegistry metrics) {
        this.data = data;
        this.path = path;
        this.checks = checks;
        this.metrics = metrics;
    }

    /// Creates the handler of `/livez`. The check succeeds if the member can read its own state,
    /// even without a leader, or is replacing that state by a snapshot.
    public static CheckHandler live(RunningMember member, MetricRegistry metrics) {
        return new CheckHandler("/livez",
                new TreeMap<>(Map.of("serializable_read", member::probeLiveness)),
                Optional.empty(), metrics);
    }

    /// Creates the handler of `/readyz`. The check succeeds if the member can serve all requests.
    ///
    /// @param replica whether the member can do that as a learner too
    /// @param serves returns whether the client port is served; a metrics port opens earlier
    public static CheckHandler ready(RunningMember member, boolean replica, BooleanSupplier serves,
            MetricRegistry metrics) {
        return new CheckHandler("/readyz", new TreeMap<>(Map.of(
                "data_corruption", () -> unless(
                        member.alarms().contains("CORRUPT"), "alarm activated: CORRUPT"),
                "serializable_read", () -> member.probe(true),
                "linearizable_read", () -> read(member, serves.getAsBoolean()),
                "non_learner", () -> unless(
                        member.learner() && !replica, "not supported for learner"))),
                Optional.of(new DataReadiness(member::withholdsData,
                        member.wasContradictedAtStart(), Clock.SYSTEM::nowNs)), metrics);
    }

    /// Adds the check `peer_port`. A member gets a quorum over the connections that it opens
    /// itself, so the other checks pass even if nobody can connect to it.
    public CheckHandler withPeerPort(BooleanSupplier reached) {
        var all = new TreeMap<>(checks);
        all.put(PEER_PORT, () -> unless(!reached.getAsBoolean(),
                "no other voter has connected to this member's peer URL"));
        return new CheckHandler(path, all, data, metrics);
    }

    /// @param served holds for the time of the request, like the other checks. The read may wait
    ///     for a snapshot, before which a member does not even know that it is a learner
    private static CompletableFuture<Void> read(RunningMember member, boolean served) {
        return member.probe(false)
                .thenCompose(nothing -> unless(!served, "not ready to serve client requests"));
    }

    private static CompletableFuture<Void> unless(boolean failed, String reason) {
        return failed ? CompletableFuture.failedFuture(new IllegalStateException(reason))
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(path);
    }

    @Override
    public void handle(HttpExchange exchange) {
        Optional<Set<String>> chosen = chosen(exchange);
        if (chosen.isEmpty()) {
            PlainText.notFound(exchange);
        } else if (!exchange.method().equals("GET")) {
            PlainText.methodNotAllowed(exchange, "GET");
        } else {
            run(exchange, chosen.get());
        }
    }

    private Optional<Set<String>> chosen(HttpExchange exchange) {
        if (!exchange.path().equals(path)) {
            String name = exchange.path().substring(path.length() + 1);
            return checks.containsKey(name) ? Optional.of(Set.of(name)) : Optional.empty();
        }
        List<String> excluded = exchange.query().getOrDefault("exclude", List.of());
        if (!checks.keySet().containsAll(excluded)) {
            LOG.warn("some health checks cannot be excluded", "missing-health-checks",
                    excluded.stream().filter(name -> !checks.containsKey(name)).toList());
        }
        List<String> included = exchange.query().getOrDefault("include", List.of());
        return Optional.of(checks.keySet().stream()
                .filter(name -> !name.equals(PEER_PORT) || included.contains(name))
                .filter(name -> !excluded.contains(name)).collect(Collectors.toSet()));
    }

    private void run(HttpExchange exchange, Set<String> chosen) {
        Map<String, CompletableFuture<Void>> running = new LinkedHashMap<>();
        checks.forEach((name, check) -> {
            if (chosen.contains(name)) {
                running.put(name, check.get());
            }
        });
        CompletableFuture.allOf(running.values().toArray(CompletableFuture[]::new))
                .whenComplete((all, failure) -> answer(exchange, running));
    }

    private void answer(HttpExchange exchange, Map<String, CompletableFuture<Void>> done) {
        var lines = new StringBuilder();
        boolean healthy = true;
        for (Map.Entry<String, CompletableFuture<Void>> check : done.entrySet()) {
            Optional<String> failure = check.getValue()
                    .handle((ok, thrown) -> Optional.ofNullable(thrown).map(Probes::reason)).join();
            count(check.getKey(), failure.isEmpty());
            healthy &= failure.isEmpty();
            lines.append(failure.map(reason -> "[-]" + check.getKey() + " failed: " + reason)
                    .orElse("[+]" + check.getKey() + " ok")).append('\n');
        }
        boolean mayEndStartup =
                healthy && exchange.path().equals(path) && exchange.query().isEmpty();
        if (data.filter(check -> check.fails(mayEndStartup)).isPresent()) {
            healthy = false;
            lines.append("[-]data_agreement failed: " + IntegrityReport.DATA_WITHHELD + "\n");
        }
        if (healthy) {
            boolean verbose = exchange.query().containsKey("verbose");
            exchange.respond(200, headers(),
                    ((verbose ? lines : "") + "ok\n").getBytes(StandardCharsets.UTF_8));
        } else {
            LOG.warn("Health check error", "path", path, "reason", lines.toString().strip());
            PlainText.error(exchange, 503, lines.toString());
        }
    }

    private static Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        return headers;
    }

    /// Counts a check. Its series is registered at the first check, as in etcd.
    private void count(String name, boolean success) {
        (success ? successes : failures)
                .computeIfAbsent(name, first -> register(name, success)).run();
    }

    /// Returns the action that counts one result of a check.
    private Runnable register(String name, boolean success) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("type", path.substring(1));
        labels.put("name", name);
        MetricRegistry.Gauge last = metrics.gauge(
                "etcd_server_healthcheck", "The result of each kind of healthcheck.", labels);
        labels.put("status", success ? "success" : "error");
        MetricRegistry.Counter total = metrics.counter("etcd_server_healthchecks_total",
                "The total number of each kind of healthcheck.", labels);
        return () -> {
            last.set(success ? 1 : 0);
            total.increment();
        };
    }
}
