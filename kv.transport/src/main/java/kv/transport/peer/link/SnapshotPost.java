package kv.transport.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.transport.peer.SnapshotSource;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerRequest;

/// Sends one snapshot on its own connection and thread. The thread reads a few pieces ahead of the
/// connection, and gives up if the receiver has accepted nothing for a minute.
final class SnapshotPost {

    private static final int PIECE_BYTES = 256 << 10;
    /// Lets the thread read while the event loop encrypts, or serves other connections.
    private static final int MAX_UNSENT_BYTES = 1 << 20;
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int NO_CONTENT = 204;

    private static final long AGAIN_MS = 1_000;
    private static final long ASK_MS = 10_000;

    /// Timeout while the receiver accepts no data, in milliseconds.
    private static final long STALL_MS = 60_000;

    /// The lowest speed at which a receiver is assumed to load the database, in bytes per second.
    /// It determines how long this member waits for the response.
    private static final long BYTES_PER_SECOND = 1 << 20;

    private final PeerContext peer;
    private final SnapshotSource snapshot;
    private final SnapshotCounts counts;
    private final Runnable onEnd;
    private final CompletableFuture<FullAnswer> answer = new CompletableFuture<>();
    private final Queue<Unsent> unsent = new ArrayDeque<>();
    private long unsentBytes;
    private long sentBytes;

    private record Unsent(ChannelFuture write, int sizeBytes) {
    }

    private record FullAnswer(int status, String text) {
    }

    SnapshotPost(PeerContext peer, SnapshotSource snapshot, SnapshotCounts counts,
            Runnable onEnd) {
        this.peer = peer;
        this.snapshot = snapshot;
        this.counts = counts;
        this.onEnd = onEnd;
    }

    void begin() {
        counts.begin();
        try {
            Thread.ofPlatform().daemon().name("kvd-snapshot-send").start(this::run);
        } catch (OutOfMemoryError noThread) {
            end(peer.urls().pick(), noThread.toString(), noThread, 0);
        }
    }

    private void run() {
        long startNs = System.nanoTime();
        URI url = peer.urls().pick();
        String failure = "broken off";
        Throwable cause = null;
        try {
            send(url);
            failure = "";
        } catch (IOException | ExecutionException | LinkageError failed) {
            failure = String.valueOf(failed.getMessage());
            cause = failed;
        } catch (TimeoutException e) {
            failure = "the receiver has not confirmed the snapshot in time";
        } catch (InterruptedException interrupted) {
            failure = "interrupted";
        } catch (RuntimeException closed) {
            if (!snapshot.isClosed(closed)) {
                throw closed;
            }
            failure = String.valueOf(closed.getMessage());
        } finally {
            end(url, failure, cause, System.nanoTime() - startNs);
        }
    }

    /// Reports a failure with a delay of one second. The leader sends the snapshot again as soon as
    /// it learns of the failure, so the delay limits the number of attempts.
    private void end(URI url, String failure, Throwable cause, long tookNs) {
        if (failure.isEmpty()) {
            counts.succeeded(tookNs);
            peer.status().activate();
            onEnd.run();
            snapshot.end(true, failure);
            return;
        }
        counts.failed();
        peer.urls().unreachable(url);
        peer.status().deactivate("snapshot", failure, cause);
        peer.home().schedule(() -> {
            onEnd.run();
            snapshot.end(false, failure);
        }, AGAIN_MS, TimeUnit.MILLISECONDS);
    }

    private void send(URI url)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Optional<Iterator<byte[]>> rows = snapshot.rows();
        boolean asRows = rows.isPresent() && takesRows(url);
        long database = asRows ? 0 : snapshot.open();
        Channel channel = peer.links().dialer().dial(url, new HttpClientCodec(),
                new HttpObjectAggregator(MAX_ANSWER_BYTES), new Waiting()).get();
        try {
            if (asRows) {
                sendRows(url, channel, rows.get());
            } else {
                sendDatabase(url, channel, database);
            }
            awaitUnsent(0);
            sent(channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
            requireTaken(answer.get(
                    STALL_MS + TimeUnit.SECONDS.toMillis(sentBytes / BYTES_PER_SECOND),
                    TimeUnit.MILLISECONDS));
        } finally {
            channel.close();
        }
    }

