package kv.transport.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.spi.http.OpenBody;
import kv.api.spi.http.WebSocket;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Readiness;
import kv.transport.tls.TlsConnections;

/// One request and its response. Handlers may respond from any thread; each step then runs on the
/// channel's event loop. That loop owns all state except the flag that prevents a second response.
final class Exchange implements ChannelExchange, ForwardableExchange, HttpSite.Carried {

    /// Number of queued bytes of a streamed response above which its producer must pause.
    private static final int AHEAD_BYTES = 256 * 1024;
    private static final long UNKNOWN_LENGTH = -1;

    private final HttpConnection connection;
    private final ChannelHandlerContext ctx;
    private final HttpRequest head;
    private final String path;
    private final Map<String, List<String>> query;
    private final long heldBytes;
    private volatile byte[] body;
    private final AtomicBoolean answered = new AtomicBoolean();
    private final List<Runnable> onClose = new ArrayList<>();
    private Progress progress = Progress.WAITING;
    private boolean streamKeepsAlive;
    private volatile boolean idles;

    private enum Progress { WAITING, STREAMING, DONE, ABANDONED }

    Exchange(HttpConnection connection, FullHttpRequest request, String path,
            Map<String, List<String>> query, long heldBytes) {
        this.heldBytes = heldBytes;
        this.connection = connection;
        this.ctx = connection.context();
        this.head = request;
        this.path = path;
        this.query = query;
        this.body = ByteBufUtil.getBytes(request.content());
    }

