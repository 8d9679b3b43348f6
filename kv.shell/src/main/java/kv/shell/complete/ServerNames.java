package kv.shell.complete;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.client.access.ReadableKeys;
import kv.client.keys.Found;
import kv.client.keys.Found.Name;
import kv.client.keys.KeyLevels;
import kv.client.keys.KeySpace;
import kv.shell.line.TypedBytes;
import kv.shell.session.Connection;

/// Names that exist in the cluster, for completion. The shell's thread asks for them, and a
/// background thread calls the server.
public final class ServerNames implements AutoCloseable {

    /// Timeout of a call. The first call includes the time to connect.
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final Connection connection;
    private final Lookup lookup = new Lookup();

    /// @param connection the connection of the shell, used for all calls
    public ServerNames(Connection connection) {
        this.connection = connection;
    }

    /// Connects in advance, so that the first completion is fast.
    public void connect() {
        keys("");
    }

    /// Finds keys that begin with a text, up to the next `/`.
    Found keys(String typed) {
        return lookup.ask("key " + typed, progress -> {
            KeySpace keys = new ReadableKeys(new KeysAside(), connection::readable);
            levels(typed, (from, end, limit) -> read(keys, from, end, limit)).search(progress);
        });
    }

    /// The names begin with the typed text, whatever bytes follow.
    static KeyLevels levels(String typed, KeyLevels.Reader reader) {
        ByteString prefix = TypedBytes.of(typed);
        return new KeyLevels(prefix, reader, name ->
                typed + TypedBytes.withoutControls(TypedBytes.text(name.substring(prefix.size()))));
    }

    private static List<ByteString> read(
            KeySpace keys, ByteString from, ByteString end, int limit) {
        RangeRequest request = RangeRequest.newBuilder().setKey(from).setRangeEnd(end)
                .setLimit(limit).setKeysOnly(true).setSerializable(true).build();
        return keys.range(request).getKvsList().stream().map(KeyValue::getKey).toList();
    }

    /// Finds the ids of all leases.
    Found leases() {
        return all("leases", LeaseService.class, (service, call, reply) ->
                service.leaseLeases(call, LeaseLeasesRequest.getDefaultInstance(), reply),
                (LeaseLeasesResponse answer) -> answer.getLeasesList().stream()
                        .map(lease -> name(String.format("%016x", lease.getID()), "")));
    }

    /// Finds the ids of all members.
    Found members() {
        return members("members", answer -> answer.getMembersList().stream()
                .map(member -> name(Long.toHexString(member.getID()), member.getName())));
    }

    /// Finds the client URLs of all members.
    Found urls() {
        return members("urls", answer -> answer.getMembersList().stream()
                .flatMap(member -> member.getClientURLsList().stream()
                        .map(url -> name(url, member.getName()))));
    }

    private Found members(String question, Function<MemberListResponse, Stream<Name>> names) {
        return all(question, ClusterService.class, (service, call, reply) ->
                service.memberList(call, MemberListRequest.getDefaultInstance(), reply), names);
    }

    /// Finds the names of all users.
    Found users() {
        return all("users", AuthService.class, (service, call, reply) ->
                service.userList(call, AuthUserListRequest.getDefaultInstance(), reply),
                (AuthUserListResponse answer) -> answer.getUsersList().stream()
                        .map(user -> name(user, "")));
    }

    /// Finds the names of all roles.
    Found roles() {
        return all("roles", AuthService.class, (service, call, reply) ->
                service.roleList(call, AuthRoleListRequest.getDefaultInstance(), reply),
                (AuthRoleListResponse answer) -> answer.getRolesList().stream()
                        .map(role -> name(role, "")));
    }

    private <S, M extends MessageLite> Found all(String question, Class<S> type,
            Connection.Method<S, M> method, Function<M, Stream<Name>> names) {
        return lookup.ask(question, progress -> progress.test(
                Found.all(names.apply(call(type, method)).toList())));
    }

    private static Name name(String text, String description) {
        return new Name(text, description, true);
    }

    /// Calls the server. Ctrl-C does not cancel this call but the one of the user's command.
    private <S, M extends MessageLite> M call(Class<S> type, Connection.Method<S, M> method) {
        return connection.callAside(type, LIMIT, method);
    }

    @Override
    public void close() {
        lookup.close();
    }

    private final class KeysAside implements KeySpace {

        @Override
        public RangeResponse range(RangeRequest request) {
            return call(KvService.class,
                    (service, call, reply) -> service.range(call, request, reply));
        }

        @Override
        public TxnResponse txn(TxnRequest request) {
            return call(KvService.class,
                    (service, call, reply) -> service.txn(call, request, reply));
        }
    }
}
