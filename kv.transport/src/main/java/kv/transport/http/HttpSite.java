package kv.transport.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.MemoryBudget;
import kv.transport.http.AccessControl.Listening;
import kv.transport.tls.TlsConnections;

/// Serves the HTTP requests of one port, for all versions of HTTP: applies access control,
/// redirects to clean paths, and calls the path handlers. Immutable; requests are served on their
/// connection's event loop.
public final class HttpSite {

    /// The most header fields in a request. Each takes a hundred bytes, however short it is.
    public static final int MAX_HEADER_FIELDS = 1000;

    /// A target is kept as it has arrived, and as path and query, both raw and decoded.
    private static final int TARGET_COPIES = 4;
    /// The heap of a query parameter besides its text, and the most that Netty decodes.
    private static final int PARAMETER_BYTES = 200;
    private static final int MAX_PARAMETERS = 1024;
    private static final System.Logger LOG = System.getLogger(HttpSite.class.getName());

    private final HttpConfig config;
    private final AccessControl access;
    private final Listening listening;
    private final Routes routes;
    private final HttpCounts counts;
    private final MemoryBudget responses;

    HttpSite(HttpConfig config, List<HttpHandler> handlers, HttpCounts counts,
            MemoryBudget responses) {
        this(config, Listening.PLAIN_OTHER, new Routes(handlers), counts, responses);
    }

    private HttpSite(HttpConfig config, Listening listening, Routes routes, HttpCounts counts,
            MemoryBudget responses) {
        this.responses = responses;
        this.config = config;
        this.access = config.access();
        this.listening = listening;
        this.routes = routes;
        this.counts = counts;
    }

    /// Returns the site with the access control for this connection's listener.
    public HttpSite on(Channel channel) {
        boolean loopback = channel.parent() != null
                && channel.parent().localAddress() instanceof InetSocketAddress listener
                && listener.getAddress().isLoopbackAddress();
        Listening plain = loopback ? Listening.PLAIN_LOOPBACK : Listening.PLAIN_OTHER;
        return new HttpSite(config, TlsConnections.secure(channel) ? Listening.TLS : plain,
                routes, counts, responses);
    }

    /// An exchange that [HttpSite] can serve. This package implements it for HTTP/1.1; plugins
    /// implement it for other versions of HTTP.
    public interface Carried extends HttpExchange {

        /// Called when the path handler has thrown an exception. Responds with status 500, or
        /// aborts a response that has already begun.
        void failed();
    }

    /// The maximum size of a request body.
    public int maxBodyBytes() {
        return config.maxBodyBytes();
    }

    /// The memory to reserve for a request with a body of this size, which is collected, copied,
    /// decoded and copied into the log.
    public static long requestBytes(long bodyBytes) {
        return 3 * bodyBytes;
    }

    /// The memory that a request's target takes while the request is served.
    public static long targetBytes(CharSequence target) {
        int parameters = 0;
        for (int i = 0; i < target.length() && parameters < MAX_PARAMETERS; i++) {
            char c = target.charAt(i);
            parameters += c == '&' || c == ';' ? 1 : 0;
        }
        return (long) TARGET_COPIES * target.length() + (long) PARAMETER_BYTES * parameters;
    }

    /// Whether a complete response must give way to status 503. Pages such as `/metrics` reserve no
    /// memory, so clients that do not read them could otherwise hold any amount. The response to a
    /// method that may have changed something is always sent.
    public boolean lacksRoom(CharSequence method, int responseBytes) {
        return responseBytes > MemoryBudget.FREE_BYTES && responses.overdrawn()
                && "GET".contentEquals(method);
    }

    /// Serves a request.
    ///
    /// @param request the request line and header fields; the target is in origin or absolute form
    /// @param exchange creates the exchange from the decoded path and query
    /// @throws IllegalArgumentException if the target has neither form or invalid escapes; no
    ///         response has been sent then
    public void serve(
            HttpRequest request,
            BiFunction<String, Map<String, List<String>>, ? extends Carried> exchange) {
        Target target = Target.of(request.uri().equals("*") ? "/" : request.uri());
        counts.request();
        Target routed = target.at(access.path(target.rawPath()));
        Carried carried = exchange.apply(routed.path(), routed.query());
        Optional<Answer> intercepted = access
                .intercept(carried, listening, () -> needsLogin(request))
                .or(() -> redirect(request, routed));
        if (intercepted.isPresent()) {
            intercepted.get().sendTo(carried);
        } else {
            dispatch(carried, routes.find(routed.path()));
        }
    }

    /// Whether the handler of a POST request takes it before its body is complete. Without
    /// `--cors`, a page's body must be complete, or the rest could come after `auth disable`.
    ///
    /// @param hasOrigin whether the request has the header `Origin`
    public boolean takesOpenBody(String requestTarget, boolean hasOrigin) {
        return !(hasOrigin && access.origins().isEmpty())
                && askHandler(requestTarget, HttpHandler::takesOpenBody);
    }

    /// See [AccessControl#admitsLater].
    BooleanSupplier admitsLater(HttpExchange handshake) {
        return access.admitsLater(handshake, listening);
    }

    private boolean needsLogin(HttpRequest request) {
        return askHandler(request.uri(), HttpHandler::needsLogin);
    }

    private boolean askHandler(String requestTarget, BiPredicate<HttpHandler, String> question) {
        try {
            Target target = Target.of(requestTarget);
            String path = target.at(access.path(target.rawPath())).path();
            return routes.find(path).filter(handler -> question.test(handler, path)).isPresent();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static Optional<Answer> redirect(HttpRequest request, Target target) {
        String clean = target.cleanPath();
        return clean.equals(target.rawPath()) ? Optional.empty() : Optional.of(Answer.redirect(
                clean + target.rawQuery(), request.method().name()));
    }

    private static void dispatch(Carried exchange, Optional<HttpHandler> handler) {
        if (handler.isEmpty()) {
            Answer.notFound().sendTo(exchange);
            return;
        }
        try {
            handler.get().handle(exchange);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR,
                    "HTTP handler failed on " + exchange.method() + " " + exchange.path(), e);
            exchange.failed();
        }
    }

    /// Returns the headers that access control adds to the response to a request.
    public Map<String, String> accessHeaders(HttpRequest request) {
        return access.corsHeaders(request.headers()::get, listening, () -> needsLogin(request));
    }
}
