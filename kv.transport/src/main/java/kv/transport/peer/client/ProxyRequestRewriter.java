package kv.transport.peer.client;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import kv.net.HttpProxies;
import kv.net.Url;

/// Rewrites the requests of a connection without TLS for an HTTP proxy, which needs their absolute
/// URL (RFC 9112 §3.2.2). Confined to the channel's event loop.
final class ProxyRequestRewriter extends ChannelOutboundHandlerAdapter {

    private final Url proxy;
    private final String origin;

    /// @param authority the host and port that the requests are for
    ProxyRequestRewriter(Url proxy, String authority) {
        this.proxy = proxy;
        this.origin = "http://" + authority;
    }

    /// Adds `Proxy-Authorization` if the proxy's URL has a user, with or without a password.
    static void addProxyAuthorization(Url proxy, HttpHeaders headers) {
        HttpProxies.authorization(proxy)
                .ifPresent(login -> headers.set(HttpHeaderNames.PROXY_AUTHORIZATION, login));
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ctx.write(message instanceof HttpRequest request ? withAbsoluteUrl(request) : message,
                promise);
    }

    /// Returns a copy of the request with an absolute URL. The original stays unchanged, because
    /// the sender may repeat it at another member.
    private HttpRequest withAbsoluteUrl(HttpRequest request) {
        HttpHeaders headers = request.headers().copy();
        addProxyAuthorization(proxy, headers);
        String url = origin + request.uri();
        return request instanceof FullHttpRequest full
                ? new DefaultFullHttpRequest(full.protocolVersion(), full.method(), url,
                        full.content(), headers, full.trailingHeaders())
                : new DefaultHttpRequest(request.protocolVersion(), request.method(), url, headers);
    }
}
