package kv.plugin.api.v2.http;

import com.google.protobuf.BytesValue;
import com.google.protobuf.MessageLite;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AdmittedStream;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.plugin.api.v2.store.Interest;
import kv.plugin.api.v2.store.Watcher;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.V2Failure;

/// A client that waits for an event, or for a stream of events. The response headers are sent
/// immediately, before the first event. All methods are called on `kvd-v2`, except [#open].
final class KeyWatch implements Watcher {

    private static final int OK = 200;

    private final HttpExchange exchange;
    private final KeyRequest.Wait request;
    private final StatusResponse status;
    private final AtomicBoolean released = new AtomicBoolean();
    private HttpBody body;
    private AdmittedStream<BytesValue> gate;
    private BooleanSupplier allowed;
    private volatile boolean gone;
    private volatile boolean revoked;

    /// @param status the member's status, for the headers
    KeyWatch(HttpExchange exchange, KeyRequest.Wait request, StatusResponse status) {
        this.exchange = exchange;
        this.request = request;
        this.status = status;
    }

    /// Takes the wait through the member's gate. Called first, on the request's event loop.
    ///
    /// @param like the v3 request that is most like it
    /// @param remove runs when the client has left, or its token has ended
    /// @throws KvException if the gate refuses
    void open(GatedClient client, MessageLite like, Runnable remove) {
        allowed = client.gate().admitLasting(client.call(), ClientCheck.ROOT_ONLY);
        gate = client.gate().open(client.call(), GatedClient.callName(exchange), new Lines(), _ -> {
            revoked = true;
            remove.run();
        });
        gate.received().accept(like);
        exchange.onClose(() -> {
            gone = true;
            release();
            remove.run();
        });
    }

    /// Responds that the wait cannot begin.
    void refuse(V2Failure failure) {
        gate.reply().fail(new KvException(StatusCode.UNKNOWN, failure.error().text()));
        release();
        KeyResponses.refuse(exchange, status, failure);
    }

    @Override
    public boolean gone() {
        return gone;
    }

    @Override
    public boolean allowed() {
        return allowed.getAsBoolean();
    }

    @Override
    public Interest interest() {
        return request.interest();
    }

    @Override
    public long since() {
        return request.since();
    }

    @Override
    public void begin(long index) {
        exchange.mayIdle();
        body = exchange.stream(OK, KeyResponses.headers(status, index));
    }

    /// Sends an event. If the client reads too slowly, ends its stream, as etcd does, and likewise
    /// if it is above a limit; the client can continue with `waitIndex`.
    @Override
    public boolean next(Event event) {
        if (gone || revoked || !allowed()) {
            end();
            return false;
        }
        boolean more = request.stream() && gate.reply().ready();
        gate.reply().next(GatedClient.responseMessage(KeyResponses.line(event, false)));
        if (!more) {
            end();
        }
        return more;
    }

    @Override
    public void end() {
        gate.reply().complete();
        release();
    }

    private void release() {
        if (!released.getAndSet(true)) {
            gate.ended().run();
        }
    }

    /// The response, behind the gate.
    private final class Lines implements ReplyStream<BytesValue> {

        @Override
        public boolean ready() {
            return body.ready();
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: a stream that is not ready ends
        }

        @Override
        public void next(BytesValue line) {
            body.write(line.getValue().toByteArray());
        }

        @Override
        public void complete() {
            if (!gone) {
                body.end();
            }
        }

        @Override
        public void fail(KvException refusal) {
            // the watch responds with the error of the v2 API
        }
    }
}
