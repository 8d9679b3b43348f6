package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.spi.client.ClientOptions;
import kv.transport.netty.TcpTransport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls a port that accepts TCP connections and never responds, like that of a frozen member.
@Timeout(30)
class HandshakeTimeoutTest {

    private static final Duration SHORT = Duration.ofMillis(100);

    @Test
    void aCallWithoutADeadlineEnds() throws IOException {
        KvException failure = defragment(ClientCall.unlimited(), SHORT);
        assertEquals("connection error: handshake timed out", failure.getMessage());
        assertEquals(StatusCode.UNAVAILABLE, failure.status());
    }

    @Test
    void aCallWithADeadlineWaitsUntilThen() throws IOException {
        assertEquals(StatusCode.DEADLINE_EXCEEDED,
                defragment(ClientCall.within(Duration.ofSeconds(2)), SHORT).status());
    }

    @Test
    void aCallThatIsNoMaintenanceWaitsForTheMember() throws IOException {
        try (ServerSocket frozen = listen(); GrpcSession session = connect(frozen, SHORT)) {
            var reply = new AwaitedReply<RangeResponse>();
            session.services().find(KvService.class).orElseThrow()
                    .range(ClientCall.unlimited(), RangeRequest.getDefaultInstance(), reply);
            defragment(ClientCall.unlimited(), SHORT.multipliedBy(10)); // outlasts a short timer

            assertFalse(reply.future().isDone());
        }
    }

    @Test
    void aCallThatGetsAConnectionOutlastsTheTimeout() throws IOException {
        byte[] emptySettingsFrame = {0, 0, 0, 4, 0, 0, 0, 0, 0};
        Duration timeout = Duration.ofSeconds(3);
        defragment(ClientCall.unlimited(), SHORT); // loads the classes
        try (ServerSocket busy = listen(); GrpcSession session = connect(busy, timeout)) {
            Future<?> response = startDefragment(session, ClientCall.unlimited());
            try (Socket connection = busy.accept()) {
                connection.getOutputStream().write(emptySettingsFrame);
                defragment(ClientCall.unlimited(), timeout); // ends after the first call's timer
                assertFalse(response.isDone());
            }
        }
    }

    private static KvException defragment(ClientCall call, Duration timeout) throws IOException {
        try (ServerSocket frozen = listen(); GrpcSession session = connect(frozen, timeout)) {
            Future<?> response = startDefragment(session, call);
            return (KvException) assertThrows(ExecutionException.class, response::get).getCause();
        }
    }

    private static Future<?> startDefragment(GrpcSession session, ClientCall call) {
        var reply = new AwaitedReply<DefragmentResponse>();
        session.services().find(MaintenanceService.class).orElseThrow()
                .defragment(call, DefragmentRequest.getDefaultInstance(), reply);
        return reply.future();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    /// The session has no timeout for TCP and sends no pings, which could end a call first.
    private static GrpcSession connect(ServerSocket server, Duration timeout) {
        return new GrpcSession(new ClientOptions(List.of("127.0.0.1:" + server.getLocalPort()),
                Duration.ZERO, Duration.ZERO, timeout, 1024),
                scheme -> Optional.of(new TcpTransport()));
    }
}
