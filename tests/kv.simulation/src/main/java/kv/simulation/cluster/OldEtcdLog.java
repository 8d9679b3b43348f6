package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.member.Member;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.raft.model.EntryKind;
import kv.simulation.checker.Rights;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalState;

/// The log of a cluster that ran under an older etcd, which has applied a transaction that etcd
/// 3.7.1 denies. The founding members have received these entries from that etcd, and assume its
/// apply rules. Members that join later see no etcd, and must still get the same data. Stateless.
final class OldEtcdLog {

    private static final ApplyRules RULES = new ApplyRules(Set.of(ApplyDeviation.TXN_PUT_KEY_ONLY));
    private static final String WRITER = "writer";
    private static final ByteString KEY = ByteString.copyFromUtf8("past");
    /// The auth revision in the commands' headers: 1, plus 1 for each change of a user or role.
    private static final long AUTH_REVISION = 7;

    private OldEtcdLog() {
    }

    /// Creates the log of a founding member, unless the member has one.
    static void write(WalDirectory log, ClusterBootstrap bootstrap) {
        if (log.holdsLog()) {
            return;
        }
        List<EncodedEntry> entries = new ArrayList<>();
        for (MemberRow member : bootstrap.members()) {
            add(entries, EntryKind.CONF_CHANGE, ConfChanges.founding(member));
        }
        commands().forEach(
                command -> add(entries, EntryKind.NORMAL, command.build().toByteArray()));
        ByteString ids = Metadata.newBuilder().setNodeID(bootstrap.self().id())
                .setClusterID(bootstrap.clusterId()).build().toByteString();
        Wal.create(log, ids, entries, new WalState(1, 0, entries.size())).close();
    }

    /// Gives a founding member the apply rules that it would assume beside the older etcd.
    static void assumeOldRules(Member member) {
        member.state().cluster().standingRules().assume(RULES);
    }

    private static void add(List<EncodedEntry> entries, EntryKind kind, byte[] content) {
        entries.add(EncodedEntry.of(entries.size() + 1, 1, kind.ordinal(), content));
    }

    /// The commands of the old log. In the disputed transaction, a user who may write a key, but
    /// not read it, asks for the key's previous value.
    private static List<InternalRaftRequest.Builder> commands() {
        return List.of(
                requestBy(Rights.ROOT).setClusterVersionSet(
                        ClusterVersionSetRequest.newBuilder().setVer("3.6.0")),
                addUser(Rights.ROOT),
                grantRole(Rights.ROOT),
                addUser(WRITER),
                requestBy(Rights.ROOT)
                        .setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(WRITER)),
                grantRole(WRITER),
                requestBy(Rights.ROOT).setAuthRoleGrantPermission(AuthRoleGrantPermissionRequest
                        .newBuilder().setName(WRITER).setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.WRITE).setKey(KEY))),
                requestBy(Rights.ROOT).setAuthEnable(AuthEnableRequest.getDefaultInstance()),
                requestBy(WRITER).setTxn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(KEY).setValue(KEY).setPrevKv(true)))),
                requestBy(Rights.ROOT).setAuthDisable(AuthDisableRequest.getDefaultInstance()));
    }

    private static InternalRaftRequest.Builder addUser(String name) {
        return requestBy(Rights.ROOT).setAuthUserAdd(AuthUserAddRequest.newBuilder().setName(name)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true)));
    }

    private static InternalRaftRequest.Builder grantRole(String name) {
        return requestBy(Rights.ROOT).setAuthUserGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
    }

    private static InternalRaftRequest.Builder requestBy(String user) {
        return InternalRaftRequest.newBuilder().setHeader(
                RequestHeader.newBuilder().setUsername(user).setAuthRevision(AUTH_REVISION));
    }
}
