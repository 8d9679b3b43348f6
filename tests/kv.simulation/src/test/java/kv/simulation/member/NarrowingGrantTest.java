package kv.simulation.member;

import static kv.api.pb.authpb.Permission.Type.READ;
import static kv.api.pb.authpb.Permission.Type.READWRITE;
import static kv.api.pb.authpb.Permission.Type.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.store.mvcc.ReadView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A grant must not succeed while its role keeps a wider permission for the same range. Applying
/// the grant overlooks the wider permission if another permission with the same key comes first.
class NarrowingGrantTest {

    private static final String GRANT = "etcdserverpb.Auth/RoleGrantPermission";
    private static final String REVOKE = "etcdserverpb.Auth/RoleRevokePermission";
    private static final String ROLE = "keys";
    private static final ByteString KEY = ByteString.copyFromUtf8("a/");
    private static final ByteString SINGLE = ByteString.EMPTY;
    private static final ByteString PREFIX = ByteString.copyFromUtf8("a0");

    private final SimulatedMember world = new SimulatedMember(1);
    private final MemberUsers users = new MemberUsers(world);
    private String root;

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        users.add();
        root = users.logIn("root");
        grant(READ, SINGLE);
    }

    @Test
    void isRefusedWithoutAChangeAndWorksAfterARevocation() throws Exception {
        grant(READWRITE, PREFIX);
        assertRefused(READ);
        assertRefused(WRITE);
        assertEquals("", users.call(REVOKE, revocation(PREFIX), root));
        grant(READ, PREFIX);
        assertEquals(List.of(READ), types(PREFIX));
    }

    @Test
    void anotherTypeIsRefusedAndTheSameOrAWiderOneIsGranted() throws Exception {
        grant(READ, PREFIX);
        assertRefused(WRITE);
        grant(READ, PREFIX);
        grant(READWRITE, PREFIX);
        assertEquals(List.of(READ, READ, READWRITE), types(PREFIX));
    }

    @Test
    void theFirstPermissionOfAKeyIsNarrowed() throws Exception {
        grant(READWRITE, PREFIX);
        grant(READWRITE, SINGLE);
        grant(WRITE, SINGLE);
        assertEquals(List.of(WRITE), types(SINGLE));
    }

    @Test
    void isRefusedIfOnlyOneOfTwoDuplicatesWouldChange() throws Exception {
        grant(READWRITE, PREFIX);
        grant(READWRITE, PREFIX);
        assertEquals("", users.call(REVOKE, revocation(SINGLE), root));
        assertRefused(READ);
    }

    @Test
    void onlyRootLearnsOfTheWiderPermission() throws Exception {
        grant(READWRITE, PREFIX);
        assertEquals(ErrorCode.PERMISSION_DENIED.text(),
                users.call(GRANT, request(READ, PREFIX), users.logIn("bob")));
    }

    @Test
    void seesAGrantThatIsNotAppliedYet() throws Exception {
        ServedCall wide = new ServedCall(world, root);
        users.start(GRANT, request(READWRITE, PREFIX), wide);
        commitNext();
        String refusal = users.call(GRANT, request(READ, PREFIX), root);
        assertTrue(refusal.contains("would keep"), refusal);
        assertEquals(List.of(READWRITE), types(PREFIX));
        assertEquals("", users.end(wide));
    }

    @Test
    void seesARevocationThatIsNotAppliedYet() throws Exception {
        grant(READWRITE, PREFIX);
        ServedCall revoke = new ServedCall(world, root);
        users.start(REVOKE, revocation(PREFIX), revoke);
        commitNext();
        grant(READ, PREFIX);
        assertEquals(List.of(READ), types(PREFIX));
        assertEquals("", users.end(revoke));
    }

    /// Both grants pass the check before either is in the log.
    @Test
    void failsIfAWiderGrantOvertakesIt() throws Exception {
        ServedCall wide = new ServedCall(world, root);
        users.start(GRANT, request(READWRITE, PREFIX), wide);
        String failure = users.call(GRANT, request(READ, PREFIX), root);
        assertEquals("", users.end(wide));
        assertEquals(List.of(READWRITE, READ), types(PREFIX));
        assertTrue(failure.contains("was added, but"), failure);
    }

    private void assertRefused(Permission.Type type) throws Exception {
        long before = view().users().revision();
        String refusal = users.call(GRANT, request(type, PREFIX), root);
        assertTrue(refusal.contains("role revoke-permission"), refusal);
        assertEquals(before, view().users().revision());
    }

    /// Runs turns until an entry is committed that the member has not applied.
    private void commitNext() {
        long next = view().appliedIndex() + 1;
        while (world.member().loops().raft().commitIndex() < next) {
            world.turn();
        }
        assertEquals(next - 1, view().appliedIndex(), "another seed is needed");
    }

    private void grant(Permission.Type type, ByteString end) throws Exception {
        assertEquals("", users.call(GRANT, request(type, end), root));
    }

    private List<Permission.Type> types(ByteString end) {
        return view().users().role(ROLE).orElseThrow().getKeyPermissionList().stream()
                .filter(held -> held.getKey().equals(KEY) && held.getRangeEnd().equals(end))
                .map(Permission::getPermType).toList();
    }

    private ReadView view() {
        return world.member().services().context().view().get();
    }

    private static AuthRoleGrantPermissionRequest request(Permission.Type type, ByteString end) {
        return AuthRoleGrantPermissionRequest.newBuilder().setName(ROLE).setPerm(
                Permission.newBuilder().setPermType(type).setKey(KEY).setRangeEnd(end)).build();
    }

    private static AuthRoleRevokePermissionRequest revocation(ByteString end) {
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(ROLE).setKey(KEY).setRangeEnd(end).build();
    }
}
