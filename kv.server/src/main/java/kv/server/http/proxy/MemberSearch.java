package kv.server.http.proxy;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.peer.RemoteCluster.Described;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.store.schema.MemberRow;

/// Periodically requests the list of members from a member, on a thread of its own, and updates the
/// URLs to which requests are forwarded.
final class MemberSearch implements AutoCloseable {

    private static final Log LOG = Log.of(MemberSearch.class);
    /// Interval between two requests in milliseconds while there is no URL to forward to, as in
    /// etcd.
    private static final long URGENT_MS = 1_000;

    private final RemoteCluster cluster;
    private final ClusterFile file;
    private final Endpoints endpoints;
    private final long intervalMs;
    private List<URI> peerUrls;
    private boolean found;
    private volatile boolean closed;

    /// @param file stores the peer URLs for the next start
    /// @param endpoints receives the client URLs
    /// @param peerUrls the members for the first request
    /// @param intervalMs interval between two requests in milliseconds
    MemberSearch(RemoteCluster cluster, ClusterFile file, Endpoints endpoints, List<URI> peerUrls,
            long intervalMs) {
        this.cluster = cluster;
        this.file = file;
        this.endpoints = endpoints;
        this.peerUrls = peerUrls;
        this.intervalMs = intervalMs;
    }

    /// Starts the thread. Does not wait for the first response.
    void start(Clock clock) {
        Thread.ofPlatform().daemon().name("kvd-proxy-members").start(() -> {
            while (!closed) {
                try {
                    refresh();
                } catch (IllegalArgumentException e) {
                    LOG.warn("a member's URL cannot be used", "error", e);
                }
                clock.delay(endpoints.available().isEmpty()
                        ? Math.min(URGENT_MS, intervalMs) : intervalMs);
            }
        });
    }

    /// Requests the list of members once, and waits for the response.
    void refresh() {
        Optional<Described> answer = cluster.describe(peerUrls).join();
        if (answer.isEmpty()) {
            LOG.warn("failed to get cluster from remote peers", "peer-urls", peerUrls,
                    "error", "could not retrieve cluster information from the given URLs");
            endpoints.replace(List.of());
            return;
        }
        List<MemberRow> members = answer.get().members();
        List<URI> clients = members.stream().flatMap(member -> member.clientUrls().stream())
                .filter(url -> !url.startsWith("unix")).sorted().map(URI::create).toList();
        endpoints.replace(clients);
        if (!found && !clients.isEmpty()) {
            found = true;
            LOG.info("endpoints found", "endpoints", clients);
        }
        keep(members.stream().flatMap(member -> member.peerUrls().stream())
                .sorted().map(URI::create).toList());
    }

    private void keep(List<URI> urls) {
        try {
            file.write(urls);
        } catch (IOException e) {
            LOG.warn("proxy failed to write cluster file", "error", e);
        }
        if (!urls.equals(peerUrls)) {
            LOG.info("proxy updated peer URLs", "from", peerUrls, "to", urls);
            peerUrls = urls;
        }
    }

    /// Makes the thread end after its current pause.
    @Override
    public void close() {
        closed = true;
    }
}
