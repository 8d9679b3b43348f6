package kv.server.assembly;

import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kv.member.config.ServerConfig;

/// Callbacks to the program that hosts a server. The host handles what concerns the whole process:
/// the log, signals, and reports to a service manager. By default each callback does nothing.
public interface Host {

    /// The host of a server that is embedded in an application. It does nothing.
    Host NONE = new Host() { };

    /// Called when the configuration has been read, before anything is opened or logged.
    ///
    /// @param stop stops the server from any thread, even in the middle of its start
    default void onConfigured(ServerConfig config, Runnable stop) {
    }

    /// Called periodically during a slow start, to show that the start is still running. Any
    /// thread.
    default void onStartProgress() {
    }

    /// Called when a member serves clients.
    ///
    /// @param client the URL at which clients on this machine reach it
    /// @param probe starts a read that needs no other member
    default void onServing(
            URI client, Optional<URI> console, Supplier<CompletableFuture<Void>> probe) {
    }

    /// Called when an HTTP proxy serves clients.
    default void onProxyServing() {
    }

    /// Called when the member has failed and no longer acknowledges requests, before the server
    /// stops its other parts.
    default void onFailure(Throwable failure) {
    }
}
