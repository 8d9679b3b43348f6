package kv.server.http.proxy;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.Url;

/// The client URLs of the cluster's members, in random order so that proxies spread their requests.
/// A URL at which a request failed is not used for some time. Any thread.
final class Endpoints {

    private static final Log LOG = Log.of(Endpoints.class);

    private final Clock clock;
    private final long failureWaitNs;
    private final boolean tls;
    private final Map<URI, Long> failedAtNs = new ConcurrentHashMap<>();
    private volatile List<URI> all = List.of();

    /// @param failureWaitMs time for which a URL is not used after a failed request
    /// @param tls whether clients can reach the proxy with TLS
    Endpoints(Clock clock, long failureWaitMs, boolean tls) {
        this.clock = clock;
        this.tls = tls;
        this.failureWaitNs = TimeUnit.MILLISECONDS.toNanos(failureWaitMs);
    }

    /// Replaces all URLs. Each may be used again. Passwords that arrive with TLS are passed on
    /// without it only if no member has TLS, because the proxy is then meant to end it.
    void replace(List<URI> urls) {
        List<URI> secure = urls.stream().filter(url -> Url.of(url).secure()).toList();
        List<URI> mixed = new ArrayList<>(tls && !secure.isEmpty() ? secure : urls);
        Collections.shuffle(mixed);
        failedAtNs.clear();
        all = List.copyOf(mixed);
    }

    /// The URLs to use, one after the other until one responds.
    List<URI> available() {
        return all.stream().filter(url -> {
            Long failed = failedAtNs.get(url);
            return failed == null || clock.nowNs() - failed >= failureWaitNs;
        }).toList();
    }

    /// Called when a request to this URL has got no response. The URL is then not used for some
    /// time.
    void failed(URI url, Throwable failure) {
        LOG.warn("marked endpoint unavailable", "endpoint", url, "error", failure);
        failedAtNs.put(url, clock.nowNs());
    }
}
