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

/// Stands in for the scheduler and the kubelet: runs the pods of a [ControlPlane] on a
/// [ContainerHost], and serves their logs. The real controllers decide which pods exist.
/// Thread-safe.
final class FakeKubelet implements AutoCloseable {

    static final int POLL_MS = 200;
    private static final int PORT = 10250;
    private static final String NODE = """
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node"},
             "status": {"addresses": [{"type": "InternalIP", "address": "%s"}]}}
            """.formatted(ContainerHost.ADDRESS);

    private final ControlPlane api;
    private final Function<ManifestPart, ScheduledPod> podFactory;
    /// The newest pod of each name.
    private final Map<String, ScheduledPod> pods = new ConcurrentHashMap<>();
    private final Set<String> heldPodNames = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    private final HttpsServer logServer;
    private volatile boolean closed;

    /// @param directory the parent of the folders that are created for the pods' volumes
    /// @param service the writer, which is notified when a member becomes ready or unready
    FakeKubelet(ControlPlane api, ContainerHost node, Path directory, SteadyWriter service)
            throws IOException {
        this.api = api;
        podFactory =
                pod -> new ScheduledPod(api, node, new PodInputs(api, pod, directory), service);
        api.shell("kubectl create --validate=false --filename -").withInput(NODE).succeed();
        logServer = HttpsServer.create(new InetSocketAddress(ContainerHost.ADDRESS, PORT), 0);
        logServer.setHttpsConfigurator(new HttpsConfigurator(api.tls()));
        logServer.createContext("/containerLogs/default/", exchange -> {
            try (exchange) {
                ScheduledPod pod = pod(exchange.getRequestURI().getPath().split("/")[3]);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(pod.log().getBytes(StandardCharsets.UTF_8));
            }
        });
        logServer.start();
        threads.execute(() -> {
            while (!closed) {
                syncPods();
                Await.pause(POLL_MS);
            }
            pods.values().forEach(ScheduledPod::delete);
        });
    }

    private void syncPods() {
        Set<String> wanted = new HashSet<>();
        for (ManifestPart object : api.get("pods").list("items")) {
            String name = object.text("metadata.name");
            if (!object.has("metadata.deletionTimestamp")) {
                wanted.add(object.text("metadata.uid"));
            }
            if (!object.has("spec.nodeName") && !heldPodNames.contains(name)) {
                ScheduledPod pod = podFactory.apply(object);
                if (pod.bind()) {
                    Optional.ofNullable(pods.put(name, pod)).ifPresent(ScheduledPod::delete);
                    threads.execute(pod::run);
                }
            }
        }
        pods.values().stream().filter(pod -> !wanted.contains(pod.uid()))
                .forEach(ScheduledPod::delete);
    }

    /// Keeps new pods with this name unscheduled until [#allowScheduling] is called.
    void holdScheduling(String name) {
        heldPodNames.add(name);
    }

    void allowScheduling(String name) {
        heldPodNames.remove(name);
    }

    /// @return the newest pod with this name; null if no such pod has been on the node
    ScheduledPod pod(String name) {
        return pods.get(name);
    }

    List<ScheduledPod> readyPods() {
        return pods.values().stream().filter(ScheduledPod::isReady).toList();
    }

    /// The last log lines of all pods, for the message of a failure.
    String logTails() {
        return new TreeMap<>(pods).entrySet().stream().filter(pod -> !pod.getValue().isDeleted())
                .map(pod -> "\n--- " + pod.getKey() + "\n" + pod.getValue().tail())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        closed = true;
        pods.values().forEach(ScheduledPod::crash);
        threads.close();
        logServer.stop(0);
    }
}
