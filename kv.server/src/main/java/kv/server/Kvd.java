package kv.server;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.api.process.SystemErrors;
import kv.api.service.Services;
import kv.api.spi.transport.TransportProvider;
import kv.member.RunningMember;
import kv.member.config.RefusedStart;
import kv.server.assembly.Host;
import kv.server.assembly.LibraryCheck;
import kv.server.assembly.Platform;
import kv.server.assembly.ServerLifecycle;

/// A server in this JVM: a member with its ports, or an HTTP proxy if the flags ask for one.
///
/// ```java
/// try (Kvd server = Kvd.builder().flag("data-dir", "/var/lib/kvd").start()) {
///     server.ready().join();
///     URI url = server.clientUrls().getFirst();
///     server.stopped().join();
/// }
/// ```
///
/// A server never exits the JVM, handles no signals and sets no properties. It logs through
/// [System.Logger] and leaves the configuration of the log to the application. Its plugins come
/// from the class path or the module path. Several servers can run in one JVM. Any thread.
public final class Kvd implements AutoCloseable {

    private final ServerLifecycle lifecycle;

    private Kvd(ServerLifecycle lifecycle) {
        this.lifecycle = lifecycle;
    }

    /// Creates a builder with etcd's defaults.
    public static Builder builder() {
        return new Builder();
    }

    /// Completes when the server serves clients. In a cluster this needs a majority of the members.
    /// A member that joins is still a learner then, and refuses most calls until `/readyz` passes.
    ///
    /// If that never happens, the future fails: with a [StartException] if the last steps of the
    /// start are refused, with the error that has stopped the member, or with a
    /// [java.util.concurrent.CancellationException] if the server is closed first.
    public CompletableFuture<Void> ready() {
        return withStartException(lifecycle.ready());
    }

    /// Completes when the server has released its ports and its data directory.
    ///
    /// The future fails with the reason if the server has stopped by itself, for example after a
    /// failed sync or because the member was removed from its cluster.
    public CompletableFuture<Void> stopped() {
        return withStartException(lifecycle.stopped());
    }

    /// The addresses on which the server listens for clients, with the assigned port in place of 0.
    public List<URI> clientUrls() {
        return lifecycle.clientUrls();
    }

    /// Whether this member considers itself the leader. A leader that is cut off from the others
    /// still does so for up to two election timeouts.
    public boolean isLeader() {
        return lifecycle.member().map(RunningMember::leads).orElse(false);
    }

    /// etcd's services, for calls without a connection. They are checked like those of a client:
    /// with authentication on, a call needs a token. Wait for a response with
    /// [kv.api.service.AwaitedReply]; the callbacks of a [kv.api.service.ClientCall] run one
    /// after the other on a thread of their own.
    ///
    /// @throws IllegalStateException if the server has stopped, or is a proxy
    public Services services() {
        return lifecycle.services().orElseThrow(
                () -> new IllegalStateException("the server has stopped, or is a proxy"));
    }

    /// Stops the server gracefully, and waits until it has stopped. A leader first hands over its
    /// leadership.
    @Override
    public void close() {
        lifecycle.close();
    }

    /// Returns a copy of a future that fails with [StartException] if the start is refused. Callers
    /// cannot complete the server's original through the copy.
    private static CompletableFuture<Void> withStartException(CompletableFuture<Void> own) {
        var result = new CompletableFuture<Void>();
        own.whenComplete((nothing, failure) -> {
            switch (failure) {
                case null -> result.complete(null);
                case RefusedStart refusal ->
                        result.completeExceptionally(new StartException(refusal));
                default -> result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /// Collects the settings of a server, which are the flags of the program `kvd`. Used by one
    /// thread.
    public static final class Builder {

        private final List<String> arguments = new ArrayList<>();
        private final List<TransportProvider> transports = new ArrayList<>();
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

        /// Adds the words of a command line.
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

        /// Adds a transport that the application has created, for this server alone. It is
        /// preferred to plugins with the same schemes, and gets no settings and no context.
        public Builder transport(TransportProvider transport) {
            transports.add(transport);
            return this;
        }

        /// Starts a server. Returns when it listens and its member runs, without waiting for other
        /// members to elect a leader; see [Kvd#ready()].
        ///
        /// @throws IllegalArgumentException if a flag is unknown, or its value has the wrong syntax
        /// @throws StartException if the start is refused; nothing is left running
        public Kvd start() {
            try {
                Platform.checkSystem();
                LibraryCheck.run();
            } catch (RefusedStart refusal) {
                throw new StartException(refusal);
            }
            SystemErrors.load();
            return start(Host.NONE);
        }

        /// Starts a server as [#start()] does, for the program `kvd`, which owns the process and
        /// its log. Not for other callers: the type of the parameter is not exported to them.
        public Kvd start(Host host) {
            try {
                return new Kvd(ServerLifecycle.run(
                        List.copyOf(arguments), environment, List.copyOf(transports), host));
            } catch (RefusedStart refusal) {
                throw new StartException(refusal);
            }
        }
    }
}
