package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Installs the example transport as a jar in a copy of the image. Only this plugin can find the
/// ports behind its URLs, so every connection in the test goes through it.
@Tag("long")
@Timeout(240)
class TransportPluginIT {

    private final List<RunningProcess> servers = new ArrayList<>();

    @TempDir
    private Path temp;
    private LinkedImage image;

    @AfterEach
    void stop() {
        servers.forEach(RunningProcess::kill);
    }

    @Test
    void membersProxiesAndTheShellUseAnInstalledTransport() throws IOException {
        install();
        for (String name : List.of("a", "b", "c")) {
            start(("--name=N --storage-engine=heap --listen-peer-urls=registry://N"
                    + " --initial-advertise-peer-urls=registry://N"
                    + " --listen-client-urls=registry://N-client"
                    + " --advertise-client-urls=registry://N-client"
                    + " --initial-cluster=a=registry://a,b=registry://b,c=registry://c")
                    .replace("N", name));
        }
        for (RunningProcess member : servers) {
            member.awaitLine("start-up plan");
        }
        RunningProcess proxy = start("grpc-proxy start --listen-addr=registry://proxy"
                + " --endpoints=registry://a-client,registry://b-client");
        RunningProcess gateway =
                start("gateway start --listen-addr=127.0.0.1:0 --endpoints=registry://c-client");
        proxy.awaitLine("started gRPC proxy");
        String address = gateway.awaitUrl("ready to proxy client requests").getAuthority();

        assertEquals("OK\n", kvsh("registry://proxy", "put greeting hello"));
        assertEquals("greeting\nhello\n", kvsh(address, "get greeting"));
    }

    private void install() throws IOException {
        image = LinkedImage.BUILT.copyTo(temp.resolve("image"));
        Path source = Path.of(System.getProperty("kvd.root"), "plugins/examples/registry/src/main");
        Path classes = temp.resolve("classes");
        tool("javac", "--system", image.home(), "-d", classes,
                source.resolve("java/org/example/registry/RegistryTransport.java"));
        tool("jar", "cf", image.resolve("plugins/registry.jar"), "-C", classes, ".",
                "-C", source.resolve("resources"), ".");
    }

    private static void tool(String name, Object... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err,
                Stream.of(arguments).map(Object::toString).toArray(String[]::new)));
    }

    private RunningProcess start(String arguments) throws IOException {
        servers.add(withPlugin(image.kvd(), arguments).start());
        return servers.getLast();
    }

    private String kvsh(String endpoint, String arguments) throws IOException {
        return withPlugin(image.kvsh().with("--dial-timeout=30s", "--command-timeout=60s",
                "--endpoints", endpoint), arguments).succeed();
    }

    private ExternalCommand withPlugin(ExternalCommand program, String arguments) {
        return program.with(List.of(arguments.split(" "))).inDirectory(temp)
                .withEnv("ETCD_PLUGIN_OPTION", "registry.folder=ports");
    }
}
