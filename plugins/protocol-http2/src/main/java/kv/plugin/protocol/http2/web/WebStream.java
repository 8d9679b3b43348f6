package kv.plugin.protocol.http2.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.spi.http.OpenBody;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.connection.Stream;
import kv.plugin.protocol.http2.header.Fields;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.http.HttpSite;
import kv.transport.netty.Readiness;

/// One HTTP request: collects its body up to the port's limit, then calls the port's handler. A
/// handler that takes an [OpenBody] is called at once. Confined to the connection's event loop.
public final class WebStream extends Stream {

    /// Number of queued bytes of a streamed response above which its producer must pause.
    private static final int AHEAD_BYTES = 256 * 1024;

    private final RequestHead head;
    private final HttpSite site;
    private final Readiness readiness;
    private final List<Runnable> whenGone = new ArrayList<>();
    private ByteBuf body = Unpooled.EMPTY_BUFFER;
    private boolean complete;
    /// Null unless the handler was called before the body was complete.
    private Arriving arriving;
    private boolean gone;
    private volatile boolean mayIdle;

    /// Creates a stream for a request to the handlers of `site`.
    public WebStream(Connection connection, RequestHead head, HttpSite site) {
        super(connection);
        this.head = head;
        this.site = site;
        readiness = new Readiness(connection.loop(), AHEAD_BYTES);
    }

    @Override
    protected void begin(boolean ended) {
        if (ended) {
            serve();
        } else if (receiving().promisedBytes() < 0 && head.method().toString().equals("POST")
                && site.takesOpenBody(head.path().toString(), head.count("origin") > 0)) {
            arriving = new Arriving();
            dispatch(new byte[0]);
        }
    }

    @Override
    protected void received(ByteBuf data, boolean ended) {
        if (isClosed()) {
            return; // refused, and the client has not read the response yet
        }
        if (arriving == null && body.readableBytes() + data.readableBytes() > site.maxBodyBytes()) {
            refuse(413, "Request Entity Too Large");
            return;
        }
        if (data.isReadable()) {
            body = (body.readableBytes() == 0 ? Unpooled.buffer() : body).writeBytes(data);
        }
        complete = ended;
        if (arriving == null) {
            proceed();
        } else {
            arriving.deliver();
        }
    }

    /// Reserves memory once the body is large, and serves the request when it has arrived.
    private void proceed() {
        boolean waits = body.readableBytes() > MemoryBudget.FREE_BYTES && !receiving().reserve(
                HttpSite.requestBytes(body.readableBytes() + missingBytes()), this::granted);
        if (!keep(receiving().hasReservation() || complete && !waits ? 0 : body.capacity())) {
            refuse(503, "Service Unavailable");
        } else if (complete && !waits) {
            serve();
        }
    }

    private void granted() {
        proceed();
        giveBackWindow();
    }

    /// The most that may still arrive of the body.
    private int missingBytes() {
        long promised = complete ? 0 : receiving().promisedBytes();
        int room = site.maxBodyBytes() - body.readableBytes();
        return promised < 0 ? room : (int) Math.min(promised, room);
    }

    @Override
    protected int expectedBytes() {
        return arriving == null && receiving().hasReservation() ? missingBytes() : 0;
    }

    @Override
    protected boolean takesData() {
        return arriving == null || !body.isReadable();
    }

    @Override
    protected void requestStalled() {
        refuse(408, "Request Timeout");
    }

    private void serve() {
        byte[] whole = new byte[body.readableBytes()];
        body.readBytes(whole);
        body = Unpooled.EMPTY_BUFFER;
        if (receiving().hasReservation()) {
            receiving().resize(HttpSite.requestBytes(whole.length));
        }
        receiving().onServed();
        dispatch(whole);
    }

    private void dispatch(byte[] whole) {
        if (connection().overloaded()) {
            refuse(503, "Service Unavailable");
            return;
        }
        try {
            HttpRequest request = request();
            site.serve(request, (path, query) -> new WebExchange(
                    this, request, new WebExchange.Asked(path, query, whole), site));
        } catch (IllegalArgumentException e) {
            refuse(400, "Bad Request");
        }
    }

