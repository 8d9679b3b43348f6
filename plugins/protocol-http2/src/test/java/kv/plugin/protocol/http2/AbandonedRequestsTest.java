package kv.plugin.protocol.http2;

import static kv.plugin.protocol.http2.Frames.bytes;
import static kv.plugin.protocol.http2.Frames.call;
import static kv.plugin.protocol.http2.Frames.frame;
import static kv.plugin.protocol.http2.Frames.headers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientSession;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.protocol.ProtocolLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests clients that start many requests on one connection and do not finish them.
@Timeout(60)
class AbandonedRequestsTest {

    private static final String WATCH = "/etcdserverpb.Watch/Watch";

    @Test
    void unfinishedMessagesHaveALimitTogether() throws Exception {
        try (var server = new TestServer(ProtocolLimits.standard(), null, ClientMemory.of(1 << 16));
                var client = RawConnection.http2(server)) {
            for (int stream = 1; stream < 41; stream += 2) {
                // Sends the header of a message of 1,000,000 bytes, followed by only its first
                // bytes.
                client.send(call(stream, "/etcdserverpb.KV/Put"),
                        frame(0, 0, stream, Arrays.copyOf(bytes("00000f4240"), 8_000)));
            }
            client.readUntil("too many requests");
        }
    }

    @Test
    void aConnectionEndsAlthoughItsClientReadsNothing() throws Exception {
        try (var server = new TestServer(); var session = server.connect();
                var client = RawConnection.http2(server)) {
            storeLargeValue(session);
            client.send(frame(8, 0, 0, bytes("40000000")),
                    frame(4, 0, 0, bytes("000440000000")));
            for (int stream = 1; stream < 61; stream += 2) {
                client.send(call(stream, "/etcdserverpb.KV/Range"),
                        frame(0, 1, stream, bytes("00000000030a016b")));
            }
            client.send(frame(0, 0, 0, new byte[1])); // DATA outside of any stream

            byte[] more = new byte[1 << 16];
            assertThrows(IOException.class, () -> {
                while (true) {
                    client.send(more);
                }
            });
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void littleOfAnUnreadResponseWaitsInTheSocket() throws Exception {
        try (var server = new TestServer(); var session = server.connect();
                var client = RawConnection.http2(server)) {
            storeLargeValue(session);
            client.send(frame(8, 0, 0, bytes("40000000")), frame(4, 0, 0, bytes("000440000000")),
                    call(1, "/etcdserverpb.KV/Range"), frame(0, 1, 1, bytes("00000000030a016b")));
            storeLargeValue(session); // gives the only event loop turns to fill the socket
            storeLargeValue(session);

            client.send(frame(6, 0, 0, Frames.latin("overtake")));
            int aheadBytes = client.readUntil("overtake").length();
            assertTrue(aheadBytes < 700_000, aheadBytes + " bytes were ahead");
        }
    }

    private static void storeLargeValue(ClientSession session) {
        var stored = new AwaitedReply<PutResponse>();
        session.services().find(KvService.class).orElseThrow().put(ClientCall.unlimited(),
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[1 << 20])).build(), stored);
        stored.await();
    }

    /// Otherwise the response would stay in memory until the client disconnects.
    @Test
    void aResponseIsDiscardedAtItsDeadline() throws Exception {
        try (var server = new TestServer(); var session = server.connect();
                var client = RawConnection.http2(server)) {
            storeLargeValue(session);
            client.send(headers(1, false, ":method", "POST", ":scheme", "http",
                            ":path", "/etcdserverpb.KV/Range", "content-type", "application/grpc",
                            "grpc-timeout", "1S"),
                    frame(0, 1, 1, bytes("00000000030a016b")));

            byte[] cancel = frame(3, 0, 1, bytes("00000008"));
            client.readUntil(new String(cancel, StandardCharsets.ISO_8859_1));
        }
    }

    /// A watch service that never sends a response.
    private static final class OpenWatch implements WatchService {

        private final List<ReplyStream<WatchResponse>> replies = new CopyOnWriteArrayList<>();
        private final AtomicInteger cancelled = new AtomicInteger();

        @Override
        public RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply) {
            replies.add(reply);
            call.onCancel(cancelled::incrementAndGet);
            return new RequestSink<>() {
                @Override
                public void next(WatchRequest request) {
                    throw new AssertionError("a request");
                }

                @Override
                public void halfClosed() {
                    // nothing to do: the stream stays open
                }

                @Override
                public boolean outlivesRequests() {
                    return true;
                }
            };
        }
    }

    private static byte[] endOf(int stream) {
        return frame(0, 1, stream, new byte[0]);
    }

    @Test
    void halfClosedWatchesGoOnUpToALimitAndThenTheOldestEnds() throws Exception {
        var watch = new OpenWatch();
        int max = 1024;
        Services services = Services.none().with(WatchService.class, watch);
        try (var server = new TestServer(
                ProtocolLimits.standard(), services, ClientMemory.of(1 << 20));
                var client = RawConnection.http2(server)) {
            for (int i = 0; i < max; i++) {
                client.send(call(2 * i + 1, WATCH), endOf(2 * i + 1));
            }
            client.send(bytes(Frames.PING)).readUntil("\u0006\u0007\u0008");
            watch.replies.getFirst().next(
                    WatchResponse.newBuilder().setCancelReason("an event").build());
            client.readUntil("an event");
            assertEquals(0, watch.cancelled.get());

            client.send(call(2 * max + 1, WATCH), endOf(2 * max + 1));
            client.readUntil("half-closed streams on this connection");
            watch.replies.get(1).next(
                    WatchResponse.newBuilder().setCancelReason("another event").build());
            client.readUntil("another event");
            assertEquals(1, watch.cancelled.get());
        }
    }
}
