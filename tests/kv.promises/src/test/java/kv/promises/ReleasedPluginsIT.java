package kv.promises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The example plugins of the last release, built as its manual says, must serve unchanged.
@Timeout(180)
class ReleasedPluginsIT {

    @TempDir
    private Path folder;

    /// A key arrives through the transport `registry`, outlasts a restart in the engine `journal`,
    /// and is read with the protocol `lines`.
    @Test
    void theExamplesServe() throws Exception {
        Path plugins = install();
        Files.copy(Released.onClassPath("pcollections"), plugins.resolve("journal/library.jar"));
        String ports = "registry.folder=" + folder.resolve("ports");
        try (ProcessMember server = ProcessMember.kvd(folder.resolve("data"))) {
            server.with("--plugin-dir", plugins, "--plugin-option", ports,
                    "--storage-engine=journal",
                    "--listen-client-urls", server.clientUrl() + ",registry://m1").start();
            assertEquals("OK\n", LinkedImage.BUILT.kvsh()
                    .withEnv("ETCD_PLUGIN_DIR", plugins).withEnv("ETCD_PLUGIN_OPTION", ports)
                    .succeed("--endpoints=registry://m1", "--dial-timeout=30s",
                            "--command-timeout=30s", "put", "key", "hello"));
            assertEquals("GET /echo/there\nanswer=42", HttpRequests.get(
                    server.clientUrl().resolve("/echo/there?answer=42")).body().strip());

            server.stop();
            server.start();
            assertEquals("value hello\n", exchange(server.clientUrl(), "get key\n"));
        }
    }

    /// Copies each plugin into its own subfolder, and returns their parent folder.
    private Path install() throws IOException {
        Path plugins = folder.resolve("plugins");
        for (String name : Released.names("plugin", ".jar")) {
            Files.copy(Released.file("plugin/" + name + ".jar"),
                    Files.createDirectories(plugins.resolve(name)).resolve(name + ".jar"));
        }
        return plugins;
    }

    private static String exchange(URI server, String request) throws IOException {
        try (Socket socket = new Socket(server.getHost(), server.getPort())) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
