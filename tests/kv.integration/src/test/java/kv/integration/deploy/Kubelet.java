package kv.integration.deploy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import kv.harness.Await;

/// Stands in for the scheduler and the kubelet: runs the pods of a [ControlPlane] on a [Node], and
/// serves their logs. The real controllers decide which pods exist. Thread-safe.
final class Kubelet implements AutoCloseable {

    static final int POLL_MS = 200;
    private static final int PORT = 10250;
    private static final String NODE = """
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node"},
             "status": {"addresses": [{"type": "InternalIP", "address": "%s"}]}}
            """.formatted(Node.ADDRESS);

    private final ControlPlane api;
    private final Function<Manifest, Pod> create;
    /// The newest pod of each name.
    private final Map<String, Pod> pods = new ConcurrentHashMap<>();
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    private final HttpsServer logs;
    private volatile boolean closed;

    /// @param directory the parent of the folders that are created for the pods' volumes
    /// @param service the writer, which is notified when a member becomes ready or unready
    Kubelet(ControlPlane api, Node node, Path directory, SteadyWriter service) throws IOException {
        this.api = api;
        create = pod -> new Pod(api, node, new PodInputs(api, pod, directory), service);
        api.shell("kubectl create --validate=false --filename -").reading(NODE).succeed();
        logs = HttpsServer.create(new InetSocketAddress(Node.ADDRESS, PORT), 0);
        logs.setHttpsConfigurator(new HttpsConfigurator(api.tls()));
        logs.createContext("/containerLogs/default/", exchange -> {
            try (exchange) {
                Pod pod = pod(exchange.getRequestURI().getPath().split("/")[3]);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(pod.log().getBytes(StandardCharsets.UTF_8));
            }
        });
        logs.start();
        threads.execute(() -> {
            while (!closed) {
                follow();
                Await.pause(POLL_MS);
            }
            pods.values().forEach(Pod::delete);
        });
    }

    private void follow() {
        Set<String> wanted = new HashSet<>();
        for (Manifest object : api.get("pods").list("items")) {
            String name = object.text("metadata.name");
            if (!object.has("metadata.deletionTimestamp")) {
                wanted.add(object.text("metadata.uid"));
            }
            if (!object.has("spec.nodeName") && !held.contains(name)) {
                Pod pod = create.apply(object);
                if (pod.bind()) {
                    Optional.ofNullable(pods.put(name, pod)).ifPresent(Pod::delete);
                    threads.execute(pod::run);
                }
            }
        }
        pods.values().stream().filter(pod -> !wanted.contains(pod.uid())).forEach(Pod::delete);
    }

    /// Keeps new pods with this name unscheduled until [#release] is called.
    void hold(String name) {
        held.add(name);
    }

    void release(String name) {
        held.remove(name);
    }

    /// @return the newest pod with this name; null if no such pod has been on the node
    Pod pod(String name) {
        return pods.get(name);
    }

    List<Pod> ready() {
        return pods.values().stream().filter(Pod::ready).toList();
    }

    /// The last log lines of all pods, for the message of a failure.
    String describe() {
        return new TreeMap<>(pods).entrySet().stream().filter(pod -> !pod.getValue().deleted())
                .map(pod -> "\n--- " + pod.getKey() + "\n" + pod.getValue().tail())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        closed = true;
        pods.values().forEach(Pod::crash);
        threads.close();
        logs.stop(0);
    }
}
