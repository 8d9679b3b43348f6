package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.KvMethods;
import kv.api.method.Unary;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.AwaitedReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Which endpoints get a call if some of them hang or die.
@Timeout(30)
class FailoverChannelTest {

    private static final RangeRequest GET = RangeRequest.getDefaultInstance();
    private static final TxnRequest WRITE = TxnRequest.newBuilder().addFailure(
            RequestOp.newBuilder().setRequestPut(PutRequest.getDefaultInstance())).build();

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Member first = new Member("first");
    private final Member second = new Member("second");
    private final Caller caller =
            new Caller(new FailoverChannel(List.of(first, second), Duration.ofMillis(20)));

    private enum Behavior { RESPONDS, HANGS, REFUSES, HANGS_AT_A_CALL, DIES_AT_A_CALL, WORKS_LONG }

    private <Q extends MessageLite, R extends MessageLite> AwaitedReply<R> call(
            Unary<?, Q, R> method, Q request, kv.api.service.ClientCall context) {
        var reply = new AwaitedReply<R>();
        caller.call(method, context, request, reply);
        return reply;
    }

    private <Q extends MessageLite> StatusCode ask(Unary<?, Q, ?> method, Q request) {
        return end(call(method, request, kv.api.service.ClientCall.unlimited()));
    }

    private static StatusCode end(AwaitedReply<?> reply) {
        return reply.future().handle((result, failure) ->
                failure == null ? StatusCode.OK : ((KvException) failure).status()).join();
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "REFUSES"})
    void noCallGoesToAnEndpointThatDoesNotRespond(Behavior behavior) {
        first.behavior = behavior;
        assertEquals(StatusCode.OK, ask(KvMethods.TXN, WRITE));
        assertEquals(StatusCode.OK, ask(KvMethods.RANGE, GET));
        assertEquals(List.of("second Txn", "second Range"), received);
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS_AT_A_CALL", "DIES_AT_A_CALL"})
    void aReadIsRepeated(Behavior behavior) {
        first.behavior = behavior;
        assertEquals(StatusCode.OK, ask(KvMethods.RANGE, GET));
        assertEquals(List.of("first Range", "second Range"), received);
    }

    @Test
    void aWriteIsNotRepeatedAfterItsMemberHasDied() {
        first.behavior = Behavior.DIES_AT_A_CALL;
        assertEquals(StatusCode.UNAVAILABLE, ask(KvMethods.TXN, WRITE));
        assertEquals(StatusCode.OK, ask(KvMethods.RANGE, GET));
        assertEquals(List.of("first Txn", "second Range"), received);
    }

    @Test
    void aWriteStaysWithAMemberThatHangs() {
        first.behavior = Behavior.HANGS_AT_A_CALL;
        var context = kv.api.service.ClientCall.unlimited();
        AwaitedReply<?> write = call(KvMethods.TXN, WRITE, context);
        assertEquals(StatusCode.OK, ask(KvMethods.RANGE, GET));
        context.cancel();
        assertEquals(StatusCode.CANCELED, end(write));
        assertEquals(List.of("first Txn", "second Range"), received);
    }

    @Test
    void aLongReadStaysWithAMemberThatResponds() throws InterruptedException {
        first.behavior = Behavior.WORKS_LONG;
        var context = kv.api.service.ClientCall.unlimited();
        call(KvMethods.RANGE, GET, context);
        first.probes.acquire(3);
        context.cancel();
        assertEquals(List.of("first Range"), received);
    }

    @Test
    void aCallEndsIfNoEndpointResponds() {
        first.behavior = Behavior.REFUSES;
        second.behavior = Behavior.REFUSES;
        assertEquals(StatusCode.UNAVAILABLE, ask(KvMethods.RANGE, GET));
        first.behavior = Behavior.HANGS;
        assertEquals(StatusCode.DEADLINE_EXCEEDED, end(call(
                KvMethods.TXN, WRITE, kv.api.service.ClientCall.within(Duration.ofMillis(1)))));
        assertEquals(List.of(), received);
    }

    @Test
    void aDeadEndpointDoesNotHideTheErrorOfAnother() {
        first.behavior = Behavior.REFUSES;
        second.behavior = Behavior.REFUSES;
        first.refusal = Status.UNAVAILABLE.withDescription("tls: unknown authority");
        AwaitedReply<?> reply = call(KvMethods.TXN, WRITE, kv.api.service.ClientCall.unlimited());
        assertEquals("tls: unknown authority",
                assertThrows(KvException.class, reply::await).getMessage());
    }

    /// Responds on the caller's thread, so that only silence takes time.
    private final class Member extends ManagedChannel {

        private final String name;
        private final Semaphore probes = new Semaphore(0);
        private volatile Behavior behavior = Behavior.RESPONDS;
        private volatile Status refusal = Status.UNAVAILABLE.withCause(new ConnectException());

        Member(String name) {
            this.name = name;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ClientCall<>() {
                private Listener<R> listener;

                @Override
                public void start(Listener<R> responses, Metadata headers) {
                    listener = responses;
                }

                @Override
                public void halfClose() {
                    serve(method, listener);
                }

                @Override
                public void cancel(String message, Throwable cause) {
                    listener.onClose(Status.CANCELLED, new Metadata());
                }

                @Override
                public void request(int count) {
                    // There is only one response.
                }

                @Override
                public void sendMessage(Q request) {
                    // The response does not depend on it.
                }
            };
        }

        private <R> void serve(MethodDescriptor<?, R> method, ClientCall.Listener<R> listener) {
            boolean probe = method.getBareMethodName().equals("Check");
            if (probe) {
                probes.release();
            } else if (behavior != Behavior.REFUSES) {
                received.add(name + " " + method.getBareMethodName());
                behavior = behavior == Behavior.HANGS_AT_A_CALL ? Behavior.HANGS
                        : behavior == Behavior.DIES_AT_A_CALL ? Behavior.REFUSES : behavior;
            }
            if (behavior == Behavior.REFUSES) {
                listener.onClose(refusal, new Metadata());
            } else if (behavior != Behavior.HANGS && (probe || behavior != Behavior.WORKS_LONG)) {
                listener.onMessage(method.parseResponse(new ByteArrayInputStream(new byte[0])));
                listener.onClose(Status.OK, new Metadata());
            }
        }

        @Override
        public ConnectivityState getState(boolean connect) {
            return behavior == Behavior.REFUSES ? ConnectivityState.IDLE : ConnectivityState.READY;
        }

        @Override
        public String authority() {
            return name;
        }

        @Override
        public ManagedChannel shutdown() {
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return this;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
