package kv.plugin.protocol.gateway.call;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpExchange.HttpBody;

/// Holds the JSON of a large response in counted memory, and sends it with its length, as fast as
/// the client reads it. One thread at a time adds text; [#send] then passes the body to the
/// connection's event loop.
final class PiecewiseBody {

    private static final int PIECE_BYTES = 64 << 10;

    private final ResponseBuffers buffers;
    private final Queue<byte[]> pieces = new ArrayDeque<>();
    private final AtomicLong reservedBytes;
    private final AtomicLong countedBytes = new AtomicLong();
    private volatile boolean released;
    private long lengthBytes;
    /// Completes when the client takes more, and fails if that takes too long.
    private volatile CompletableFuture<Void> progress = CompletableFuture.completedFuture(null);

    /// @param reservedBytes what the body has of the room for collected responses
    PiecewiseBody(ResponseBuffers buffers, long reservedBytes) {
        this.buffers = buffers;
        this.reservedBytes = new AtomicLong(reservedBytes);
    }

    /// Appends text.
    void add(byte[] text) {
        buffers.memory().take(text.length);
        countedBytes.addAndGet(text.length);
        lengthBytes += text.length;
        for (int start = 0; start < text.length; start += PIECE_BYTES) {
            pieces.add(Arrays.copyOfRange(text, start, Math.min(text.length, start + PIECE_BYTES)));
        }
        if (released) {
            release();
        }
    }

    /// Begins the response.
    void send(HttpExchange exchange) {
        exchange.loop().execute(() -> {
            HttpBody body = exchange.stream(200, Responses.SERVED, lengthBytes);
            body.onReady(() -> resume(exchange, body));
            resume(exchange, body);
        });
    }

    private void resume(HttpExchange exchange, HttpBody body) {
        progress.complete(null);
        while (!pieces.isEmpty() && body.ready()) {
            body.write(pieces.remove());
            if (pieces.isEmpty()) {
                body.end();
                release();
            }
        }
        if (!pieces.isEmpty() && !released) {
            progress = new CompletableFuture<>();
            progress.orTimeout(buffers.stallMs(), TimeUnit.MILLISECONDS)
                    .exceptionallyAsync(stalled -> breakOff(body), exchange.loop());
        }
    }

    private Void breakOff(HttpBody body) {
        if (!pieces.isEmpty()) {
            pieces.clear();
            body.breakOff();
            release();
        }
        return null;
    }

    /// Gives the memory back. Any thread.
    void release() {
        released = true;
        progress.complete(null); // or else its timer would keep the text
        buffers.collectingRoom().release(reservedBytes.getAndSet(0));
        buffers.memory().release(countedBytes.getAndSet(0));
    }
}
