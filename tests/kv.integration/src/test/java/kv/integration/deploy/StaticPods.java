package kv.integration.deploy;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kv.harness.Await;
import kv.harness.RunningProcess;

/// Stands in for the kubelet of a [KubeadmNode]. It follows the manifests of the static pods, and
/// reports the node and the mirror pods, for which kubeadm waits. It restarts only the API server,
/// which gives up after 20 seconds without its store. Works on a thread of its own.
final class StaticPods implements AutoCloseable {

    private static final List<String> COMPONENTS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");
    private static final int POLL_MS = 500;

    private final KubeadmNode node;
    private final Map<String, Path> programs;
    private final Map<String, String> manifests = new HashMap<>();
    private final Map<String, Object> unreported = new HashMap<>();
    private final Map<String, RunningProcess> processes = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> loop;
    private volatile boolean closed;

    /// @param programs the program of each image, by the image's name without the tag; pods of
    ///     other images are only reported
    StaticPods(KubeadmNode node, Map<String, Path> programs) {
        this.node = node;
        this.programs = programs;
        unreported.put("node", Map.of("apiVersion", "v1", "kind", "Node", "metadata", Map.of(
                "name", node.name(), "labels", Map.of("kubernetes.io/hostname", node.name()),
                "annotations", Map.of("kubeadm.alpha.kubernetes.io/cri-socket", "unix:///none"))));
        loop = CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start);
    }

    /// Waits until the pod `etcd` has been started, and returns its process.
    RunningProcess member() throws IOException {
        Await.until(node.name() + " starts its member", () -> processes.containsKey("etcd"));
        return processes.get("etcd");
    }

    /// The end of each pod's log, for the message of a failure.
    String logs() {
        return String.join("\n", processes.values().stream().map(RunningProcess::tail).toList());
    }

    private void run() {
        try {
            while (!closed) {
                for (String component : COMPONENTS) {
                    follow(component);
                }
                report();
                Await.pause(POLL_MS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            processes.values().forEach(RunningProcess::kill);
        }
    }

    private void follow(String component) throws IOException {
        String manifest = read(component);
        boolean gaveUp = component.equals("kube-apiserver") && processes.containsKey(component)
                && !processes.get(component).isAlive();
        if (manifest.equals(manifests.put(component, manifest)) && !gaveUp) {
            return;
        }
        try (RunningProcess former = processes.remove(component)) {
            // The API server is only killed: without its store, it would use up any grace period.
            if (former != null && component.equals("etcd")) {
                former.stop();
            }
        }
        for (ManifestPart pod : ManifestPart.parse(manifest)) {
            ManifestPart container = pod.named("spec.containers", component);
            Path program = programs.get(container.text("image").split(":")[0]);
            if (program != null) {
                processes.put(component, node.shell("exec \"$@\"")
                        .start(program, container.texts("command").stream().skip(1).toList()));
            }
            unreported.put(component, mirrorPod(pod, component, container.text("image")));
        }
    }

    private String read(String component) throws IOException {
        try {
            return Files.readString(node.file("/etc/kubernetes/manifests/" + component + ".yaml"));
        } catch (NoSuchFileException _) {
            return "";
        }
    }

    private Object mirrorPod(ManifestPart pod, String component, String image) {
        Map<String, String> annotations = pod.map("metadata.annotations");
        annotations.put("kubernetes.io/config.mirror", "static");
        annotations.put("kubernetes.io/config.hash", Integer.toHexString(pod.hashCode()));
        return Map.of("apiVersion", "v1", "kind", "Pod",
                "metadata", Map.of("name", component + "-" + node.name(),
                        "namespace", "kube-system",
                        "labels", pod.map("metadata.labels"), "annotations", annotations),
                "spec", Map.of("nodeName", node.name(),
                        "containers", List.of(Map.of("name", component, "image", image))),
                "status", Map.of("phase", "Running"));
    }

    /// While the API server or its store is away, the objects remain for the next turn.
    private void report() throws IOException {
        if (unreported.isEmpty() || !processes.containsKey("etcd")) {
            return;
        }
        String objects = new Gson().toJson(
                Map.of("apiVersion", "v1", "kind", "List", "items", unreported.values()));
        if (node.shell("""
                for part in '' status; do
                    printf %s "$1" | kubectl apply --server-side --force-conflicts -f - \\
                        --validate=false --request-timeout=5s --subresource=$part
                done
                """).run(objects).exitCode() == 0) {
            unreported.clear();
        }
    }

    @Override
    public void close() {
        closed = true;
        loop.join();
    }
}
