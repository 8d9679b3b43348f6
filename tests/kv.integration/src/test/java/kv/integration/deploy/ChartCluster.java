package kv.integration.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kv.harness.Certificate;
import kv.harness.Certificate.Algorithm;

/// The pods of the chart with TLS, started and stopped as the StatefulSet's controller does it.
final class ChartCluster {

    static final String VALUES = "image=kvd,memory=512Mi,tls.clientSecret=client,"
            + "tls.peerSecret=peer";
    private static final String MEMBERS = "DNS:*.kvd-peers.default.svc.cluster.local";

    private final Node node;
    private final Path directory;
    private final Map<Integer, Node.Container> pods = new HashMap<>();
    private Release release = Release.render(VALUES);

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
    void upgrade(String values) throws IOException {
        release = Release.render(VALUES + "," + values);
    }

    Node.Container pod(int ordinal) {
        return pods.get(ordinal);
    }

    void start(int ordinal) throws IOException {
        String name = "kvd-" + ordinal;
        pods.put(ordinal, node.start(release.host(name), release.pod(name, directory)));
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
