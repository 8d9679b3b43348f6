package kv.member.call;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.spi.authentication.Identity;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.auth.AuthEdits;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.watch.ReadRights;
import org.junit.jupiter.api.Test;

/// Tests which changes give a stream new rights, and so make it check all its watchers.
class StreamLoginTest {

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final StreamLogin login = new StreamLogin(store::view);
    private final ReadRights first;

    StreamLoginTest() {
        edit(users -> {
            users.addUser(user("root", ""));
            users.grantRole("root", "root");
            users.addUser(user("ann", "AAAA"));
            users.addRole("keys");
            users.grantRole("ann", "keys");
            users.enable();
        });
        login.begin(new Identity("ann", store.view().users().revision()), store.view().users());
        first = login.rights();
    }

    private static AuthUserAddRequest user(String name, String hash) {
        return AuthUserAddRequest.newBuilder().setName(name).setHashedPassword(hash).build();
    }

    private void edit(Consumer<AuthEdits> change) {
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        change.accept(txn.userEdits());
        txn.end();
        store.publish();
    }

    private void grant(Permission.Type type) {
        edit(users -> users.grantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                .setName("keys").setPerm(Permission.newBuilder().setPermType(type)
                        .setKey(ByteString.copyFromUtf8("k"))).build()));
    }

    @Test
    void onlyAChangeOfWhatTheUserMayReadCounts() {
        edit(users -> users.addUser(user("bob", "")));
        grant(Permission.Type.WRITE);
        assertSame(first, login.rights());
        grant(Permission.Type.READ);
        assertNotSame(first, login.rights());
    }

    @Test
    void otherRolesDoNotCountBesideTheRoleRoot() {
        edit(users -> users.grantRole("ann", "root"));
        ReadRights asRoot = login.rights();
        assertNotSame(first, asRoot);
        grant(Permission.Type.READ);
        assertSame(asRoot, login.rights());
    }

    @Test
    void aRightThatOnlyARequestHasSeenCounts() {
        edit(users -> users.grantRole("ann", "root"));
        login.follow(store.view().users());
        edit(users -> users.revokeRole("ann", "root"));

        assertNotSame(first, login.rights());
    }

    @Test
    void aNewUserOfTheSameNameEndsTheLoginForGood() {
        edit(users -> {
            users.deleteUser("ann");
            users.addUser(user("ann", "BBBB"));
        });
        assertSame(ReadRights.LOGIN_ENDED, login.rights());
        edit(AuthEdits::disable);
        assertSame(ReadRights.LOGIN_ENDED, login.rights());
    }
}
