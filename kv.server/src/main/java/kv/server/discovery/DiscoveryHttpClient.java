package kv.server.discovery;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.net.Url;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerClient;
import kv.transport.peer.client.PeerRequest;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;

/// Sends HTTP requests to a discovery service, which may be behind a proxy and may redirect them.
/// It trusts the system's authorities. Calls block.
final class DiscoveryHttpClient implements AutoCloseable {

    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);

    private final EventLoops loops = EventLoops.open(1);
    private final Optional<URI> proxy;
    private final PeerClient client;

    DiscoveryHttpClient(Optional<URI> proxy) {
        var dialer = new Dialer(loops, TIMEOUT_MS, DiscoveryHttpClient::tls);
        this.proxy = proxy;
        this.client = new PeerClient(proxy.map(dialer::through).orElse(dialer));
    }

    private static TlsContext tls() {
        try {
            return TlsContext.forClient(TlsSettings.STANDARD);
        } catch (BadTlsFile e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /// Returns the body of the response. A redirect from `https` to `http` is not followed.
    ///
    /// @param form the body of the request; may be empty
    /// @throws java.util.concurrent.CompletionException if there is no response
    /// @throws IllegalArgumentException if a redirect has an invalid URL
    byte[] ask(String method, URI url, byte[] form) {
        URI next = url;
        for (int redirects = 0; ; redirects++) {
            PeerAnswer answer = client.ask(request(method, next, form)).join();
            Optional<URI> location = answer.header("Location")
                    .filter(unused -> REDIRECT_STATUSES.contains(answer.status()))
                    .map(next::resolve);
            String allowed = Url.of(next).secure() ? "https" : "https?";
            if (redirects == MAX_REDIRECTS || location.isEmpty()
                    || !Url.of(location.get()).scheme().matches(allowed)) {
                return answer.body();
            }
            next = location.get();
        }
    }

    private PeerRequest request(String method, URI url, byte[] form) {
        Map<String, String> headers = new HashMap<>(Map.of("Host", Dialer.hostHeader(url)));
        if (form.length > 0) {
            headers.put("Content-Type", "application/x-www-form-urlencoded");
        }
        // A proxy gets the whole URL, unless the request goes through a tunnel.
        Optional<URI> relay = proxy.filter(uri -> !Url.of(url).secure());
        String path = (relay.isPresent() ? "http://" + Dialer.hostHeader(url) : "")
                + (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        return new PeerRequest(method, relay.orElse(url), path, headers, form, 2L * TIMEOUT_MS);
    }

    @Override
    public void close() {
        loops.close();
    }
}
