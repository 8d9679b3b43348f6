package kv.api.method;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import org.junit.jupiter.api.Test;

class DispatcherTest {

    private final List<String> steps = new ArrayList<>();
    private final ClientCall call = ClientCall.unlimited();
    private final Services gated = Dispatcher.behindGate(recordingServices());
    private boolean refuses;
    private Consumer<KvException> revoke;
    private Object[] lastArguments;
    private MessageLite requestAtGate;

    private final class Gate implements CallGate {

        @Override
        public void begin(CallContext caller, MessageLite request, Runnable serve,
                Consumer<KvException> refuse) {
            requestAtGate = request;
            serve.run();
        }

        @Override
        public void admit(CallContext caller, MessageLite request) {
            steps.add("gate");
            if (refuses) {
                throw new KvException(ErrorCode.PERMISSION_DENIED);
            }
        }

        @Override
        public Runnable admitStream(
                CallContext caller, String method, Consumer<KvException> revoked) {
            admit(caller, null);
            revoke = revoked;
            return () -> steps.add("ended");
        }
    }

    @Test
    void theGateWithALoopForwardsEveryMethod() throws NoSuchMethodException {
        for (var method : CallGate.class.getMethods()) {
            assertEquals(EventLoopGate.class, EventLoopGate.class
                    .getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass());
        }
    }

    private Services recordingServices() {
        Services services = Services.none().with(CallGate.class, new Gate());
        for (Method<?, ?, ?> method : Methods.ALL) {
            services = with(services, method.service());
        }
        return services;
    }

    private <S> Services with(Services services, Class<S> type) {
        return services.with(type, recorder(type));
    }

    /// An object that records the names of its called methods.
    private <T> T recorder(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    steps.add(method.getName());
                    lastArguments = arguments;
                    return null;
                }));
    }

    @SuppressWarnings("unchecked")
    private <M extends MessageLite> ReplyStream<M> stream() {
        return recorder(ReplyStream.class);
    }

    private <S, Q extends MessageLite, R extends MessageLite> void call(
            Services services, Method<S, Q, R> method) {
        S service = services.find(method.service()).orElseThrow();
        switch (method) {
            case Unary<S, Q, R> unary ->
                    unary.target().serve(service, call, null, new AwaitedReply<>());
            case ServerStreaming<S, Q, R> streaming ->
                    streaming.target().serve(service, ClientCall.unlimited(), null, stream());
            case Bidirectional<S, Q, R> both ->
                    both.target().open(service, ClientCall.unlimited(), stream());
        }
    }

    @Test
    void everyMethodPassesTheGateOnce() {
        for (Services services : List.of(gated, Dispatcher.behindGate(gated))) {
            for (Method<?, ?, ?> method : Methods.ALL) {
                steps.clear();
                call(services, method);
                assertEquals("[gate, " + method.fullName().toLowerCase(Locale.ROOT).split("/")[1]
                        + "]", steps.toString().toLowerCase(Locale.ROOT));
            }
        }
    }

    @Test
    void noRefusedCallReachesItsService() {
        refuses = true;
        Services opened = Dispatcher.behindGate(gated.with(CallGate.class, CallGate.OPEN));
        for (Method<?, ?, ?> method : Methods.ALL) {
            steps.clear();
            assertThrows(KvException.class, () -> call(gated, method));
            assertThrows(KvException.class, () -> call(opened, method));
            assertEquals(List.of("gate", "gate"), steps);
        }
    }

    @Test
    void aProtocolDoesNotCheckTwice() {
        var put = (Route.OfUnary<?, ?, ?>) new Dispatcher(gated).find("etcdserverpb.KV/Put");
        put.call(call, null, new AwaitedReply<>());
        assertEquals(List.of("gate", "put"), steps);
    }

    @Test
    void theGateLearnsTheRequestOfAStreamThatItMayDelay() {
        RangeRequest request = RangeRequest.newBuilder().setLimit(1).build();
        gated.find(KvService.class).orElseThrow().rangeStream(call, request, stream());
        assertEquals(request, requestAtGate);
    }

    private void watch() {
        gated.find(WatchService.class).orElseThrow().watch(call, stream());
        ((CallContext) lastArguments[0]).onCancel(() -> steps.add("cancelled"));
        steps.clear();
    }

    @Test
    void theGateCanEndAStream() {
        watch();
        revoke.accept(new KvException(ErrorCode.NO_LEADER));
        call.cancel();
        assertEquals(List.of("ended", "fail", "cancelled"), steps);
    }

    @Test
    void theGateLearnsThatTheCallerHasEndedAStream() {
        watch();
        call.cancel();
        assertEquals(List.of("ended", "cancelled"), steps);
    }

    @Test
    void theGateLearnsThatTheServiceHasEndedAStream() {
        watch();
        ((ReplyStream<?>) lastArguments[1]).complete();
        assertEquals(List.of("ended", "complete"), steps);
    }

    @Test
    void furtherMetadataKeepsTheToken() {
        assertEquals(Map.of("token", "t", "hasleader", "true"),
                call.with(Map.of("token", "t", "hasleader", "false"))
                        .with(Map.of("hasleader", "true")).metadata());
    }
}
