package kv.store.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.authentication.Identity;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// The rules that do not depend on ranges. Ann may write the key `own`, and the key `other` has a
/// lease.
class AccessCheckTest {

    private static final long LEASE = 1;
    private static final ByteString OWN = ByteString.copyFromUtf8("own");
    private static final ByteString OTHER = ByteString.copyFromUtf8("other");

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final WriteTxn txn = store.begin(1, 1);

    @BeforeEach
    void addUsers() {
        AuthEdits edits = txn.userEdits();
        for (String name : List.of("root", "ann")) {
            edits.addUser(AuthUserAddRequest.newBuilder().setName(name).build());
            edits.addRole(name);
            edits.grantRole(name, name);
        }
        edits.grantPermission(AuthRoleGrantPermissionRequest.newBuilder().setName("ann").setPerm(
                Permission.newBuilder().setPermType(Permission.Type.WRITE).setKey(OWN)).build());
        edits.enable();
        txn.leaseGrant(LEASE, 60);
        txn.put(PutRequest.newBuilder().setKey(OTHER).setLease(LEASE).build());
    }

    private AccessCheck as(String user) {
        return txn.access(new Identity(user, txn.users().revision()));
    }

    private static void assertRefused(ErrorCode code, Executable check) {
        assertEquals(code.text(), assertThrows(KvException.class, check).getMessage());
    }

    private static TxnRequest txnWith(RequestOp.Builder operation) {
        return TxnRequest.newBuilder().addSuccess(operation).build();
    }

    @Test
    void aCallerWithoutALoginMayDoNothingUntilAuthenticationIsOff() {
        List<Consumer<AccessCheck>> checks = List.of(AccessCheck::identified, AccessCheck::root,
                AccessCheck::leasesReadable, access -> access.read(OWN, ByteString.EMPTY),
                access -> access.put(PutRequest.newBuilder().setKey(OWN).build()),
                access -> access.leaseKeysWritable(LEASE),
                access -> access.leaseKeysReadable(List.of(OTHER)));
        checks.forEach(check ->
                assertRefused(ErrorCode.USER_EMPTY, () -> check.accept(txn.access(Identity.NONE))));

        txn.userEdits().disable();
        checks.forEach(check -> check.accept(txn.access(Identity.NONE)));
    }

    @Test
    void onlyRootReadsOtherUsersAndRoles() {
        as("ann").identified();
        for (String reader : List.of("ann", "root")) {
            as(reader).user("ann");
            as(reader).role("ann");
        }
        assertRefused(ErrorCode.PERMISSION_DENIED, () -> as("ann").user("root"));
        assertRefused(ErrorCode.PERMISSION_DENIED, () -> as("ann").role("root"));
        assertRefused(ErrorCode.USER_NOT_FOUND, as("deleted")::root);
    }

    @Test
    void anOutdatedRootMayUseLeasesButNoKeys() {
        AccessCheck root = txn.access(new Identity("root", txn.users().revision() - 1));
        root.leasesReadable();
        root.leaseKeysWritable(LEASE);
        root.leaseKeysReadable(List.of(OTHER));
        assertRefused(ErrorCode.AUTH_OLD_REVISION, () -> root.read(OWN, ByteString.EMPTY));
        assertRefused(ErrorCode.AUTH_OLD_REVISION,
                () -> root.with(new AccessCheck.Scope(true, true, true)).leaseKeysWritable(LEASE));
    }

    @Test
    void onlyRootMayUseLeasesWhileTheirKeysAreReleasedForASnapshot() {
        store.lessor().releaseKeys();

        List<Consumer<AccessCheck>> checks =
                List.of(AccessCheck::leasesReadable, access -> access.leaseKeysWritable(LEASE));
        for (Consumer<AccessCheck> check : checks) {
            check.accept(as("root"));
            assertEquals(StatusCode.UNAVAILABLE,
                    assertThrows(KvException.class, () -> check.accept(as("ann"))).status());
        }
    }

    @Test
    void olderReleasesCheckOnlyTheKeyOfAPutInAnOuterTransaction() {
        AccessCheck older = as("ann").with(new AccessCheck.Scope(false, false, false));
        TxnRequest foreign = txnWith(
                RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(OTHER)));
        assertRefused(ErrorCode.PERMISSION_DENIED, () -> older.txn(foreign));
        for (RequestOp.Builder unchecked : List.of(RequestOp.newBuilder().setRequestTxn(foreign),
                RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(OWN).setPrevKv(true)))) {
            older.txn(txnWith(unchecked));
            assertRefused(ErrorCode.PERMISSION_DENIED, () -> as("ann").txn(txnWith(unchecked)));
        }
    }

    @Test
    void aUserMayHaveNoPassword() {
        txn.userEdits().addUser(AuthUserAddRequest.newBuilder().setName("app")
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true)).build());
        assertTrue(txn.users().account("app").orElseThrow().withoutPassword());
        assertFalse(txn.users().account("ann").orElseThrow().withoutPassword());
    }
}
