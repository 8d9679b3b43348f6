package kv.bench.kube;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Stores the load's objects through a real kube-apiserver. The load shares the CPU cores with the
/// servers, so this class only searches responses for revisions, and does not parse their JSON.
/// Thread-safe.
public final class ApiServerStore implements KubeObjectStore {

    private static final Pattern RESOURCE_VERSION =
            Pattern.compile("\"resourceVersion\":\"(\\d+)\"");
    private static final Pattern CONTINUE_TOKEN = Pattern.compile("\"continue\":\"([^\"]+)\"");
    private static final int HTTP_CONFLICT = 409;
    /// Approximate size of the metadata in a stored object.
    private static final int METADATA_BYTES = 400;

    private final ApiServerProcess server;
    private final List<Watch> watches = new ArrayList<>();

    /// @param server a kube-apiserver that is ready, and has no objects of an earlier load
    public ApiServerStore(ApiServerProcess server) {
        this.server = server;
    }

    private static String path(KubeObjectKind kind) {
        return (kind == KubeObjectKind.LEASES ? "/apis/coordination.k8s.io/v1" : "/api/v1")
                + "/namespaces/default/" + kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void watch(KubeObjectKind kind, LongConsumer changes) {
        watches.add(new Watch(kind, changes, revision(get(path(kind) + "?limit=1").join())));
    }

    @Override
    public CompletableFuture<Long> write(KubeObjectKind kind, long number, long revision) {
        String name = "object-" + number;
        String json = "{\"metadata\":{\"name\":\"" + name + "\""
                + (revision == 0 ? "" : ",\"resourceVersion\":\"" + revision + "\"") + "},"
                + content(kind, number) + "}";
        String object = path(kind) + "/" + name;
        return (revision == 0 ? server.send("POST", path(kind), json)
                : server.send("PUT", object, json))
                .thenCompose(response -> response.statusCode() == HTTP_CONFLICT
                        ? get(object).thenApply(current -> -revision(current))
                        : CompletableFuture.completedFuture(revision(body(response))));
    }

    /// Returns random JSON fields for an object, because kube-apiserver does not write an unchanged
    /// object.
    private static String content(KubeObjectKind kind, long number) {
        byte[] noise = new byte[(kind.valueBytes(number) - METADATA_BYTES) * 3 / 4];
        ThreadLocalRandom.current().nextBytes(noise);
        String text = "\"" + Base64.getEncoder().encodeToString(noise) + "\"";
        return switch (kind) {
            case LEASES -> "\"spec\":{\"leaseDurationSeconds\":40,\"holderIdentity\":" + text + "}";
            case CONFIGMAPS -> "\"data\":{\"content\":" + text + "}";
            case EVENTS -> "\"involvedObject\":{\"kind\":\"Pod\",\"namespace\":\"default\","
                    + "\"name\":\"pod\"},\"type\":\"Normal\",\"message\":" + text;
        };
    }

    @Override
    public CompletableFuture<Long> list(KubeObjectKind kind) {
        return sumPageRevisions(path(kind) + "?limit=" + OBJECTS_PER_PAGE, "", 0);
    }

    private CompletableFuture<Long> sumPageRevisions(String query, String from, long before) {
        return get(query + from).thenCompose(page -> {
            int items = page.indexOf("\"items\":");
            long sum = before + RESOURCE_VERSION.matcher(page).region(items, page.length())
                    .results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
            Matcher next = CONTINUE_TOKEN.matcher(page).region(0, items);
            return next.find()
                    ? sumPageRevisions(query, "&continue="
                            + URLEncoder.encode(next.group(1), StandardCharsets.UTF_8), sum)
                    : CompletableFuture.completedFuture(sum);
        });
    }

    /// Reopens the watches that have ended: kube-apiserver ends a watch that is read too slowly.
    /// Compactions and progress requests are left to kube-apiserver.
    @Override
    public CompletableFuture<?> tick(long second) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (Watch watch : watches) {
            if (watch.end.isDone()) {
                ends.add(watch.end);
                watch.open();
            }
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<String> get(String path) {
        return server.send("GET", path, "").thenApply(ApiServerStore::body);
    }

    private static String body(HttpResponse<String> response) {
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException("kube-apiserver: " + response.body().strip());
        }
        return response.body();
    }

    private static long revision(String json) {
        Matcher found = RESOURCE_VERSION.matcher(json);
        if (!found.find()) {
            throw new IllegalStateException("kube-apiserver sent no revision: " + json);
        }
        return Long.parseLong(found.group(1));
    }

    @Override
    public void close() {
        server.close();
    }

    /// Reads the watch events of one kind of object, on a dedicated thread.
    private final class Watch {

        private final KubeObjectKind kind;
        private final LongConsumer changes;
        private volatile long revision;
        private CompletableFuture<?> end;

        Watch(KubeObjectKind kind, LongConsumer changes, long revision) {
            this.kind = kind;
            this.changes = changes;
            this.revision = revision;
            open();
        }

        void open() {
            end = server.openStream(path(kind) + "?watch=true&resourceVersion=" + revision,
                    HttpResponse.BodyHandlers.ofLines())
                    .thenAcceptAsync(this::read, Thread.ofPlatform().daemon()::start);
        }

        private void read(HttpResponse<Stream<String>> response) {
            try (Stream<String> lines = response.body()) {
                lines.forEach(line -> {
                    revision = revision(line);
                    if (!line.startsWith("{\"type\":\"DELETED\"")) {
                        changes.accept(revision);
                    }
                });
            }
        }
    }
}
