package kv.integration.site;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RpcClient;
import kv.harness.RunningProcess;

/// Runs the members of a cluster from `kvd init` on a [SiteNetwork], in place of systemd.
final class SiteMembers implements AutoCloseable {

    private final Path folder;
    private final SiteNetwork network;
    private final Map<String, RunningProcess> processes = new HashMap<>();

    SiteMembers(Path folder, SiteNetwork network) {
        this.folder = folder;
        this.network = network;
    }

    ExternalCommand shell(String line) {
        return ExternalCommand.script(line).inDirectory(folder)
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"));
    }

    /// Runs commands of kvsh as root at one member.
    String kvsh(String member, String commands) throws IOException {
        return shell("kvd-cluster/admin/run kvsh --command-timeout 30s --dial-timeout 30s"
                + " --endpoints https://$1:2379 -c \"$2\"")
                .succeed(SiteNetwork.host(member), commands);
    }

    RpcClient connect(String member) throws IOException {
        Path admin = folder.resolve("kvd-cluster/admin");
        ChannelCredentials root = TlsChannelCredentials.newBuilder()
                .trustManager(admin.resolve("ca.pem").toFile())
                .keyManager(admin.resolve("user.pem").toFile(), admin.resolve("user.key").toFile())
                .build();
        return new RpcClient(Grpc.newChannelBuilderForAddress(
                SiteNetwork.host(member), SiteNetwork.CLIENT_PORT, root).build(), 30);
    }

    RunningProcess launch(String name) throws IOException {
        processes.put(name, shell("exec kvd --config-file etc/$1/kvd.yml")
                .withEnv(network.environment(name)).start(name));
        return process(name);
    }

    void start(String... names) throws IOException {
        for (String name : names) {
            launch(name);
        }
        for (String name : names) {
            process(name).awaitLine("SERVING");
        }
    }

    /// Stops the member, if it runs.
    void stop(String name) {
        if (processes.containsKey(name)) {
            processes.remove(name).stop();
        }
    }

    void moveLeaderTo(String name) throws IOException {
        Await.until(name + " leads", () ->
                shell("kvd-cluster/admin/run kvsh move-leader $1").run(name).exitCode() == 0);
    }

    RunningProcess process(String name) {
        return processes.get(name);
    }

    @Override
    public void close() {
        processes.values().forEach(RunningProcess::kill);
    }
}
