package kv.integration.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.Certificate;
import kv.harness.Certificate.Algorithm;

/// The pods of the chart with TLS, started and stopped as the StatefulSet's controller does it.
final class ChartCluster {

    static final String VALUES = "image=kvd,memory=512Mi,tls.clientSecret=client,"
            + "tls.peerSecret=peer";
    private static final String MEMBERS = "DNS:*.kvd-peers.default.svc.cluster.local";
    private static final Pattern RESTORABLE = Pattern.compile("(?m)^kvd_backup_revision [1-9]");
    private static final int SCRAPE_PERIOD_MS = 100;

    private final Node node;
    private final Path directory;
    private final Map<Integer, Node.Container> pods = new HashMap<>();
    private String values = VALUES;
    private Release release = Release.render(values);

    /// Creates the secrets in the folders `client` and `peer`.
    ChartCluster(Node node, Path directory) throws IOException {
        this.node = node;
        this.directory = directory;
        createSecret("client", "DNS:kvd.default.svc," + MEMBERS);
        createSecret("peer", MEMBERS);
    }

    private void createSecret(String name, String hosts) throws IOException {
        Certificate.authority(directory.resolve(name).resolve("ca.crt"), Algorithm.EC)
                .issue("tls.crt", "/CN=tls", hosts);
    }

    /// Changes values for the pods that start from now on.
    void upgrade(String changed) throws IOException {
        values += "," + changed;
        release = Release.render(values);
    }

    Node.Container pod(int ordinal) {
        return pods.get(ordinal);
    }

    /// Runs the init containers of a pod, starts its member, and returns what the former printed.
    String start(int ordinal) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (Manifest container : release.initContainers()) {
            printed.append(
                    node.run(release.spec(container, "kvd-" + ordinal, directory)).succeeded());
        }
        start(ordinal, release.spec(release.container(), "kvd-" + ordinal, directory));
        return printed.toString();
    }

    /// Starts any container with the name of a pod.
    void start(int ordinal, ContainerSpec spec) throws IOException {
        pods.put(ordinal, node.start(release.host("kvd-" + ordinal), spec));
    }

    void killAll() {
        pods.values().forEach(node::kill);
    }

    /// Waits until a member reports a restorable revision. The pods must be ready.
    void awaitBackup() throws IOException {
        Await.until("the backup has a snapshot", () -> {
            for (Node.Container pod : pods.values()) {
                if (pod.process().runs() && RESTORABLE.matcher(metrics(pod)).find()) {
                    return true;
                }
            }
            Await.pause(SCRAPE_PERIOD_MS);
            return false;
        });
    }

    private static String metrics(Node.Container pod) throws IOException {
        URI url = URI.create("http://" + pod.address() + ":2381/metrics");
        try (InputStream page = url.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Waits until the pod passes all its probes.
    Node.Container awaitReady(int ordinal) throws IOException {
        await(ordinal, "startupProbe");
        await(ordinal, "readinessProbe");
        await(ordinal, "livenessProbe");
        return pod(ordinal);
    }

    void await(int ordinal, String probe) throws IOException {
        Manifest request = release.container().at(probe + ".httpGet");
        node.awaitProbe(pod(ordinal), pod(ordinal).address(),
                release.container().named("ports", request.text("port")).text("containerPort"),
                request.text("path"));
    }
}
