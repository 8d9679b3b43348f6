package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.KvService;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A request is decoded and kept only while its memory is counted.
class DecodedRequestsTest {

    private static final int MEMORY_BYTES = 1 << 20;

    private final ClientMemory memory = ClientMemory.of(MEMORY_BYTES);
    private final List<Object> received = new ArrayList<>();
    private Runnable login;
    private final EmbeddedClient client = new EmbeddedClient(new Http2Protocol(
            Services.none().with(KvService.class, silentKv())
                    .with(WatchService.class, (call, reply) -> new SilentWatch())
                    .with(CallGate.class, new SlowLogin()),
            ProtocolLimits.standard(), MetricRegistry.none(), memory));

    @AfterEach
    void close() {
        client.channel.finishAndReleaseAll();
        assertEquals(0, memory.requests().usedBytes() + memory.unread().usedBytes());
    }

    @Test
    void aSmallTransactionWithManyOperationsWaitsForMemory() {
        TxnRequest txn = TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(1_000, Compare.getDefaultInstance())).build();
        memory.requests().take(MEMORY_BYTES);
        client.call("KV/Txn", framed(txn));
        assertEquals(0, received.size());

        memory.requests().release(MEMORY_BYTES);
        client.exchangeFrames();
        assertEquals(List.of(txn), received);
        assertTrue(memory.requests().usedBytes() > 100_000);
    }

    @Test
    void theRequestsOfAStreamCountWhileItWaitsForItsLogin() {
        WatchRequest watch = WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest
                .newBuilder().setKey(ByteString.copyFrom(new byte[500_000]))).build();
        int heldBytes = watch.getSerializedSize()
                - client.call("Watch/Watch", framed(watch)).unsentBytes();
        assertTrue(memory.requests().usedBytes() + memory.unread().usedBytes() >= heldBytes / 2);

        login.run();
        client.exchangeFrames();
        assertEquals(List.of(watch), received);
    }

    private static byte[] framed(MessageLite message) {
        return ByteBuffer.allocate(5 + message.getSerializedSize()).put((byte) 0)
                .putInt(message.getSerializedSize()).put(message.toByteArray()).array();
    }

    private KvService silentKv() {
        return (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class},
                (proxy, method, arguments) -> received.add(arguments[1]));
    }

    private final class SilentWatch implements RequestSink<WatchRequest> {

        @Override
        public void next(WatchRequest request) {
            received.add(request);
        }

        @Override
        public void halfClosed() {
            // the client never does that
        }
    }

    /// Delays bidirectional calls, and admits the others at once.
    private final class SlowLogin implements CallGate {

        @Override
        public void begin(CallContext call, Runnable serve, Consumer<KvException> refuse) {
            login = serve;
        }

        @Override
        public void begin(CallContext call, MessageLite request, Runnable serve,
                Consumer<KvException> refuse) {
            serve.run();
        }

        @Override
        public void admit(CallContext call, MessageLite request) {
            // every caller may do everything
        }

        @Override
        public Runnable admitStream(
                CallContext call, String method, Consumer<KvException> revoked) {
            return () -> { };
        }
    }
}
