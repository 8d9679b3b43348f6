package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.InternalAuthenticateRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.member.consensus.command.PendingProposal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests calls to a member that has not yet applied log entries that its clients rely on, such as
/// their login.
class LateStateTest {

    private static final String PREFIX = "abcdefghijklmnop";
    private static final ByteString KEY = ByteString.copyFromUtf8("k/1");

    private final SimulatedMember world = new SimulatedMember(1, "--client-cert-auth");
    private final MemberUsers users = new MemberUsers(world);

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        users.add();
    }

    @Test
    void waitingReadsHaveBoundedMemoryAlsoAfterTheirClientsHaveLeft() throws Exception {
        String root = users.logIn("root");
        RangeRequest large =
                RangeRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1_000_000])).build();
        for (String method : List.of("etcdserverpb.KV/Range", "etcdserverpb.KV/RangeStream")) {
            users.start("etcdserverpb.KV/Put", PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k")).build(), new ServedCall(world, root));
            commitNext();
            String lastRefusal = null;
            for (int i = 0; i < 300 && lastRefusal == null; i++) {
                var call = new ServedCall(world, root);
                users.start(method, large, call);
                lastRefusal = call.refusal();
                call.leave();
            }
            assertEquals(ErrorCode.TOO_MANY_REQUESTS.text(), lastRefusal, method);

            users.logIn("root"); // a small read, which passes and waits for the others
            assertEquals("", users.call("etcdserverpb.KV/Range", large, root));
        }
    }

    private long appliedIndex() {
        return world.member().services().context().view().get().appliedIndex();
    }

    /// Runs turns until an entry is committed that the member has not applied.
    private void commitNext() {
        long next = appliedIndex() + 1;
        while (world.member().loops().raft().commitIndex() < next) {
            world.turn();
        }
        assertEquals(next - 1, appliedIndex(), "another seed is needed");
    }

    @Test
    void aTokenOfALoginThatIsNotAppliedYetIsValid() throws Exception {
        String token = PREFIX + "." + appliedIndex();
        world.member().services().context().proposer().propose(new ServedCall(world, ""),
                InternalRaftRequest.newBuilder().setAuthenticate(InternalAuthenticateRequest
                        .newBuilder().setName("ann").setSimpleToken(PREFIX)),
                new PendingProposal.Waiter() {
                    @Override
                    public void applied(Object result) {
                        // The following call with the token shows whether the login is applied.
                    }

                    @Override
                    public void refused(KvException refusal) {
                        throw refusal;
                    }
                });
        commitNext();
        ServedCall read = new ServedCall(world, token);
        users.start("etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build(), read);
        assertFalse(read.ended());
        assertEquals("", users.end(read));
    }

    /// Otherwise the members of a cluster that run etcd 3.7 refuse it.
    @Test
    void aTokenEndsWithTheIndexBeforeItsLogin() throws Exception {
        long before = appliedIndex();
        assertEquals("." + before, users.logIn("ann").substring(PREFIX.length()));
    }

    @Test
    void aTokenOfNoLoginIsNotValidLaterEither() throws Exception {
        assertEquals(ErrorCode.INVALID_AUTH_TOKEN.text(), users.call("etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(KEY).build(), PREFIX + ".999999"));
    }

    @Test
    void aLeaseShowsNoKeyThatItGetsAfterTheCheck() throws Exception {
        String root = users.logIn("root");
        String bob = users.logIn("bob");
        users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(1).setTTL(1_000_000).build(), root);
        ServedCall put = new ServedCall(world, root);
        users.start("etcdserverpb.KV/Put",
                PutRequest.newBuilder().setKey(KEY).setLease(1).build(), put);
        commitNext();
        assertEquals(ErrorCode.PERMISSION_DENIED.text(),
                users.call("etcdserverpb.Lease/LeaseTimeToLive",
                        LeaseTimeToLiveRequest.newBuilder().setID(1).setKeys(true).build(), bob));
        assertEquals("", users.end(put));
    }

    /// The transaction was permitted when it was proposed. Before it is applied, an earlier log
    /// entry removes the role from its user.
    @Test
    void aTransactionThatIsAppliedAfterARevocationChangesNothing() throws Exception {
        ServedCall revocation = new ServedCall(world, users.logIn("root"));
        ServedCall txn = new ServedCall(world, users.logIn("ann"));
        users.start("etcdserverpb.Auth/UserRevokeRole", AuthUserRevokeRoleRequest.newBuilder()
                .setName("ann").setRole("keys").build(), revocation);
        users.start("etcdserverpb.KV/Txn", TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(KEY))).build(), txn);
        assertFalse(txn.ended());
        assertEquals("", users.end(revocation));
        assertEquals(ErrorCode.AUTH_OLD_REVISION.text(), users.end(txn));
        ServedCall read = new ServedCall(world, "", "root");
        users.call("etcdserverpb.KV/Range", RangeRequest.newBuilder().setKey(KEY).build(), read);
        assertEquals(0, ((RangeResponse) read.message()).getCount());
    }

    @Test
    void aCertificateNamesTheUserOfACallWithoutToken() throws Exception {
        RangeRequest range = RangeRequest.newBuilder().setKey(KEY).build();
        assertEquals("", users.call(
                "etcdserverpb.KV/Range", range, new ServedCall(world, "", "ann")));
        assertEquals(ErrorCode.PERMISSION_DENIED.text(), users.call(
                "etcdserverpb.KV/Range", range, new ServedCall(world, "", "bob")));
        assertEquals(ErrorCode.PERMISSION_DENIED.text(), users.call(
                "etcdserverpb.KV/Range", range, new ServedCall(world, users.logIn("bob"), "ann")));
    }
}
