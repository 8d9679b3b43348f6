package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseStatus;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;

/// All data that a server serves, in the JSON form that is recorded beside each released data
/// directory.
///
/// @param kvs all keys
/// @param old all keys as of 100 revisions earlier
/// @param hashkv the result of HashKV for the current revision
/// @param users the roles of each user
/// @param roles the permissions of each role
record ServedState(long revision, List<Row> kvs, List<Row> old, long hashkv, Set<Long> leases,
        Map<String, List<String>> users, Map<String, List<Grant>> roles) {

    /// The number of revisions by which [#old] precedes the current revision.
    static final int OLD_AGE_REVISIONS = 100;

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /// A key in etcd's JSON format, with bytes in Base64.
    record Row(String key, long create_revision, long mod_revision, long version, String value,
            long lease) {

        static Row of(KeyValue kv) {
            return new Row(text(kv.getKey()), kv.getCreateRevision(), kv.getModRevision(),
                    kv.getVersion(), text(kv.getValue()), kv.getLease());
        }
    }

    /// A permission in etcd's JSON format, which omits the type `READ`.
    record Grant(Permission.Type permType, String key, String range_end) {

        Grant {
            permType = Objects.requireNonNullElse(permType, Permission.Type.READ);
        }

        static Grant of(Permission permission) {
            return new Grant(permission.getPermType(), text(permission.getKey()),
                    text(permission.getRangeEnd()));
        }
    }

    ServedState {
        users = Objects.requireNonNullElse(users, Map.of());
        roles = Objects.requireNonNullElse(roles, Map.of());
    }

    /// Reads the expected data of a recorded data directory or backup.
    static ServedState recorded(String name) throws IOException {
        return new Gson().fromJson(Released.json(name), ServedState.class);
    }

    /// Fails unless the server has all recorded data, and accepts a write.
    static void assertMatchesRecording(String name, ProcessMember server) throws IOException {
        ServedState expected = recorded(name);
        RpcClient client = server.rpc();
        assertEquals(expected, of(client));
        client.unary("etcdserverpb.KV/Put", PutRequest.newBuilder().setKey(ALL).build(),
                PutResponse.getDefaultInstance());
        assertEquals(expected.revision() + 1, range(client, 0).getHeader().getRevision());
    }

    /// Returns all current keys.
    static List<KeyValue> keys(RpcClient client) {
        return range(client, 0).getKvsList();
    }

    private static ServedState of(RpcClient client) {
        RangeResponse now = range(client, 0);
        long revision = now.getHeader().getRevision();
        HashKVResponse hash = client.unary("etcdserverpb.Maintenance/HashKV",
                HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance());
        LeaseLeasesResponse leases = client.unary("etcdserverpb.Lease/LeaseLeases",
                LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.getDefaultInstance());
        return new ServedState(revision,
                rows(now), rows(range(client, revision - OLD_AGE_REVISIONS)),
                Integer.toUnsignedLong(hash.getHash()),
                leases.getLeasesList().stream().map(LeaseStatus::getID)
                        .collect(Collectors.toCollection(TreeSet::new)),
                users(client), roles(client));
    }

    private static Map<String, List<String>> users(RpcClient client) {
        AuthUserListResponse all = client.unary("etcdserverpb.Auth/UserList",
                AuthUserListRequest.getDefaultInstance(),
                AuthUserListResponse.getDefaultInstance());
        return all.getUsersList().stream().collect(Collectors.toMap(name -> name,
                name -> client.unary("etcdserverpb.Auth/UserGet",
                        AuthUserGetRequest.newBuilder().setName(name).build(),
                        AuthUserGetResponse.getDefaultInstance()).getRolesList()));
    }

    private static Map<String, List<Grant>> roles(RpcClient client) {
        AuthRoleListResponse all = client.unary("etcdserverpb.Auth/RoleList",
                AuthRoleListRequest.getDefaultInstance(),
                AuthRoleListResponse.getDefaultInstance());
        return all.getRolesList().stream().collect(Collectors.toMap(name -> name,
                name -> client.unary("etcdserverpb.Auth/RoleGet",
                        AuthRoleGetRequest.newBuilder().setRole(name).build(),
                        AuthRoleGetResponse.getDefaultInstance())
                        .getPermList().stream().map(Grant::of).toList()));
    }

    private static RangeResponse range(RpcClient client, long revision) {
        return client.range(RpcClient.allKeys().setRevision(revision));
    }

    private static List<Row> rows(RangeResponse range) {
        return range.getKvsList().stream().map(Row::of).toList();
    }

    private static String text(ByteString bytes) {
        return bytes.isEmpty() ? null : Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
