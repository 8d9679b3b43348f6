package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import kv.api.KvException;
import kv.api.method.Unary;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.member.service.concurrency.MemberElection;
import kv.member.service.concurrency.MemberLock;

/// The lock and election services on a simulated member, with the leases 1 to 3. A test can hold
/// back their requests to the KV service, and so chooses the order in which these arrive.
final class LockQueueFixture {

    static final ByteString NAME = text("k");
    private static final int TURNS = 300;

    private final SimulatedMember world = new SimulatedMember(1);
    private final List<HeldRequest> held = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();
    private final Services services;
    private BiPredicate<CallContext, MessageLite> holdCondition = (_, _) -> false;
    private boolean allClaim = true;

    /// A request that is held back before it reaches the KV service.
    record HeldRequest(Runnable delivery, CallContext call, Reply<MessageLite> reply) {
    }

    /// A watch that the lock or election service has opened.
    record Watch(CallContext call, ReplyStream<WatchResponse> responses) {
    }

    LockQueueFixture() throws Exception {
        world.start();
        world.awaitReady();
        WatchService watch = world.services().find(WatchService.class).orElseThrow();
        services = world.services()
                .with(KvService.class, (KvService) Proxy.newProxyInstance(
                        KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
                        (_, method, arguments) -> holdOrPass(method, arguments)))
                .with(WatchService.class, (call, responses) -> {
                    watches.add(new Watch(call, responses));
                    return watch.watch(call, responses);
                });
        for (long lease = 1; lease <= 3; lease++) {
            grant(lease);
        }
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @SuppressWarnings("unchecked") // a test responds with the type that the request needs
    private Object holdOrPass(Method method, Object[] arguments) {
        if (holdCondition.test((CallContext) arguments[0], (MessageLite) arguments[1])) {
            holdCondition = (_, _) -> false;
            held.add(new HeldRequest(() -> pass(method, arguments), (CallContext) arguments[0],
                    (Reply<MessageLite>) arguments[2]));
        } else {
            pass(method, arguments);
        }
        return null;
    }

    private void pass(Method method, Object[] arguments) {
        try {
            method.invoke(world.services().find(KvService.class).orElseThrow(), arguments);
        } catch (InvocationTargetException thrown) {
            throw (KvException) thrown.getCause();
        } catch (IllegalAccessException unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    MemberLock locks() {
        return new MemberLock(
                services, world.member().services().context()::checkPermissions, () -> allClaim);
    }

    MemberElection elections() {
        return new MemberElection(
                services, world.member().services().context()::checkPermissions, () -> allClaim);
    }

    /// Lets the services believe that another member runs etcd.
    void runBesideEtcd() {
        allClaim = false;
    }

    ServedCall newCall() {
        return new ServedCall(world, "");
    }

    /// Holds back the next request that matches.
    void holdNext(BiPredicate<CallContext, MessageLite> request) {
        holdCondition = request;
    }

    /// Returns the one request that is held back.
    HeldRequest takeHeld() {
        runUntilIdle();
        assertEquals(1, held.size(), "requests that are held back");
        return held.removeFirst();
    }

    boolean hasHeldRequest() {
        runUntilIdle();
        return !held.isEmpty();
    }

    /// All watches that were opened so far, including those that have ended.
    List<Watch> watches() {
        return watches;
    }

    /// The watches whose calls have not ended.
    List<Watch> openWatches() {
        runUntilIdle();
        return watches.stream().filter(watch -> !watch.call().cancelled()).toList();
    }

    /// Runs the member until it has done all that it can.
    void runUntilIdle() {
        for (int turn = 0; turn < TURNS; turn++) {
            world.turn();
        }
    }

    /// Runs the member until it has applied a write, but has not yet responded to the caller.
    void runUntilWritten() {
        long before = world.member().state().store().view().revision();
        for (int turn = 0; world.member().state().store().view().revision() == before; turn++) {
            assertTrue(turn < TURNS, "nothing is written");
            world.turn();
        }
    }

    /// Calls a service method, and runs the member until it is idle.
    <S, Q extends MessageLite, R extends MessageLite> ServedCall call(
            S service, Unary.Target<S, Q, R> method, Q request) {
        ServedCall call = newCall();
        call.attempt(() -> method.serve(service, call, request, call.reply()));
        runUntilIdle();
        return call;
    }

    private <S, Q extends MessageLite, R extends MessageLite> MessageLite succeed(
            Class<S> service, Unary.Target<S, Q, R> method, Q request) {
        ServedCall call = call(world.services().find(service).orElseThrow(), method, request);
        assertEquals("", call.refusal());
        return call.message();
    }

    void grant(long lease) {
        succeed(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(100_000).build());
    }

    void put(String key, String value, long lease) {
        succeed(KvService.class, KvService::put, PutRequest.newBuilder()
                .setKey(text(key)).setValue(text(value)).setLease(lease).build());
    }

    void delete(String key) {
        succeed(KvService.class, KvService::deleteRange,
                DeleteRangeRequest.newBuilder().setKey(text(key)).build());
    }

    /// Writes another key, and removes all history before that.
    void compact() {
        put("other", "", 0);
        succeed(KvService.class, KvService::compact,
                CompactionRequest.newBuilder().setRevision(revision()).build());
    }

    long revision() {
        return read().getHeader().getRevision();
    }

    List<KeyValue> rows() {
        return read().getKvsList();
    }

    List<String> keys() {
        return rows().stream().map(row -> row.getKey().toStringUtf8()).toList();
    }

    /// Reads all keys in the lock's queue.
    RangeResponse read() {
        runUntilIdle();
        return (RangeResponse) succeed(KvService.class, KvService::range,
                RangeRequest.newBuilder().setKey(text("k/")).setRangeEnd(text("k0")).build());
    }
}
