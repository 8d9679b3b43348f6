package kv.client.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;

/// Reads users, roles and permissions. The caller blocks. Thread-safe.
///
/// @param caller makes the calls, with the rights of one user
public record AccessReader(Caller caller) {

    /// Whether the cluster checks rights. etcd 3.4 does not say so, but it refuses logins while it
    /// does not check them.
    ///
    /// @throws KvException if there is no response
    public boolean enabled() {
        try {
            return caller.ask(AuthService.class, AuthService::authStatus,
                    AuthStatusRequest.getDefaultInstance()).getEnabled();
        } catch (KvException refusal) {
            if (Logins.needed(refusal) || refusal.status() == StatusCode.PERMISSION_DENIED) {
                return true; // Some versions of etcd tell only root.
            }
            if (refusal.status() != StatusCode.UNIMPLEMENTED) {
                throw refusal;
            }
        }
        try {
            caller.ask(AuthService.class, AuthService::authenticate,
                    AuthenticateRequest.getDefaultInstance());
            return true;
        } catch (KvException refusal) {
            return refusal.code().equals(Optional.of(ErrorCode.AUTH_FAILED));
        }
    }

    /// All users, with the roles of the first `limit` ones.
    ///
    /// @throws KvException if the caller may not read them
    public Map<String, List<String>> users(int limit) {
        return each(caller.ask(AuthService.class, AuthService::userList,
                AuthUserListRequest.getDefaultInstance()).getUsersList(), limit,
                this::user, user -> List.copyOf(user.getRolesList()));
    }

    /// All roles, with the permissions of the first `limit` ones.
    ///
    /// @throws KvException if the caller may not read them
    public Map<String, List<Permission>> roles(int limit) {
        return roles(caller.ask(AuthService.class, AuthService::roleList,
                AuthRoleListRequest.getDefaultInstance()).getRolesList(), limit);
    }

    /// What a user may do with some keys.
    ///
    /// @throws KvException if there is no such user, or the caller may not read it
    public Rights rights(String user, KeyRange keys) {
        List<String> names = user(user).await().getRolesList();
        Map<String, List<Permission>> roles = roles(names, names.size());
        // A user can have the role root although nobody has created it.
        names.forEach(name -> roles.putIfAbsent(name, List.of()));
        return Rights.of(roles, keys);
    }

    /// The keys that a user may read. Users may ask that about themselves.
    ///
    /// @throws KvException if there is no such user, or the caller may not read it
    public List<KeyRange> readable(String user) {
        KeyRange all = KeyRange.prefix(ByteString.EMPTY);
        Rights rights = rights(user, all);
        return rights.read() ? List.of(all) : all.within(rights.grants().stream()
                .filter(grant -> grant.type() != Permission.Type.WRITE)
                .map(Rights.Grant::keys).toList());
    }

    private Map<String, List<Permission>> roles(List<String> names, int limit) {
        return each(names, limit,
                role -> caller.start(AuthService.class, AuthService::roleGet,
                        AuthRoleGetRequest.newBuilder().setRole(role).build()),
                (AuthRoleGetResponse role) -> List.copyOf(role.getPermList()));
    }

    private AwaitedReply<AuthUserGetResponse> user(String name) {
        return caller.start(AuthService.class, AuthService::userGet,
                AuthUserGetRequest.newBuilder().setName(name).build());
    }

    /// Requests the details of the first names in parallel; the others get an empty list. Names
    /// that were deleted in the meantime are left out.
    private static <A extends MessageLite, T> Map<String, List<T>> each(
            List<String> names, int limit, Function<String, AwaitedReply<A>> request,
            Function<A, List<T>> details) {
        Map<String, AwaitedReply<A>> asked = new LinkedHashMap<>();
        names.stream().limit(limit).forEach(name -> asked.put(name, request.apply(name)));
        Map<String, List<T>> all = new LinkedHashMap<>();
        asked.forEach((name, reply) -> {
            try {
                all.put(name, details.apply(reply.await()));
            } catch (KvException refusal) {
                if (refusal.status() != StatusCode.FAILED_PRECONDITION) {
                    throw refusal;
                }
            }
        });
        names.stream().skip(limit).forEach(name -> all.put(name, List.of()));
        return all;
    }
}
