package kv.plugin.protocol.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests errors that a client session reports without a server.
@Timeout(30)
class GrpcClientTest {

    private static ClientSession to(String endpoint) {
        return new GrpcClientProvider().connect(ClientOptions.to(List.of(endpoint)));
    }

    @Test
    void acceptsIpv6AddressesAndContainerNames() {
        for (String endpoint : List.of("http://[::1]:2379", "kv_1:2379")) {
            try (ClientSession session = to(endpoint)) {
                assertTrue(session.services().find(KvService.class).isPresent(), endpoint);
            }
        }
    }

    @Test
    void sendsNoLoginInClearIfTheUserHasChosenTls() {
        for (String secret : List.of("token", "authorization")) {
            ClientCall call = ClientCall.unlimited().with(Map.of(secret, "secret"));
            assertTrue(postInClear("https://127.0.0.1:1", call).contains("has no TLS"));
            assertFalse(postInClear("http://127.0.0.1:1", call).contains("has no TLS"));
        }
        assertFalse(postInClear("https://127.0.0.1:1", ClientCall.unlimited()).contains("TLS"));
    }

    @Test
    void makesNoGrpcCallWithALoginInClearUnlessTheUserHasNamedThatEndpoint() {
        ClientCall plain = ClientCall.within(Duration.ofSeconds(10));
        ClientCall signed = plain.with(Map.of("token", "secret"));
        assertTrue(rangeInClear(signed, "https://127.0.0.1:1").contains("has no TLS"));
        assertFalse(rangeInClear(plain, "https://127.0.0.1:1").contains("has no TLS"));
        assertFalse(rangeInClear(signed, "http://127.0.0.2:1").contains("has no TLS"));
        assertFalse(rangeInClear(signed, "https://127.0.0.1:1", "http://127.0.0.1:1")
                .contains("has no TLS"));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPageHasTheCallersTimeout() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort();
            Duration hour = Duration.ofHours(1);
            var patient = new ClientOptions(List.of(url), hour, hour, hour, Integer.MAX_VALUE,
                    ClientOptions.to(List.of(url)).tls());
            try (var session = new GrpcClientProvider().connect(patient)) {
                assertThrows(KvException.class,
                        () -> session.page(url, "/metrics", Duration.ofMillis(100)));
            }
        }
    }

    private String rangeInClear(ClientCall call, String... chosen) {
        try (var session = new GrpcClientProvider().connect(ClientOptions.to(List.of(chosen)))) {
            var reply = new AwaitedReply<RangeResponse>();
            session.servicesOf("http://127.0.0.1:1").find(KvService.class).orElseThrow()
                    .range(call, RangeRequest.getDefaultInstance(), reply);
            return assertThrows(KvException.class, reply::await).getMessage();
        }
    }

    private String postInClear(String chosen, ClientCall call) {
        try (ClientSession session = to(chosen)) {
            return assertThrows(KvException.class, () ->
                    session.post("http://127.0.0.1:1", "/kvd/audit", "{}", call)).getMessage();
        }
    }

    @Test
    void acceptsZeroForTheTimesOfPings() {
        try (ClientSession session = new GrpcClientProvider().connect(new ClientOptions(
                List.of("127.0.0.1:1"), Duration.ofSeconds(1), Duration.ZERO, Duration.ZERO, 1))) {
            assertTrue(session.services().find(KvService.class).isPresent());
        }
    }

    @Test
    void reportsWhyItCannotConnect() {
        try (ClientSession nowhere = to("127.0.0.1:1")) {
            KvService kv = nowhere.services().find(KvService.class).orElseThrow();
            var reply = new AwaitedReply<RangeResponse>();
            kv.range(ClientCall.within(Duration.ofSeconds(10)), RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("a")).build(), reply);

            var refused = assertThrows(KvException.class, reply::await);

            assertTrue(refused.status() == StatusCode.UNAVAILABLE, refused.getMessage());
            assertTrue(refused.getMessage().contains("connection refused"), refused.getMessage());
            assertFalse(nowhere.awaitConnected());
        }
    }

    @Test
    @Timeout(30)
    @SuppressWarnings("try") // the listener closes early, so that its port refuses
    void aWarmUpDialsAndEndsWithARefusalOrACancellation() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ClientSession session = new GrpcClientProvider().connect(new ClientOptions(
                        List.of("127.0.0.1:" + silent.getLocalPort()), Duration.ofHours(1),
                        Duration.ZERO, Duration.ZERO, Integer.MAX_VALUE))) {
            ClientCall call = ClientCall.unlimited();
            var warmUp = CompletableFuture.runAsync(() -> session.warmUp(Optional.empty(), call));
            try (Socket accepted = silent.accept()) {
                assertFalse(warmUp.isDone(), "nothing was sent to " + accepted);
                call.cancel();
                warmUp.join();
            }
            int port = silent.getLocalPort();
            silent.close();
            session.warmUp(Optional.of("http://127.0.0.1:" + port), ClientCall.unlimited());
        }
    }

    @Test
    void reportsACallThatWasCancelledBeforeItsRequest() {
        try (ClientSession nowhere = to("127.0.0.1:1")) {
            KvService kv = nowhere.services().find(KvService.class).orElseThrow();
            assertFalse(nowhere.awaitConnected());
            ClientCall call = ClientCall.unlimited();
            call.cancel();
            var reply = new AwaitedReply<RangeResponse>();

            kv.range(call, RangeRequest.getDefaultInstance(), reply);

            assertEquals(StatusCode.CANCELED,
                    assertThrows(KvException.class, reply::await).status());
        }
    }

    @Test
    void refusesEndpointsItCannotSpeakTo() {
        assertThrows(IllegalArgumentException.class, () -> to("ftp://127.0.0.1:2379"));
    }
}
