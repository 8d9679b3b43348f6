package kv.admin.guard;

import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Rejects requests that could come from other websites, before anything else looks at them.
/// Immutable.
///
/// - Only `/api/v1` accepts POST; nothing accepts other methods than GET and POST.
/// - On a loopback address, the Host header must be a loopback address or `localhost`. This
///   prevents DNS rebinding, where the name of a foreign page is changed to resolve to 127.0.0.1.
///   On other addresses TLS prevents it: the certificate is not valid for the foreign name.
/// - Requests that the browser marks as coming from another site are rejected. A POST with an
///   Origin must come from a page of this console.
/// - The headers of every response forbid scripts, styles, images, requests and frames of other
///   sites.
///
/// @param loopback whether the console listens on a loopback address
public record Gatekeeper(boolean loopback) {

    private static final Set<String> NAMES = Set.of("localhost", "[::1]");
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    /// Jetty lets one pass after a semicolon, and Javalin would then fail to decode the path.
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final String PROXY_ADVICE =
            " For a reverse proxy, see docs/reference/proxies.md#the-console-behind-nginx.";

    private static final String POLICY = String.join("; ",
            "default-src 'none'", "script-src 'self'", "style-src 'self'", "connect-src 'self'",
            "img-src 'self'", "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'");

    /// Responds to a request that must be rejected, and adds headers to all responses.
    public void admit(Context context) {
        secure(context);
        boolean calls = context.path().startsWith("/api/v1/");
        boolean allowed = context.method() == HandlerType.GET
                || calls && context.method() == HandlerType.POST;
        if (!allowed) {
            context.header("Allow", calls ? "GET, POST" : "GET");
            refuse(context, HttpStatus.METHOD_NOT_ALLOWED, calls
                    ? "The console only accepts GET and POST requests."
                    : "The console only accepts GET requests here.");
        } else if (loopback && !isLoopback(context.header("Host"))) {
            refuse(context, HttpStatus.MISDIRECTED_REQUEST,
                    "The console only accepts the hosts localhost, 127.0.0.1 and [::1]."
                            + PROXY_ADVICE);
        } else if (isForeign(context)) {
            refuse(context, HttpStatus.FORBIDDEN,
                    "The console rejects requests from other sites." + PROXY_ADVICE);
        } else if (BAD_ESCAPE.matcher(context.path()).find()) {
            refuse(context, HttpStatus.BAD_REQUEST, "The path has an invalid percent-encoding.");
        }
    }

    private static void secure(Context context) {
        context.header("Content-Security-Policy", POLICY);
        context.header("X-Content-Type-Options", "nosniff");
        context.header("X-Frame-Options", "DENY");
        context.header("Referrer-Policy", "no-referrer");
        context.header("Cross-Origin-Opener-Policy", "same-origin");
        context.header("Cross-Origin-Resource-Policy", "same-origin");
    }

    private static void refuse(Context context, HttpStatus status, String reason) {
        context.status(status).contentType("text/plain; charset=utf-8").result(reason + "\n");
        context.skipRemainingHandlers();
    }

    /// Whether a host is a loopback address: any address of 127.0.0.0/8, or one of a fixed list of
    /// names.
    static boolean isLoopback(String host) {
        if (host == null) {
            return false;
        }
        String name = host.replaceFirst(":[0-9]{1,5}$", "").toLowerCase(Locale.ROOT);
        return NAMES.contains(name) || name.matches("127(\\.[0-9]{1,3}){3}");
    }

    /// Whether a request comes from a page of another site. Other sites may link to the pages, but
    /// neither read nor change anything.
    private static boolean isForeign(Context context) {
        if (!context.path().startsWith("/api/")) {
            return false;
        }
        String site = context.header("Sec-Fetch-Site");
        String origin = context.header("Origin");
        return site != null && !OWN_SITES.contains(site)
                || origin != null && !isOwn(origin, context.header("Host"));
    }

    /// Whether an origin such as `http://localhost:2390` is the host that the request was sent to.
    private static boolean isOwn(String origin, String host) {
        return origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
    }
}