    /// Converts the request to the form of HTTP/1.1, which access control expects.
    private HttpRequest request() {
        var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(head.method().toString()), head.path().toString());
        head.forEach((name, value) -> request.headers().add(name, value));
        AsciiString authority = head.authority();
        if (authority != null) {
            request.headers().set(HttpHeaderNames.HOST, authority);
        }
        return request;
    }

    Optional<OpenBody> openBody() {
        return Optional.ofNullable(arriving);
    }

    private void refuse(int status, String reason) {
        if (arriving != null) {
            reset(Http2Error.ENHANCE_YOUR_CALM); // the response belongs to the handler
            return;
        }
        byte[] text = (status + " " + reason).getBytes(StandardCharsets.US_ASCII);
        respond(status, Map.of("content-type", "text/plain; charset=utf-8",
                "content-length", Integer.toString(text.length)), text);
    }

    /// Sends a complete response.
    void respond(int status, Map<String, String> fields, byte[] content) {
        if (site.lacksRoom(head.method(), content.length)) {
            refuse(503, "Service Unavailable");
            return;
        }
        body = Unpooled.EMPTY_BUFFER;
        receiving().release();
        sendHead(fields(status, fields), content.length == 0);
        if (content.length > 0) {
            write(content);
            sendEnd(null);
        }
    }

    /// Sends the header fields of a streamed response.
    void beginBody(int status, Map<String, String> fields) {
        if (arriving == null) {
            receiving().release();
        }
        sendHead(fields(status, fields), false);
    }

    private static Fields fields(int status, Map<String, String> fields) {
        return out -> {
            out.status(status);
            fields.forEach(out::field);
        };
    }

    /// Sends a piece of the body.
    void write(byte[] piece) {
        if (!isClosed()) {
            readiness.add(piece.length);
            sendData(Unpooled.wrappedBuffer(piece));
        }
    }

    void endBody() {
        sendEnd(null);
    }

    /// Resets the stream, because a response that has begun cannot be completed.
    void breakOff() {
        reset(Http2Error.INTERNAL_ERROR);
    }

    /// Any thread.
    void allowIdling() {
        mayIdle = true;
    }

    @Override
    protected boolean mayIdle() {
        return mayIdle;
    }

    Readiness readiness() {
        return readiness;
    }

    @Override
    protected void sentWaiting(int bytes) {
        readiness.remove(bytes);
    }

    /// Runs `action` if the stream ends before the response is complete.
    void onGone(Runnable action) {
        if (gone) {
            action.run();
        } else {
            whenGone.add(action);
        }
    }

    @Override
    protected void closed(boolean answered) {
        if (!answered) {
            gone = true;
            List.copyOf(whenGone).forEach(Runnable::run);
        }
        whenGone.clear();
    }

    /// A body that the handler reads while it arrives. What the handler keeps of it has the memory
    /// of a request, and flow control limits the rest.
    private final class Arriving implements OpenBody {

        /// Null while the handler does not read.
        private Consumer<byte[]> receiver;
        private int keptBytes;

        @Override
        public void read(int kept, Consumer<byte[]> next) {
            connection().loop().execute(() -> {
                keptBytes = kept;
                receiver = next;
                deliver();
            });
        }

        void deliver() {
            if (isClosed()) {
                return;
            }
            if (keptBytes > site.maxBodyBytes()) {
                refuse(413, "Request Entity Too Large");
                return;
            }
            if (receiver != null && hasMemory() && (complete || body.isReadable())) {
                Consumer<byte[]> once = receiver;
                byte[] bytes = ByteBufUtil.getBytes(body);
                receiver = null;
                body = Unpooled.EMPTY_BUFFER;
                if (bytes.length == 0) {
                    receiving().release();
                }
                once.accept(bytes);
            }
            if (keep(body.capacity() + (receiving().waitsForMemory() ? keptBytes : 0))) {
                giveBackWindow();
            } else {
                refuse(503, "Service Unavailable");
            }
        }

        private boolean hasMemory() {
            if (keptBytes > MemoryBudget.FREE_BYTES) {
                return receiving().reserve(
                        HttpSite.requestBytes(site.maxBodyBytes()), this::deliver);
            }
            receiving().release();
            return true;
        }
    }
}
