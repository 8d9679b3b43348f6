package kv.api.method;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls services that never respond by themselves, and then stops them.
@Timeout(60)
@SuppressWarnings("unchecked") // the receivers are dynamic proxies
class OpenCallsTest {

    private static final String STOPPED = "etcdserver: server stopped";

    private final List<String> received = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Object[]> firstArguments = new CompletableFuture<>();
    private final Services services = Dispatcher.withLoop(Services.none()
            .with(CallGate.class, CallGate.OPEN).with(KvService.class, silent(KvService.class))
            .with(WatchService.class, silent(WatchService.class)),
            this::newThread, stopped);
    private final KvService keys = services.find(KvService.class).orElseThrow();
    private volatile Thread loopThread;
    private volatile boolean threadsExhausted;

    @Test
    void aUnaryCallFailsOnceAlthoughItsServiceRespondsLater() {
        Reply<RangeResponse> atService = range(ClientCall.unlimited());
        stop();
        atService.complete(RangeResponse.getDefaultInstance());

        assertEquals(List.of(STOPPED), received);
    }

    @Test
    void aCompletedCallDoesNotFail() {
        range(ClientCall.unlimited()).complete(RangeResponse.getDefaultInstance());
        stop();

        assertEquals(List.of("complete"), received);
    }

    @Test
    void aResponseInPartsFailsOnce() {
        ReplyStream<RangeResponse> parts =
                range(ClientCall.unlimited()).inParts(1, 1).orElseThrow();
        stop();
        parts.complete();

        assertEquals(List.of("inParts", STOPPED), received);
    }

    @Test
    void streamsFailAndTheirServicesAreTold() {
        services.find(WatchService.class).orElseThrow()
                .watch(ClientCall.unlimited(), receiver(ReplyStream.class));
        keys.rangeStream(ClientCall.unlimited(), null, receiver(ReplyStream.class));
        stop();

        assertEquals(List.of(STOPPED, STOPPED), received);
        assertTrue(((CallContext) firstArguments.join()[0]).cancelled());
    }

    @Test
    void callsFailAlthoughTheLoopGetsNoThread() throws InterruptedException {
        services.find(WatchService.class).orElseThrow()
                .watch(ClientCall.unlimited(), receiver(ReplyStream.class));
        keys.range(ClientCall.unlimited(), null, receiver(Reply.class));
        loopThread.join();
        threadsExhausted = true;

        stopped.complete(null);

        assertEquals(List.of(STOPPED, STOPPED), received);
    }

    @Test
    void cancelledCallsAreForgotten() {
        for (int i = 0; i < 100; i++) {
            ClientCall call = ClientCall.unlimited();
            range(call);
            call.cancel();
        }
        range(ClientCall.unlimited());
        stop();

        assertEquals(List.of(STOPPED), received);
    }

    /// @return the reply that the service has got with its first call
    private Reply<RangeResponse> range(ClientCall call) {
        keys.range(call, null, receiver(Reply.class));
        return (Reply<RangeResponse>) firstArguments.join()[2];
    }

    /// Stops the services, and waits until the loop has delivered all failures.
    private void stop() {
        stopped.complete(null);
        CompletableFuture.runAsync(() -> { }, ((CallContext) firstArguments.join()[0]).loop())
                .join();
    }

    private Thread newThread(Runnable task) {
        if (threadsExhausted) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        loopThread = Thread.ofPlatform().daemon().unstarted(task);
        return loopThread;
    }

    private <S> S silent(Class<S> type) {
        return proxy(type, (service, method, arguments) -> {
            firstArguments.complete(arguments);
            return null;
        });
    }

    private <T> T receiver(Class<T> type) {
        return proxy(type, (reply, method, arguments) -> {
            received.add(arguments != null && arguments[0] instanceof KvException refusal
                    ? refusal.getMessage() : method.getName());
            return method.getName().equals("inParts")
                    ? Optional.of(receiver(ReplyStream.class)) : null;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
