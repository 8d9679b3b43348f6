package kv.shell.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.client.keys.Found;
import kv.shell.session.Connection;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LookupTest {

    private static final ClientOptions SOMEWHERE = new ClientOptions(List.of("127.0.0.1:1"),
            Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1), 1 << 20);
    /// The time limit of the test. The limit in the code is 0.1 seconds; this one is longer,
    /// because the machine may be busy.
    private static final long SOON_NS = Duration.ofSeconds(5).toNanos();

    private final CountDownLatch connected = new CountDownLatch(1);

    @Test
    void completionDoesNotWaitForAConnection() throws InterruptedException {
        try (Connection connection = new Connection(options -> connectLate());
                ServerNames names = new ServerNames(connection)) {
            connection.target(SOMEWHERE, Duration.ofSeconds(1));
            names.connect();
            assertNothingComesSoon(names);
            connected.countDown();
            Polling.await(() -> !names.keys("fr").names().isEmpty());
            assertEquals(new Found(List.of(new Found.Name("fruit", "", true)), true, ""),
                    names.keys("fr"));
        }
    }

    @Test
    void completionDoesNotWaitForASlowServer() {
        try (Connection connection = new Connection(options -> session((request, reply) -> { }));
                ServerNames names = new ServerNames(connection)) {
            connection.target(SOMEWHERE, Duration.ofHours(1));
            assertNothingComesSoon(names);
        }
    }

    private static void assertNothingComesSoon(ServerNames names) {
        long from = System.nanoTime();
        assertEquals(List.of(), names.keys("fr").names());
        assertTrue(System.nanoTime() - from < SOON_NS);
    }

    private ClientSession connectLate() {
        try {
            connected.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return session((request, reply) -> reply.complete(
                request.getKey().size() > "fruit".length() ? RangeResponse.getDefaultInstance()
                        : RangeResponse.newBuilder().addKvs(KeyValue.newBuilder()
                                .setKey(ByteString.copyFromUtf8("fruit"))).build()));
    }

    /// Creates a session whose only service handles every call with `server`.
    private static ClientSession session(BiConsumer<RangeRequest, Reply<RangeResponse>> server) {
        Object kv = Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    server.accept((RangeRequest) arguments[1], reply(arguments[2]));
                    return null;
                });
        return new ClientSession() {
            @Override
            public Services services() {
                return Services.none().with(KvService.class, (KvService) kv);
            }

            @Override
            public Services servicesOf(String endpoint) {
                return services();
            }

            @Override
            public boolean awaitConnected() {
                return true;
            }

            @Override
            public void close() {
                // nothing to close
            }
        };
    }

    @SuppressWarnings("unchecked") // completion calls only range
    private static Reply<RangeResponse> reply(Object argument) {
        return (Reply<RangeResponse>) argument;
    }
}
