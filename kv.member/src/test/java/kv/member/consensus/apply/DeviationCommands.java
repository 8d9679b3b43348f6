package kv.member.consensus.apply;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Builds commands that releases of etcd apply differently, and the commands that prepare for them.
final class DeviationCommands {

    private DeviationCommands() {
    }

    static InternalRaftRequest.Builder command() {
        return InternalRaftRequest.newBuilder();
    }

    static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    static InternalRaftRequest.Builder txn(PutRequest.Builder put) {
        return command().setTxn(
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)));
    }

    static InternalRaftRequest.Builder nestedTxn(PutRequest.Builder put) {
        return command().setTxn(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(txn(put).getTxn())));
    }

    static InternalRaftRequest.Builder raiseAlarm(AlarmType type) {
        return command().setAlarm(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(type));
    }

    static InternalRaftRequest.Builder enableAuth() {
        return command().setAuthEnable(AuthEnableRequest.getDefaultInstance());
    }

    /// Lets the role `app` write a range.
    static InternalRaftRequest.Builder grant(String key, String rangeEnd) {
        return command().setAuthRoleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                .setName("app").setPerm(Permission.newBuilder().setPermType(Permission.Type.WRITE)
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(rangeEnd))));
    }

    /// Turns authentication on, with root and the user `app`, who may only write the key `w`.
    static void addUsers(MixedCluster world) {
        for (String name : List.of("root", "app")) {
            world.apply(command().setAuthUserAdd(
                    AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("aGFzaA==")));
            world.apply(command().setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(name)));
            world.apply(command().setAuthUserGrantRole(
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name)));
        }
        world.apply(grant("w", ""));
        world.apply(enableAuth());
    }
}
