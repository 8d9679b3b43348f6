package kv.bundle;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// A member of a cluster in this JVM. Clients reach it as they reach etcd.
///
/// ```java
/// try (KvdServer server = KvdServer.builder().flag("data-dir", "/var/lib/kvd").start()) {
///     server.ready().join();
///     URI url = server.clientUrls().getFirst();
///     server.stopped().join();
/// }
/// ```
///
/// A server never exits the JVM, handles no signals and sets no properties. It logs through
/// [System.Logger]. Several servers can run in one JVM. Any thread.
public final class KvdServer implements AutoCloseable {

    private final BundledObject server;

    private KvdServer(BundledObject server) {
        this.server = server;
    }

    /// Creates a builder with etcd's defaults.
    public static Builder builder() {
        return new Builder();
    }

    /// Completes when the server serves clients. In a cluster this needs a majority of the members.
    /// A member that joins is still a learner then, and refuses most calls until `/readyz` passes.
    ///
    /// If the server never becomes ready, the future fails: with a [StartException] if the last
    /// steps of the start are refused, with the error that has stopped the member, or with a
    /// [java.util.concurrent.CancellationException] if the server is closed first.
    public CompletableFuture<Void> ready() {
        return withCallerContextLoader(server.call("ready"));
    }

    /// Completes when the server has released its ports and its data directory.
    ///
    /// The future fails with the cause if the server has stopped by itself, for example after a
    /// failed sync or because the member was removed from its cluster.
    public CompletableFuture<Void> stopped() {
        return withCallerContextLoader(server.call("stopped"));
    }

    /// The addresses on which the server listens for clients, with the assigned port in place of 0.
    public List<URI> clientUrls() {
        return server.call("clientUrls");
    }

    /// Whether this member considers itself the leader. A leader that is cut off from the other
    /// members still returns true for up to two election timeouts.
    public boolean isLeader() {
        return server.call("isLeader");
    }

    /// Stops the server gracefully, and waits until it has stopped. A leader first transfers its
    /// leadership.
    @Override
    public void close() {
        server.call("close");
    }

    /// Wraps a future of the server so that the program's callbacks, which run on a server thread,
    /// get the caller's context class loader. Libraries such as gRPC look for their providers in
    /// that loader.
    private static CompletableFuture<Void> withCallerContextLoader(
            CompletableFuture<Void> bundled) {
        ClassLoader ofProgram = Thread.currentThread().getContextClassLoader();
        var result = new CompletableFuture<Void>();
        bundled.whenComplete((nothing, failure) -> BundledObject.withContextLoader(ofProgram,
                () -> failure == null ? result.complete(null)
                        : result.completeExceptionally(BundledObject.toPublicException(failure))));
        return result;
    }

    /// Collects the settings of a server, which are the flags of the program `kvd`. Used by one
    /// thread.
    public static final class Builder {

        private final List<String> arguments = new ArrayList<>();
        private Map<String, String> environment = Map.of();

        private Builder() {
        }

        /// Sets a flag. If it is set several times, the rules of the command line apply: mostly
        /// the last value counts.
        ///
        /// @param name without dashes, such as `data-dir`
        /// @param value its `toString()` is the value, as on a command line
        public Builder flag(String name, Object value) {
            arguments.add("--" + name + "=" + value);
            return this;
        }

        /// Adds command-line arguments, as the program `kvd` takes them.
        public Builder arguments(List<String> words) {
            arguments.addAll(words);
            return this;
        }

        /// Sets the environment with the `ETCD_*` variables. By default it is empty: the variables
        /// of this process are not read.
        public Builder environment(Map<String, String> variables) {
            environment = Map.copyOf(variables);
            return this;
        }

        /// Starts a server. Returns when it listens and its member runs, without waiting for other
        /// members to elect a leader; see [KvdServer#ready()].
        ///
        /// @throws IllegalArgumentException if a flag is unknown, or its value has the wrong syntax
        /// @throws StartException if the start is refused; nothing is left running
        public KvdServer start() {
            BundledObject builder = BundledObject.of(BundledObject.serverClass().call("builder"));
            builder.call("arguments", arguments);
            builder.call("environment", environment);
            return new KvdServer(BundledObject.of(builder.call("start")));
        }
    }
}
