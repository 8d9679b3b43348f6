package kv.junit.bridge;

import java.nio.file.Path;
import java.util.List;

/// Starts the servers of one cluster, and controls the network between them. Any thread.
public interface ServerLauncher {

    /// Starts a server whose peers reach it at `memory://NAME`, without waiting for a leader.
    ServerHandle start(String name, List<String> arguments);

    /// Ends and refuses all connections between a server and its peers.
    void cut(String name);

    /// Allows the connections of a server again.
    void heal(String name);

    /// Writes `cert.pem` and `key.pem`, a self-signed certificate for loopback addresses.
    void createCertificate(Path directory);
}
