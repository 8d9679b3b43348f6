package kv.junit.inside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import kv.junit.bridge.ServerHandle;
import kv.junit.bridge.ServerLauncher;
import kv.plugin.transport.memory.MemoryNetwork;
import kv.server.Kvd;
import kv.server.assembly.OwnThread;
import kv.server.assembly.Platform;
import kv.transport.tls.file.OwnCertificate;

/// Servers whose peers talk over one network in memory. Any thread.
public final class MemoryServers implements ServerLauncher {

    private final MemoryNetwork network = new MemoryNetwork();

    @Override
    public ServerHandle start(String name, List<String> arguments) {
        return new KvdServerHandle(
                Kvd.builder().transport(network.transport(name)).arguments(arguments).start());
    }

    @Override
    public void cut(String name) {
        network.cut(name);
    }

    @Override
    public void heal(String name) {
        network.heal(name);
    }

    @Override
    public void createCertificate(Path directory) {
        Platform.checkSystem();
        OwnThread.run(() -> {
            try {
                OwnCertificate.files("tls()", directory, List.of("localhost", "127.0.0.1"), 1);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write a certificate to " + directory, e);
            }
        });
    }
}
