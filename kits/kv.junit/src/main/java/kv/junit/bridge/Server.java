package kv.junit.bridge;

import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// One running server. Any thread.
public interface Server {

    /// A user who may read and write the keys with a prefix.
    record User(String name, String password, String prefix) {
    }

    /// Completes when clients are served.
    CompletableFuture<Void> ready();

    /// The bound address for clients.
    URI clientUrl();

    /// Whether the member takes itself for the leader.
    boolean isLeader();

    /// Adds `root` and other users, and turns authentication on.
    void enableAuthentication(String rootPassword, List<User> users);

    /// Waits until this member has applied that authentication is on.
    void awaitAuthentication();

    /// Stops the server in order.
    void stop();
}
