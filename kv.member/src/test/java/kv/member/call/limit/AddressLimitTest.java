package kv.member.call.limit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.member.loop.Clock;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.auth.AuthState;
import kv.store.rows.TableRows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AddressLimitTest implements Clock {
    private static final String BLOCKED = "[fe80::1%2]:41022";

    private final AuthState users = AuthState.of(TableRows.load(new HeapEngine(HeapState.EMPTY)));
    private final ClientLimits limits = new ClientLimits(this, () -> users);
    private long nowNs;

    private record Call(String user, String address, String peer, String method,
            MessageLite request) implements ClientLimits.LimitedCall {

        Call(int port, String method, MessageLite request) {
            this("", "[fe80::1]", "[fe80::1]:" + port, "etcdserverpb." + method, request);
        }
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @BeforeEach
    void block() {
        limits.use(List.of(limits.newAllowance(new RateLimit(
                new LimitSubject(LimitSubject.Kind.ADDRESS, "fe80:0:0:0:0:0:0:1"),
                OptionalLong.of(0), OptionalLong.empty()))));
    }

    private void logIn(int port) {
        limits.admit(new Call(port, "Auth/Authenticate", AuthenticateRequest.getDefaultInstance()));
    }

    private void useUpLogins(int port) {
        for (int i = 0; i < 10; i++) {
            logIn(port);
        }
        assertThrows(KvException.class, () -> logIn(port));
    }

    @Test
    void aFloodOfLoginsLeavesSomeToAConnectionThatRenewsLeases() {
        useUpLogins(1);
        assertThrows(KvException.class, () -> logIn(2));
        limits.onStreamRequest(new Call(2, "Lease/LeaseKeepAlive", null),
                LeaseKeepAliveRequest.getDefaultInstance());
        useUpLogins(2);
    }

    @Test
    void aBlockedAddressMaySendAnyNumberOfRightPasswordsButFewWrongOnes() {
        for (int i = 0; i < 100; i++) {
            limits.admitPassword(BLOCKED).run();
            limits.admitPassword("[fe80::2]:41022");
        }
        for (int i = 0; i < 10; i++) {
            limits.admitPassword(BLOCKED);
        }
        assertThrows(KvException.class, () -> limits.admitPassword(BLOCKED));
        nowNs += TimeUnit.MILLISECONDS.toNanos(500);
        assertDoesNotThrow(() -> limits.admitPassword(BLOCKED));
    }

    @Test
    void aBlockedAddressMayStillFreeWhatItHolds() {
        var delete = RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.getDefaultInstance());
        for (MessageLite request : List.of(UnlockRequest.getDefaultInstance(),
                ResignRequest.getDefaultInstance(), LeaseRevokeRequest.getDefaultInstance(),
                DeleteRangeRequest.getDefaultInstance(), CompactionRequest.getDefaultInstance(),
                AlarmRequest.newBuilder().setAction(AlarmAction.DEACTIVATE).build(),
                TxnRequest.newBuilder().addSuccess(delete).build())) {
            for (int i = 0; i < 100; i++) {
                assertDoesNotThrow(() -> limits.admit(new Call(1, "any", request)));
            }
        }
    }

    @Test
    void whatOnlyLooksLikeAnUnlockIsRefused() {
        var read = RequestOp.newBuilder().setRequestRange(RangeRequest.getDefaultInstance());
        for (MessageLite request : List.of(
                DeleteRangeRequest.newBuilder().setRangeEnd(ByteString.copyFromUtf8("z")).build(),
                TxnRequest.newBuilder().addCompare(Compare.getDefaultInstance()).build(),
                TxnRequest.newBuilder().addFailure(read).build())) {
            assertThrows(KvException.class, () -> limits.admit(new Call(1, "any", request)));
        }
    }

    @Test
    void parsesAnAddressOnce() {
        assertSame(limits.host("[::1]"), limits.host("[::1]"));
    }
}
