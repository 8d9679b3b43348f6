package kv.promises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.integration.program.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plugins that were compiled against a released version must work with this one.
@Timeout(180)
class ReleasedPluginsIT {

    @TempDir
    private Path folder;

    @Test
    void anOldStoragePluginServes() throws IOException {
        String[] flags = {"--plugin-dir=" + install("a178949"), "--storage-engine=filetree"};

        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            KeyClient.put(server, "key", "value");
        }
        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            assertEquals("value", KeyClient.get(server, "key"));
        }
    }

    /// A key arrives through the transport `registry`, outlasts a restart in the engine `journal`,
    /// and is read with the protocol `lines`.
    @Test
    void theExamplesServe() throws Exception {
        Path plugins = install("d9b154be");
        Files.copy(Released.onClassPath("pcollections"), plugins.resolve("journal/library.jar"));
        String ports = "registry.folder=" + folder.resolve("ports");
        String[] flags = {"--plugin-dir=" + plugins, "--plugin-option=" + ports,
            "--storage-engine=journal", "--listen-client-urls=http://127.0.0.1:0,registry://m1"};

        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            assertEquals(new Program(0, "OK\n"), Program.run("kvsh",
                    Map.of("ETCD_PLUGIN_DIR", plugins.toString(), "ETCD_PLUGIN_OPTION", ports), "",
                    List.of("--endpoints=registry://m1", "--dial-timeout=30s",
                            "--command-timeout=30s", "put", "key", "hello")));
            assertEquals("GET /echo/there\nanswer=42",
                    Http.get(server.clientUrl().resolve("/echo/there?answer=42")).body().strip());
        }
        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            assertEquals("value hello\n", exchange(server.clientUrl(), "get key\n"));
        }
    }

    /// Copies each plugin of a release into a folder of its own, and returns the folder of all.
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
