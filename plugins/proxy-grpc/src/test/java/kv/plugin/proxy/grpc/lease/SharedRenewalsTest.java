package kv.plugin.proxy.grpc.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.plugin.proxy.grpc.Received;
import kv.plugin.proxy.grpc.SilentLog;
import kv.plugin.proxy.grpc.member.Members;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedRenewalsTest {

    private final BlockingQueue<Long> sent = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<ClientCall> calls = new LinkedBlockingQueue<>();
    private volatile ReplyStream<LeaseKeepAliveResponse> toProxy;

    /// A Lease service that only implements `LeaseKeepAlive`, and records the requests.
    private final LeaseService member = (LeaseService) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {LeaseService.class},
            (_, method, arguments) -> keepAlive((ClientCall) arguments[0], arguments[1]));

    private final SharedRenewals renewals = new SharedRenewals(thread, new Members(
            _ -> Services.none().with(LeaseService.class, member), List.of("a"),
            new SilentLog()));

    @SuppressWarnings("unchecked")
    private RequestSink<LeaseKeepAliveRequest> keepAlive(ClientCall call, Object reply) {
        calls.add(call);
        toProxy = (ReplyStream<LeaseKeepAliveResponse>) reply;
        return new RequestSink<>() {
            @Override
            public void next(LeaseKeepAliveRequest request) {
                sent.add(request.getID());
            }

            @Override
            public void halfClosed() {
                // not used: the proxy never half-closes the stream
            }
        };
    }

    private Received<LeaseKeepAliveResponse> renew(long id) {
        return renew(id, ClientCall.unlimited());
    }

    private Received<LeaseKeepAliveResponse> renew(long id, ClientCall call) {
        var received = new Received<LeaseKeepAliveResponse>();
        renewals.open(call, received)
                .next(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        return received;
    }

    private long sent() throws InterruptedException {
        return sent.poll(20, TimeUnit.SECONDS);
    }

    private void respond(long id) {
        toProxy.next(LeaseKeepAliveResponse.newBuilder().setID(id).setTTL(5).build());
    }

    private static long id(Received<LeaseKeepAliveResponse> received) {
        return assertInstanceOf(LeaseKeepAliveResponse.class, received.take()).getID();
    }

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void combinesRequestsForTheSameLease() throws Exception {
        Received<LeaseKeepAliveResponse> one = renew(1);
        Received<LeaseKeepAliveResponse> two = renew(1);
        Received<LeaseKeepAliveResponse> other = renew(2);
        assertEquals(1, sent());
        assertEquals(2, sent());
        respond(1);
        respond(2);
        assertEquals(List.of(1L, 1L, 2L), List.of(id(one), id(two), id(other)));
        assertEquals(0, sent.size());
    }

    @Test
    void repeatsPendingRequestsAfterAFailure() throws Exception {
        Received<LeaseKeepAliveResponse> client = renew(1);
        assertEquals(1, sent());
        toProxy.fail(new KvException(StatusCode.UNAVAILABLE, "connection error: reset"));
        assertEquals(1, sent());
        respond(1);
        assertEquals(1, id(client));
    }

    @Test
    void eachTokenHasItsOwnStreamWhichTheProxysCertificateDoesNotIdentify() throws Exception {
        for (String token : List.of("ann", "bob")) {
            renew(1, ClientCall.unlimited().with(Map.of("token", token)));
            assertEquals(1, sent());
            assertEquals(Map.of("token", token, "grpcgateway-accept", "application/grpc"),
                    calls.remove().metadata());
        }
    }

    @Test
    void passesARefusalOn() throws Exception {
        Received<LeaseKeepAliveResponse> client = renew(1);
        assertEquals(1, sent());
        var refusal = new KvException(ErrorCode.PERMISSION_DENIED);
        toProxy.fail(refusal);
        assertEquals(refusal, client.take());
    }

    @Test
    void endsTheStreamOfTheLastClient() throws Exception {
        ClientCall call = ClientCall.unlimited();
        renew(1, call);
        assertEquals(1, sent());
        call.cancel();
        thread.submit(() -> { }).get();
        assertTrue(calls.remove().cancelled());
    }

    @Test
    void respondsToAClientThatSendsNoMore() throws Exception {
        var client = new Received<LeaseKeepAliveResponse>();
        RequestSink<LeaseKeepAliveRequest> requests = renewals.open(ClientCall.unlimited(), client);
        requests.next(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        requests.halfClosed();
        respond(sent());
        assertEquals(1, id(client));
        assertEquals("complete", client.take());
    }
}
