package kv.integration.deploy;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Takes a cluster of kubeadm through the life that its page of the manual describes. Needs etcd
/// 3.6 or later in `-Dkvd.etcd`.
@Tag("long")
@Tag("kubernetes")
@ExtendWith(IsolatedNetwork.class)
class KubeadmIT {

    private static final String PAGE = "docs/reference/kubeadm.md";
    private static final String INIT_SCRIPT = """
            cat >init.yaml <<END
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            kubernetesVersion: $(kubeadm version -o short)
            controlPlaneEndpoint: 10.0.0.1:6443
            encryptionAlgorithm: ECDSA-P256
            etcd: {local: {imageTag: v3.7.5}}
            proxy: {disabled: true}
            END
            kubeadm init --config init.yaml \\
                --skip-phases preflight,kubelet-start,wait-control-plane,kubelet-finalize,addon
            """;
    /// A kubelet would get its credentials from the controllers; here kubeadm signs them.
    private static final String JOIN_SCRIPT = """
            (cd node1 && cp --parents etc/kubernetes/pki/*[cs]a.* etc/kubernetes/pki/etcd/ca.* /)
            kubeadm init phase kubeconfig kubelet --config init.yaml
            kubeadm join --control-plane --discovery-file "$KUBECONFIG" \\
                --skip-phases preflight,kubelet-start,kubelet-wait-bootstrap,wait-control-plane
            """;

    private final SequencedMap<KubeadmNode, StaticPods> nodes = new LinkedHashMap<>();
    private final long startNs = System.nanoTime();
    private Path directory;

    @BeforeAll
    static void requirePrograms() {
        ExternalProgram.require("curl", "curl");
        for (String program : List.of("kubeadm", "kube-apiserver", "kubectl")) {
            ExternalProgram.require(program, "none; conda-forge has kubernetes");
        }
    }

    @Test
    void movesJoinsUpgradesAndRestores(@TempDir Path folder) throws IOException {
        directory = folder;
        ExternalCommand.script("""
                ip link add name nodes up type bridge
                install "$1/src/container/etcd" . && ln -s "$2/bin/kvd" .
                """).inDirectory(directory).succeed(ContainerSpec.JLINK, LinkedImage.BUILT.home());
        String settings = Files.readString(ContainerSpec.JLINK.resolveSibling(PAGE))
                .split("```(yaml\n)?")[1];
        try {
            addNode(INIT_SCRIPT);
            addNode(JOIN_SCRIPT);
            finishStep("founded");
            rollOut(settings.replaceFirst("[\\d.]+-kvd\\.", ""), false);
            rollOut(settings, true);
            finishStep("moved");
            addNode(JOIN_SCRIPT);
            finishStep("joined");
            requireVotersOfKvd();
            rollOut(settings.replaceFirst("(-kvd\\.\\d+\\.)", "$11"), true);
            finishStep("upgraded");
            restore();
            finishStep("restored");
            requireVotersOfKvd();
            assertEquals("founded joined moved restored upgraded", first().shell(
                    "kubectl get configmaps -o 'jsonpath={.items[*].metadata.name}'").succeed());
        } catch (IOException | AssertionError e) {
            nodes.forEach((node, pods) -> System.out.println(node.name() + ":\n" + pods.logs()));
            throw e;
        } finally {
            nodes.values().forEach(StaticPods::close);
            nodes.keySet().forEach(KubeadmNode::close);
        }
    }

    private KubeadmNode first() {
        return nodes.firstEntry().getKey();
    }

    private void addNode(String script) throws IOException {
        Map<String, Path> programs = new HashMap<>(Map.of(
                "registry.k8s.io/etcd", ServerProgram.etcd().path(),
                "registry.example.org/kvd/etcd", directory.resolve("etcd")));
        if (nodes.isEmpty()) {
            programs.put("registry.k8s.io/kube-apiserver", Path.of("kube-apiserver"));
        }
        var node = new KubeadmNode(nodes.size() + 1, directory);
        nodes.put(node, new StaticPods(node, programs));
        node.shell(script).succeed();
    }

    /// @param settings the section `etcd` of the `ClusterConfiguration`
    /// @param accepted whether kubeadm must replace the members, or else must skip them
    private void rollOut(String settings, boolean accepted) throws IOException {
        List<String> commands = commands("Move or upgrade", 5);
        first().shell(commands.get(0)).succeed();
        Path file = directory.resolve("cluster.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("etcd:\n( .*\n)*", settings));
        first().shell(commands.get(2)).succeed();
        String tag = ManifestPart.parse(settings).getFirst().text("etcd.local.imageTag");
        for (KubeadmNode node : nodes.keySet()) {
            RunningProcess former = nodes.get(node).member();
            String said = node.shell(commands.get(3)).succeed();
            assertEquals(accepted, node.shell(commands.get(4)).succeed().contains(":" + tag), said);
            assertEquals(accepted, !former.isAlive(), said);
        }
    }

    private void restore() throws IOException {
        first().shell(commands("Save a snapshot", 1).getFirst()).succeed();
        finishStep("saved"); // its ConfigMap must be gone after the restore
        String members = nodes.keySet().stream().map(node -> node.name() + "=" + node.peerUrl())
                .collect(joining(","));
        for (String command : commands("Restore", 5)) {
            for (KubeadmNode node : nodes.keySet()) {
                node.shell(command).withEnv("NAME", node.name()).withEnv("PEER_URL", node.peerUrl())
                        .withEnv("MEMBERS", members).succeed();
            }
        }
    }

    private List<String> commands(String heading, int count) throws IOException {
        try (var page = new PageCommands(PAGE, directory)) {
            List<String> lines = Stream.generate(() -> page.take(heading)).limit(count).toList();
            page.requireAllRun(heading);
            return lines;
        }
    }

    /// Waits for the members' probes and for the API server, and stores a ConfigMap of this name.
    private void finishStep(String name) throws IOException {
        for (KubeadmNode node : nodes.keySet()) {
            ManifestPart container = ManifestPart.parse(Files.readString(
                    node.file("/etc/kubernetes/manifests/etcd.yaml"))).getFirst()
                    .named("spec.containers", "etcd");
            for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
                awaitSuccess(node,
                        "curl --fail 127.0.0.1:2381" + container.text(probe + ".httpGet.path"));
            }
        }
        awaitSuccess(first(), "kubectl get --raw /readyz");
        first().shell("kubectl create configmap " + name).succeed();
        System.out.printf("%s after %.0f s%n", name, (System.nanoTime() - startNs) / 1e9);
    }

    private static void awaitSuccess(KubeadmNode node, String line) throws IOException {
        Await.until(line + " succeeds on " + node.name(),
                () -> node.shell(line + " || { sleep 1; false; }").run().exitCode() == 0);
    }

    private void requireVotersOfKvd() throws IOException {
        String members = first().shell(commands("Save a snapshot", 1).getFirst()
                .replaceFirst("snapshot save.*", "member list")).succeed();
        assertFalse(members.contains("true"), "a learner is left: " + members);
        for (KubeadmNode node : nodes.keySet()) {
            assertTrue(members.contains(node.name() + ", " + node.peerUrl()), members);
            assertTrue(Files.exists(node.file("/var/lib/etcd/member/storage-engine")));
        }
    }
}
