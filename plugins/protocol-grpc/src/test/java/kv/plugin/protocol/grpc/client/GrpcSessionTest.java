package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.spi.client.ClientOptions;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.TcpTransport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Closes a session while a thread of gRPC is in the middle of dialing.
@Timeout(30)
class GrpcSessionTest {

    private final CompletableFuture<Void> called = new CompletableFuture<>();
    private final CompletableFuture<EventLoops> dialing = new CompletableFuture<>();
    private final CompletableFuture<Void> mayDial = new CompletableFuture<>();

    @Test
    void theEventLoopOutlivesTheChannels() throws Exception {
        NettyTransport transport = pausingTransport();
        var session = new GrpcSession(
                ClientOptions.to(List.of("127.0.0.1:0")), scheme -> Optional.of(transport));
        session.services().find(KvService.class).orElseThrow().range(
                ClientCall.unlimited(), RangeRequest.getDefaultInstance(), new AwaitedReply<>());
        called.complete(null);
        EventLoops loops = dialing.get();

        Thread closer = Thread.ofPlatform().start(session::close);
        while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        boolean stoppedEarly = loops.group().isShuttingDown();
        mayDial.complete(null);
        closer.join();
        assertFalse(stoppedEarly);
        assertTrue(loops.group().isTerminated());
    }

    private NettyTransport pausingTransport() {
        var tcp = new TcpTransport();
        return (NettyTransport) Proxy.newProxyInstance(NettyTransport.class.getClassLoader(),
                new Class<?>[] {NettyTransport.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("addresses")) {
                        called.join(); // or the test's own thread might dial
                    } else if (method.getName().equals("newChannel")) {
                        dialing.complete((EventLoops) arguments[0]);
                        mayDial.join();
                    }
                    return method.invoke(tcp, arguments);
                });
    }
}
