package kv.transport.peer.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import kv.net.HostPort;
import kv.net.Url;

/// Asks an HTTP proxy for a connection to another host (RFC 9110 §9.3.6). Confined to the channel's
/// event loop.
final class ProxyTunnel extends SimpleChannelInboundHandler<HttpObject> {

    private final HttpClientCodec codec = new HttpClientCodec();
    private final CompletableFuture<Channel> opened;

    /// @param opened is completed when the channel leads to the other host
    ProxyTunnel(CompletableFuture<Channel> opened) {
        this.opened = opened;
    }

    void open(Channel toProxy, Url proxy, HostPort target) {
        opened.whenComplete((channel, failure) -> {
            if (failure != null) {
                toProxy.close();
            }
        });
        var request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.CONNECT, target.toString());
        request.headers().set(HttpHeaderNames.HOST, target);
        ProxyRequestRewriter.addProxyAuthorization(proxy, request.headers());
        toProxy.pipeline().addLast(codec, this).writeAndFlush(request);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
        if (message instanceof HttpResponse response
                && response.status().codeClass() != HttpStatusClass.SUCCESS) {
            opened.completeExceptionally(
                    new IOException("the proxy responds with " + response.status()));
        } else if (message instanceof LastHttpContent && !opened.isDone()) {
            ctx.pipeline().remove(this).remove(codec);
            opened.complete(ctx.channel());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        opened.completeExceptionally(new IOException("the proxy has closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        opened.completeExceptionally(cause);
    }
}
