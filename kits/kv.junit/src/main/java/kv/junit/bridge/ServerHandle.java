package kv.junit.bridge;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A running kvd server, as the JUnit extension sees it from outside kvd's class loader. Any
/// thread.
public interface ServerHandle {

    /// A user who may read and write the keys with a prefix.
    record User(String name, String password, String prefix) {
    }

    /// Completes when the server serves clients.
    CompletableFuture<Void> ready();

    /// The bound address for clients.
    URI clientUrl();

    /// Whether the member considers itself the leader.
    boolean isLeader();

    /// Adds `root` and other users, and turns authentication on.
    void enableAuthentication(String rootPassword, List<User> users);

    /// Waits until this member has applied the log entry that enables authentication.
    void awaitAuthentication();

    /// Revokes a lease, and returns false if it does not exist.
    ///
    /// @param rootPassword empty if authentication is off
    boolean revoke(long leaseId, Optional<String> rootPassword);

    /// Stops the server gracefully.
    void stop();
}
