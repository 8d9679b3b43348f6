package kv.integration.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;

/// A machine for kubeadm, in a test with its own network and a bridge called `nodes`. It has its
/// own host name, address, `/etc`, `/run` and `/var/lib`. Thread-safe.
final class KubeadmNode implements AutoCloseable {

    private static final String BOOT_SCRIPT = """
            ip link add name eth0 type veth peer name "$1" netns $PPID
            nsenter --target $PPID --net ip link set "$1" master nodes up
            ip address add "$2/24" dev eth0
            ip link set eth0 up
            ip link set lo up
            ip route add default via 10.0.0.254 # kubeadm finds its address by this route
            hostname "$1"
            mkdir -p etc/kubernetes/pki/etcd run var/lib
            printf '127.0.0.1 localhost\\n%s %s\\n' "$2" "$1" >etc/hosts
            for folder in etc run var/lib; do mount --no-mtab --bind $folder /$folder; done
            echo booted
            exec sleep infinity
            """;

    private final int number;
    private final Path shared;
    private final RunningProcess namespaces;

    /// @param shared the working directory of all nodes, which gets a folder for each
    KubeadmNode(int number, Path shared) throws IOException {
        this.number = number;
        this.shared = shared;
        namespaces = ExternalCommand.script(BOOT_SCRIPT)
                .wrappedBy("unshare", "--net", "--mount", "--uts")
                .inDirectory(Files.createDirectory(file("/"))).start(name(), address());
        namespaces.awaitLine("booted");
    }

    String name() {
        return "node" + number;
    }

    String address() {
        return "10.0.0." + number;
    }

    String peerUrl() {
        return "https://" + address() + ":2380";
    }

    /// Where the test finds a file of this node.
    Path file(String path) {
        return shared.resolve(name() + path);
    }

    /// A script that runs on this node, as the administrator of the cluster.
    ExternalCommand shell(String script) {
        return ExternalCommand.script(script)
                .wrappedBy("nsenter", "--target", namespaces.pid(), "--net", "--mount", "--uts",
                        "env", "--chdir", shared)
                .withoutEnv("(?!KV.*_JVM_OPTS).*").withEnv("HOME", shared)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"))
                .withEnv("KUBECONFIG", shared.resolve("node1/etc/kubernetes/super-admin.conf"))
                .withTimeout(Duration.ofMinutes(3));
    }

    @Override
    public void close() {
        namespaces.kill();
    }
}
