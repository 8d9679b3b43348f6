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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plugins that were compiled against a released version must work with this one.
@Timeout(180)
class ReleasedPluginsIT {

    @TempDir
    private Path folder;

    @Test
    void anOldStoragePluginServes() throws IOException {
        try (ProcessMember server = ProcessMember.kvd(folder.resolve("data"))
                .with("--plugin-dir=" + install("a178949"), "--storage-engine=filetree")) {
            server.start().rpc().put("key", "value");
            server.stop();

            assertEquals("value", server.start().rpc().get("key"));
        }
    }

    @Test
    void theNewestExamplesServe() throws Exception {
        assertExamplesServe("a5dbaf4e");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"d9b154be", "8171441c", "420b4f05"})
    void olderExamplesServe(String release) throws Exception {
        assertExamplesServe(release);
    }

    /// A key arrives through the transport `registry`, outlasts a restart in the engine `journal`,
    /// and is read with the protocol `lines`.
    private void assertExamplesServe(String release) throws Exception {
        Path plugins = install(release);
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

    /// Copies each plugin of a release into its own subfolder, and returns their parent folder.
    private Path install(String release) throws IOException {
        Path plugins = folder.resolve("plugins");
        for (String name : Released.names("plugin/" + release, ".jar")) {
            Files.copy(Released.file("plugin/" + release + "/" + name + ".jar"),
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
