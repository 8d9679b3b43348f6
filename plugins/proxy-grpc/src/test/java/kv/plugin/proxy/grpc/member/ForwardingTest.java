package kv.plugin.proxy.grpc.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.plugin.proxy.grpc.SilentLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardingTest {

    private final List<String> calledEndpoints = new ArrayList<>();
    private final List<ClientCall> forwarded = new ArrayList<>();

    /// Returns the proxy's service in front of two members, at which every call fails.
    private KvService proxy(KvException failure) {
        var members = new Members(
                endpoint -> failingMember(endpoint, failure), List.of("a", "b"), new SilentLog());
        return new Forwarding(members).services().find(KvService.class).orElseThrow();
    }

    private Services failingMember(String endpoint, KvException failure) {
        return Services.none().with(KvService.class, (KvService) Proxy.newProxyInstance(
                KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
                (_, _, arguments) -> {
                    calledEndpoints.add(endpoint);
                    ((Reply<?>) arguments[2]).fail(failure);
                    return null;
                }));
    }

    private void put(KvException failure) {
        var reply = new AwaitedReply<PutResponse>();
        proxy(failure).put(ClientCall.unlimited(), PutRequest.getDefaultInstance(), reply);
        assertThrows(KvException.class, reply::await);
    }

    @ParameterizedTest
    @ValueSource(strings = {"connection refused", "connection timed out after 1 ms", "closed"})
    void aWriteThatHadAConnectionIsNotRepeatedWhateverItsErrorSays(String reason) {
        put(new KvException(StatusCode.UNAVAILABLE, "connection error: " + reason));
        assertEquals(List.of("a"), calledEndpoints);
    }

    @Test
    void aWriteThatWasNeverSentGoesToTheNextMember() {
        put(KvException.neverSent("connection error: no route to host"));
        assertEquals(List.of("a", "b", "a"), calledEndpoints);
    }

    @Test
    void aReadIsRepeatedAfterItsConnectionWasLost() {
        proxy(new KvException(StatusCode.UNAVAILABLE, "connection error: closed")).range(
                ClientCall.unlimited(), RangeRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(List.of("a", "b", "a"), calledEndpoints);
    }

    /// Returns the proxy's service in front of a member that fails only cancelled calls.
    private KvService proxyOfSilentMember() {
        var member = (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (_, _, arguments) -> {
                    var call = (ClientCall) arguments[0];
                    forwarded.add(call);
                    calledEndpoints.add(call.cancelled() ? "none" : "a");
                    call.onCancel(() -> ((Reply<?>) arguments[2]).fail(
                            KvException.neverSent("connection error: no route to host")));
                    return null;
                });
        return new Forwarding(new Members(_ -> Services.none().with(KvService.class, member),
                List.of("a"), new SilentLog())).services().find(KvService.class).orElseThrow();
    }

    @Test
    void passesOnTheDeadlineAndTheCancellationAndThenRepeatsNothing() {
        ClientCall call = ClientCall.until(7);
        proxyOfSilentMember().range(call, RangeRequest.getDefaultInstance(), new AwaitedReply<>());
        call.cancel();
        assertEquals(7, forwarded.getFirst().deadlineNs());
        assertTrue(forwarded.getFirst().cancelled());
        assertEquals(List.of("a"), calledEndpoints);
    }

    @Test
    void passesOnTheLoginAndNamesTheClientInPrintableCharacters() {
        ClientCall sent = ClientCall.unlimited()
                .with(Map.of("token", "t", "other", "o", "x-forwarded-for", "a\tb"));
        var call = (CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class}, (_, method, arguments) ->
                        method.getName().equals("peer") ? "[::1]:7"
                                : method.invoke(sent, arguments));
        proxyOfSilentMember().range(call, RangeRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(Map.of("token", "t", "x-forwarded-for", "a?b, ::1",
                "grpcgateway-accept", "application/grpc"), forwarded.getFirst().metadata());
    }

    @Test
    void sendsNothingForAClientThatHasLeft() {
        ClientCall call = ClientCall.unlimited();
        call.cancel();
        proxyOfSilentMember().put(call, PutRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(List.of("none"), calledEndpoints);
    }
}
