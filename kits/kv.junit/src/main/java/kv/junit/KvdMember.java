package kv.junit;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kv.junit.bridge.ServerHandle;

/// A member of a [KvdCluster]. Its name, address and data stay the same over a restart. Any thread.
public final class KvdMember {

    private final RunningCluster cluster;
    private final String name;
    private final MemberLog log = new MemberLog();
    private volatile Optional<ServerHandle> server = Optional.empty();
    private volatile URI clientUrl;
    private volatile boolean isolated;

    /// @param clientUrl a URL with port 0, which the first start replaces with the bound port
    KvdMember(RunningCluster cluster, String name, URI clientUrl) {
        this.cluster = cluster;
        this.name = name;
        this.clientUrl = clientUrl;
    }

    /// The name in the member list: `m1`, `m2` and so on.
    public String name() {
        return name;
    }

    /// The address for clients, such as `http://127.0.0.1:41234`.
    public URI clientUrl() {
        return clientUrl;
    }

    /// Whether the member has been started and not stopped.
    public boolean isRunning() {
        return server.isPresent();
    }

    /// The newest records of the member's log, the oldest first.
    public List<String> log() {
        return log.records();
    }

    /// Stops the member gracefully, as SIGTERM does: a leader first transfers its leadership. To
    /// lose a leader without warning, call [#isolate()] first. Does nothing if the member is
    /// stopped.
    public synchronized void stop() {
        Optional<ServerHandle> running = server;
        server = Optional.empty();
        running.ifPresent(stopping -> inMemberContext(() -> {
            stopping.stop();
            return null;
        }));
    }

    /// Stops the member if it runs, and starts it with its data. Waits until it serves clients,
    /// unless it is isolated or the cluster has no majority.
    public void restart() {
        cluster.runWithLogsOnFailure(() -> {
            stop();
            start();
            cluster.awaitReady();
        });
    }

    /// Cuts the member off from the others, in both directions. Clients still reach it. This lasts
    /// until [#rejoin()], also over a restart.
    public synchronized void isolate() {
        isolated = true;
        cluster.servers().cut(name);
    }

    /// Ends the isolation. The member catches up with the others shortly afterwards.
    public void rejoin() {
        synchronized (this) {
            cluster.servers().heal(name);
            isolated = false;
        }
        cluster.runWithLogsOnFailure(cluster::awaitReady);
    }

    synchronized void start() {
        ServerHandle started =
                inMemberContext(() -> cluster.servers().start(name, cluster.arguments(this)));
        clientUrl = started.clientUrl();
        server = Optional.of(started);
    }

    /// The server, if it runs and is not isolated.
    Optional<ServerHandle> connectedServer() {
        return server.filter(handle -> !isolated);
    }

    /// Runs an action with kvd's context class loader and this member's log. The threads that kvd
    /// starts inherit both, and kvd looks for plugins in that loader.
    private <T> T inMemberContext(Supplier<T> action) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(cluster.servers().getClass().getClassLoader());
        try {
            return log.capture(action);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