    @Override
    public String method() {
        return head.method().name();
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Map<String, List<String>> query() {
        return query;
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(head.headers().get(name));
    }

    @Override
    public String target() {
        Target target = Target.of(head.uri());
        return target.rawPath() + target.rawQuery();
    }

    @Override
    public Map<String, List<String>> headers() {
        // One pass, because Netty's lookup of a name takes time in proportion to all fields.
        Map<String, List<String>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.headers().forEach(field -> byName
                .computeIfAbsent(field.getKey(), name -> new ArrayList<>()).add(field.getValue()));
        return byName;
    }

    @Override
    public void abort() {
        ctx.close();
    }

    @Override
    public byte[] body() {
        return body;
    }

    @Override
    public Optional<String> commonName() {
        return TlsConnections.commonName(ctx.channel());
    }

    @Override
    public String peer() {
        return ctx.channel().remoteAddress() instanceof InetSocketAddress address
                ? address(address) : String.valueOf(ctx.channel().remoteAddress());
    }

    private static String address(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    @Override
    public Executor loop() {
        return ctx.executor();
    }

    @Override
    public void respond(int status, Map<String, String> headers, byte[] body) {
        claimAnswer();
        onLoop(() -> send(HttpResponseStatus.valueOf(status), headers, body));
    }

    @Override
    public void failed() {
        if (answered.compareAndSet(false, true)) {
            Answer failed = Answer.failed();
            send(failed.status(), failed.headers(), failed.body());
        } else if (progress == Progress.STREAMING) {
            ctx.close();
        }
    }

    private void claimAnswer() {
        if (!answered.compareAndSet(false, true)) {
            throw new IllegalStateException("second response: " + method() + " " + path());
        }
    }

    private void onLoop(Runnable step) {
        if (ctx.executor().inEventLoop()) {
            step.run();
        } else {
            ctx.executor().execute(step);
        }
    }

    private void send(HttpResponseStatus status, Map<String, String> fields, byte[] content) {
        if (connection.site().lacksRoom(method(), content.length)) {
            Answer busy = Answer.busy();
            send(busy.status(), busy.headers(), busy.body());
            return;
        }
        progress = Progress.DONE;
        var response = new DefaultFullHttpResponse(
                head.protocolVersion(), status, Unpooled.wrappedBuffer(content));
        boolean keep = fill(response, fields);
        HttpUtil.setContentLength(response, content.length);
        connection.finished(ctx.writeAndFlush(response), keep);
    }

    /// Sets the headers that every response has.
    ///
    /// @return whether the connection stays open
    private boolean fill(HttpResponse response, Map<String, String> fields) {
        boolean keep = HttpUtil.isKeepAlive(head) && !connection.draining()
                && !LineEndNormalizer.wasNormalized(ctx.channel())
                && !"close".equals(fields.get("Connection"));
        HttpHeaders out = response.headers();
        connection.site().accessHeaders(head).forEach(out::set);
        fields.forEach(out::set);
        out.set(HttpHeaderNames.DATE, DateFormatter.format(new Date()));
        HttpUtil.setKeepAlive(response, keep);
        return keep;
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers) {
        return stream(status, headers, UNKNOWN_LENGTH);
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers, long lengthBytes) {
        claimAnswer();
        onLoop(() -> beginStream(status, headers, lengthBytes));
        return new Pieces();
    }

    @Override
    public Channel takeOver(int status, Map<String, String> headers) {
        claimAnswer();
        beginStream(status, headers, UNKNOWN_LENGTH);
        return ctx.channel();
    }

    @Override
    public Optional<WebSocket> webSocket(String subprotocol) {
        Optional<WebSocket> socket =
                connection.webSocket(head, subprotocol, connection.site().admitsLater(this));
        if (socket.isPresent()) {
            claimAnswer();
            progress = Progress.STREAMING;
        }
        return socket;
    }

    @Override
    public Optional<OpenBody> openBody() {
        return StreamedRequestBody.of(ctx.channel(), head);
    }

    @Override
    public void mayIdle() {
        idles = true;
    }

    /// What the connection has counted for the request.
    long heldBytes() {
        return heldBytes;
    }

    boolean idles() {
        return idles;
    }

    @Override
    public void receive(BodySink sink) {
        ctx.pipeline().get(BodyStream.class).receive(sink);
    }

    @Override
    public void rest(boolean resting) {
        onLoop(() -> {
            if (ctx.channel().isActive()) {
                ReadGate.of(ctx.channel()).hold(ctx.channel(), resting);
            }
        });
    }

    private void beginStream(int status, Map<String, String> headers, long lengthBytes) {
        progress = Progress.STREAMING;
        connection.streaming();
        var response = new DefaultHttpResponse(
                head.protocolVersion(), HttpResponseStatus.valueOf(status));
        boolean sized = lengthBytes != UNKNOWN_LENGTH;
        boolean chunked = !sized && head.protocolVersion().isKeepAliveDefault();
        HttpUtil.setTransferEncodingChunked(response, chunked);
        streamKeepsAlive = fill(response, headers) && (sized || chunked);
        if (sized) {
            HttpUtil.setContentLength(response, lengthBytes);
        }
        HttpUtil.setKeepAlive(response, streamKeepsAlive);
        ctx.writeAndFlush(response);
        // The body's memory is released, but the handler may still read it in this task.
        ctx.executor().execute(() -> body = new byte[0]);
    }

    boolean streaming() {
        return progress == Progress.STREAMING;
    }

    @Override
    public void onClose(Runnable action) {
        onLoop(() -> {
            if (progress == Progress.ABANDONED || !ctx.channel().isActive()) {
                action.run();
            } else {
                onClose.add(action);
            }
        });
    }

    /// Called when the client has closed the connection, or its sending half.
    void clientGone() {
        if (progress == Progress.DONE) {
            return;
        }
        progress = Progress.ABANDONED;
        List.copyOf(onClose).forEach(Runnable::run);
        onClose.clear();
    }

    /// The body of a streamed response. Every step is queued on the event loop, so that the order
    /// is kept even if the handler changes threads.
    private final class Pieces implements HttpBody {

        private final Readiness readiness = new Readiness(ctx.executor(), AHEAD_BYTES);

        @Override
        public boolean ready() {
            return readiness.ready();
        }

        @Override
        public void onReady(Runnable action) {
            readiness.onReady(action);
        }

        @Override
        public void write(byte[] piece) {
            readiness.add(piece.length);
            ctx.executor().execute(() -> {
                if (progress == Progress.STREAMING && !head.method().equals(HttpMethod.HEAD)) {
                    ctx.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)))
                            .addListener(sent -> readiness.remove(piece.length));
                } else {
                    readiness.remove(piece.length);
                }
            });
        }

        @Override
        public void end() {
            ctx.executor().execute(() -> {
                if (progress == Progress.STREAMING) {
                    progress = Progress.DONE;
                    ChannelFuture last = ctx.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
                    connection.finished(last, streamKeepsAlive);
                }
            });
        }

        @Override
        public void breakOff() {
            ctx.executor().execute(ctx::close);
        }
    }
}