    private static void requireTaken(FullAnswer said) throws IOException {
        if (said.status != NO_CONTENT) {
            throw new IOException("the member responded with " + said.status + " " + said.text);
        }
    }

    private boolean takesRows(URI url) throws InterruptedException, ExecutionException {
        return peer.links().client().ask(PeerRequest.get(url, SnapshotHandler.ROWS_PATH, ASK_MS))
                .get().status() == NO_CONTENT;
    }

    private void sendRows(URI url, Channel channel, Iterator<byte[]> rows)
            throws IOException, InterruptedException, ExecutionException {
        HttpRequest request = request(url, SnapshotHandler.ROWS_PATH);
        HttpUtil.setTransferEncodingChunked(request, true);
        channel.write(request);
        channel.writeAndFlush(new DefaultHttpContent(message()));
        while (rows.hasNext()) {
            write(channel, Unpooled.wrappedBuffer(rows.next()));
        }
    }

    private void sendDatabase(URI url, Channel channel, long database)
            throws IOException, InterruptedException, ExecutionException {
        ByteBuf message = message();
        HttpRequest request = request(url, SnapshotHandler.PATH);
        HttpUtil.setContentLength(request, message.readableBytes() + database);
        channel.write(request);
        channel.write(new DefaultHttpContent(message));
        while (sentBytes + unsentBytes < database) {
            byte[] piece = new byte[PIECE_BYTES];
            write(channel, Unpooled.wrappedBuffer(piece, 0, snapshot.read(piece)));
        }
    }

    private HttpRequest request(URI url, String path) {
        var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, path);
        peer.self().requestHeaders().forEach(request.headers()::set);
        request.headers().set(HttpHeaderNames.HOST, Dialer.hostHeader(url))
                .set(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream");
        return request;
    }

    /// The raft message, with which the body begins.
    private ByteBuf message() {
        byte[] header = snapshot.header().toByteArray();
        return Unpooled.buffer(Long.BYTES + header.length)
                .writeLong(header.length).writeBytes(header);
    }

    private void write(Channel channel, ByteBuf piece)
            throws IOException, InterruptedException, ExecutionException {
        int size = piece.readableBytes();
        unsent.add(new Unsent(channel.writeAndFlush(new DefaultHttpContent(piece)), size));
        unsentBytes += size;
        awaitUnsent(MAX_UNSENT_BYTES);
    }

    private void awaitUnsent(long maxBytes)
            throws IOException, InterruptedException, ExecutionException {
        while (unsentBytes > maxBytes) {
            Unsent oldest = unsent.remove();
            sent(oldest.write);
            unsentBytes -= oldest.sizeBytes;
            sentBytes += oldest.sizeBytes;
            peer.counts().sentBytes().add(oldest.sizeBytes);
        }
    }

    /// Waits until a piece is written to the connection. Fails if the receiver has already refused
    /// the snapshot.
    private void sent(ChannelFuture write)
            throws IOException, InterruptedException, ExecutionException {
        if (!write.await(STALL_MS)) {
            throw new IOException("the receiver has read nothing of the snapshot for a minute");
        }
        if (answer.isDone()) {
            requireTaken(answer.get());
        }
        if (!write.isSuccess()) {
            throw new IOException(String.valueOf(write.cause().getMessage()), write.cause());
        }
    }

    /// Completes [#answer] with the response or the failure of the connection.
    private final class Waiting extends SimpleChannelInboundHandler<FullHttpResponse> {

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, FullHttpResponse response) {
            answer.complete(new FullAnswer(response.status().code(),
                    response.content().toString(StandardCharsets.UTF_8).strip()));
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            answer.completeExceptionally(new IOException("closed before the response"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            answer.completeExceptionally(cause);
        }
    }
}
