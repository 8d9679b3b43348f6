package kv.member.call;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.member.loop.Clock;
import kv.member.service.auth.TokenCallers;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What the gate refuses before a service, which may check again, does any work.
class CallAuthorizerTest {

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final SimpleTokens tokens =
            new SimpleTokens(Long.MAX_VALUE / 2, Clock.SYSTEM, new Random(1), 0);
    private final CallAuthorizer authorizer = new CallAuthorizer(
            new TokenCallers(tokens, store::view, false), store::view,
            (call, read, refuse) -> read.run());

    @BeforeEach
    void addUsers() {
        WriteTxn txn = store.begin(2, 1);
        List.of("root", "ann").forEach(name ->
                txn.userEdits().addUser(AuthUserAddRequest.newBuilder().setName(name).build()));
        txn.userEdits().grantRole("root", "root");
        txn.userEdits().enable();
        txn.end();
        store.publish();
        tokens.issue("ann", 2, "ann");
        tokens.issue("root", 2, "root");
    }

    private static TrackedCall call(Map<String, String> metadata, MessageLite request) {
        return new TrackedCall(ClientCall.unlimited().with(metadata), CallOrigin.CLIENT, "",
                request, Clock.SYSTEM, CallTrace.NONE);
    }

    private static TrackedCall callOfAnn(MessageLite request) {
        return call(Map.of("token", "ann.1"), request);
    }

    private static TrackedCall snapshotCall(String token) {
        return new TrackedCall(ClientCall.unlimited().with(Map.of("token", token)),
                CallOrigin.CLIENT, MaintenanceMethods.SNAPSHOT.fullName(), null, Clock.SYSTEM,
                CallTrace.NONE);
    }

    private boolean isRoot(String token) {
        TrackedCall call = call(Map.of("token", token), PutRequest.getDefaultInstance());
        authorizer.identify(call);
        return authorizer.isLoggedInAsRoot(call);
    }

    private void assertRefused(ErrorCode code, TrackedCall call) {
        assertEquals(code.text(),
                assertThrows(KvException.class, () -> authorizer.check(call)).getMessage());
    }

    @Test
    void alarmsAndLeasesWithoutKeysNeedOnlyALogin() {
        for (MessageLite request : List.of(AlarmRequest.getDefaultInstance(),
                LeaseRevokeRequest.getDefaultInstance(), LeaseLeasesRequest.getDefaultInstance(),
                LeaseTimeToLiveRequest.getDefaultInstance())) {
            authorizer.check(callOfAnn(request));
            assertRefused(ErrorCode.USER_EMPTY, call(Map.of(), request));
        }
    }

    @Test
    void aSnapshotNeedsTheRoleRoot() {
        authorizer.check(snapshotCall("root.1"));
        assertRefused(ErrorCode.PERMISSION_DENIED, snapshotCall("ann.1"));
    }

    @Test
    void onlyAValidLoginOfRootCountsAsRoot() {
        assertTrue(isRoot("root.1"));
        assertFalse(isRoot("ann.1"));
        assertFalse(isRoot("forged.1"));
    }

    /// `PermissionMatrixTest` shows that the lease service refuses these calls.
    @Test
    void theKeysOfALeaseAreNotCheckedOnTheEventLoop() {
        WriteTxn txn = store.begin(3, 1);
        txn.leaseGrant(1, 60);
        txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).setLease(1).build());
        txn.end();
        store.publish();

        assertDoesNotThrow(
                () -> authorizer.check(callOfAnn(LeaseLeasesRequest.getDefaultInstance())));
        assertDoesNotThrow(() -> authorizer.check(
                callOfAnn(LeaseTimeToLiveRequest.newBuilder().setID(1).setKeys(true).build())));
    }

    @Test
    void aCallGetsTheNameOfItsUser() {
        TrackedCall call = callOfAnn(PutRequest.getDefaultInstance());
        authorizer.identify(call);
        assertEquals("ann", call.user());
    }

    @Test
    void aCallWhoseClientLeavesWhileItsTokenIsCheckedIsNotServed() {
        List<Runnable> waiting = new ArrayList<>();
        var slow = new CallAuthorizer(authorizer.callers(), store::view,
                (call, read, refuse) -> waiting.add(read));
        List<ClientCall> served = new ArrayList<>();
        List<ClientCall> calls = Stream.of("new.8", "new.9")
                .map(token -> ClientCall.unlimited().with(Map.of("token", token))).toList();
        calls.forEach(call -> slow.awaitLogin(call, null, () -> served.add(call), null));
        calls.getFirst().cancel();
        waiting.forEach(Runnable::run);
        assertEquals(List.of(calls.getLast()), served);
    }
}
