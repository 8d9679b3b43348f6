package kv.integration.deploy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;

/// Runs containers, in a test with [IsolatedNetwork]. Each is as restricted as a manifest can make
/// it: only its volumes are writable, and it has no `/tmp`, no entry in `/etc/passwd` and no
/// capabilities. This machine's `/usr` stands in for Debian's. Thread-safe.
final class ContainerHost implements AutoCloseable {

    /// The address of the node and of its name server.
    static final String ADDRESS = "10.0.0.1";

    private static final int PROBE_TIMEOUT_MS = 1_000;
    private static final int PROBE_PERIOD_MS = 100;
    /// The script that connects a container to the node's bridge. Its arguments are the last octet
    /// of the address, and the command.
    private static final String NETWORK_SCRIPT = """
            ip link add name eth0 type veth peer name "veth$1" netns $PPID
            nsenter --target $PPID --net ip link set "veth$1" master pods up
            ip address add "10.0.0.$1/24" dev eth0
            ip link set eth0 up
            ip link set lo up
            shift
            exec "$@"
            """;
    /// The script that mounts a container's file system. Its arguments are the root, the image,
    /// pairs of a volume and its path, `--`, and the command.
    private static final String MOUNT_SCRIPT = """
            root=$1
            read_only() { mount --rbind "$1" "$root$2"; mount -o remount,bind,ro "$root$2"; }
            read_only "$root" ""
            for folder in /usr /bin /lib /lib64; do
                [ ! -d $folder ] || read_only $folder $folder
            done
            for folder in /dev /proc /sys; do mount --rbind $folder "$root$folder"; done
            read_only "$2" /image
            read_only "$root/commands" /usr/local/bin
            shift 2
            while [ "$1" != -- ]; do mount --bind "$1" "$root$2"; shift 2; done
            shift
            exec "$@"
            """;

    private final Path directory;
    private final Path root;
    private final FakeNameServer nameServer;
    private final List<Container> containers = new CopyOnWriteArrayList<>();

    /// A container that was started.
    record Container(String host, String address, ContainerSpec spec, RunningProcess process) {
    }

    ContainerHost(Path directory) throws IOException {
        this.directory = directory;
        root = directory.resolve("root");
        ExternalCommand.script("""
                ip link add name pods type bridge
                ip address add "$1/24" dev pods
                ip link set pods address 02:00:00:00:00:01 up
                mkdir "$2"; cd "$2"
                mkdir usr bin lib lib64 dev proc sys etc image commands
                printf 'nameserver %s\\nsearch default.svc.cluster.local svc.cluster.local' "$1" \\
                    >etc/resolv.conf
                printf ' cluster.local\\noptions ndots:5\\n' >>etc/resolv.conf
                echo '127.0.0.1 localhost' >etc/hosts
                install "$3/src/container/etcd" commands
                cd commands
                ln -s etcd etcdctl && ln -s etcd etcdutl && ln -s /image/bin/kvd /image/bin/kvsh .
                """).succeed(ADDRESS, root, ContainerSpec.JLINK);
        nameServer = new FakeNameServer(InetAddress.ofLiteral(ADDRESS));
    }

    /// Starts a container with a new IP address, and registers its host name in the DNS.
    Container start(String host, ContainerSpec spec) throws IOException {
        return start(host, spec, LinkedImage.BUILT);
    }

    synchronized Container start(String host, ContainerSpec spec, LinkedImage image)
            throws IOException {
        int number = containers.size() + 2;
        String address = "10.0.0." + number;
        nameServer.add(host, InetAddress.ofLiteral(address));
        return start(host, address, spec, image,
                List.of("unshare", "--net", "sh", "-ec", NETWORK_SCRIPT, "sh", "" + number));
    }

    /// Starts a container in the network of the node.
    synchronized Container startOnHost(ContainerSpec spec) throws IOException {
        return start("node", ADDRESS, spec, LinkedImage.BUILT, List.of());
    }

    private Container start(String host, String address, ContainerSpec spec, LinkedImage image,
            List<String> network) throws IOException {
        containers.add(new Container(host, address, spec, command(network, spec, image).start()));
        return containers.getLast();
    }

    /// Sends SIGTERM to a container, waits for its exit, and removes its DNS name.
    void stop(Container container) {
        container.process().stop();
        nameServer.remove(container.host());
    }

    /// Sends SIGKILL to all processes of a container, and removes its DNS name.
    void kill(Container container) {
        List<ProcessHandle> children = ProcessHandle.of(container.process().pid()).stream()
                .filter(_ -> container.process().isAlive()).flatMap(ProcessHandle::descendants)
                .toList();
        children.forEach(ProcessHandle::destroyForcibly);
        container.process().kill();
        nameServer.remove(container.host());
    }

    /// Runs a container to its end, in the network of the node.
    CommandResult run(ContainerSpec spec) throws IOException {
        return command(List.of(), spec, LinkedImage.BUILT).run();
    }

    /// Runs a command with the network, variables and volumes of a container.
    CommandResult exec(Container container, String line) throws IOException {
        return command(List.of("nsenter", "--target", "" + container.process().pid(), "--net"),
                container.spec().running(line), LinkedImage.BUILT).run();
    }

    private ExternalCommand command(List<String> network, ContainerSpec spec, LinkedImage image)
            throws IOException {
        List<String> command = new ArrayList<>(network);
        command.addAll(List.of("unshare", "--mount", "sh", "-ec", MOUNT_SCRIPT, "sh",
                root.toString(), image.home().toString()));
        Files.createDirectories(Path.of(root + spec.workingDirectory()));
        for (Map.Entry<String, Path> volume : spec.volumes().entrySet()) {
            Files.createDirectories(Path.of(root + volume.getKey()));
            command.add(Files.createDirectories(volume.getValue()).toString());
            command.add(volume.getKey());
        }
        command.addAll(List.of("--", "unshare", "--map-user=" + spec.user(),
                "--map-group=" + spec.user(), "--root=" + root, "--wd=" + spec.workingDirectory()));
        if (spec.user().equals("0")) {
            command.addAll(List.of("setpriv", "--bounding-set=-all"));
        }
        command.addAll(List.of("env", "-i", "PATH=/usr/local/bin:/usr/bin:/bin"));
        Map<String, String> variables = new HashMap<>(spec.environment());
        for (String options : List.of("KVD_JVM_OPTS", "KVSH_JVM_OPTS")) {
            variables.merge(options, System.getenv().getOrDefault(options, ""),
                    (own, ofBuild) -> own + " " + ofBuild);
        }
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(spec.command());
        return ExternalCommand.of(command);
    }

    /// Waits until a path of a container responds with success, as a probe does.
    void awaitProbe(Container container, String host, String port, String path)
            throws IOException {
        var url = URI.create("http://" + host + ":" + port + path).toURL();
        container.process().await(url + " passes", () -> probeSucceeds(url, PROBE_TIMEOUT_MS));
    }

    static boolean probeSucceeds(URL url, int limitMs) {
        try {
            URLConnection connection = url.openConnection();
            connection.setConnectTimeout(limitMs);
            connection.setReadTimeout(limitMs);
            connection.getInputStream().close();
            return true;
        } catch (IOException _) {
            Await.pause(PROBE_PERIOD_MS);
            return false;
        }
    }

    @Override
    public void close() {
        containers.forEach(this::kill);
        nameServer.close();
    }
}
