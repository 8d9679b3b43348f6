package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import kv.api.spi.http.HttpHandlerProvider;
import kv.member.config.ServerConfig;
import kv.server.assembly.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stops a server in the middle of its start, as a signal does. The plugins take this class from
/// kvd's class loader.
public class PluginStopTest {

    public static final List<String> EVENTS = new CopyOnWriteArrayList<>();
    public static final AtomicReference<Runnable> STOP = new AtomicReference<>();

    @Test
    void aPluginThatIsInitializedAfterTheStopIsClosedToo(@TempDir Path folder) throws IOException {
        Path plugins = folder.resolve("plugins");
        Class<?> kind = HttpHandlerProvider.class;
        PluginJars.writePlainJar(plugins.resolve("a.jar"), kind, StoppingPlugins.First.class);
        PluginJars.writePlainJar(plugins.resolve("b.jar"), kind, StoppingPlugins.Second.class);
        String anyPort = "http://127.0.0.1:0";
        Kvd.builder().flag("data-dir", folder.resolve("data")).flag("plugin-dir", plugins)
                .flag("storage-engine", "heap").flag("listen-peer-urls", anyPort)
                .flag("listen-client-urls", anyPort).flag("advertise-client-urls", anyPort)
                .start(new Host() {
                    @Override
                    public void onConfigured(ServerConfig config, Runnable stop) {
                        STOP.set(stop);
                    }
                });
        assertEquals(
                List.of("initialize first", "close first", "initialize second", "close second"),
                EVENTS);
    }
}
