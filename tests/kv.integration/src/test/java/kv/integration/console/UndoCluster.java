package kv.integration.console;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.console.UndoJudge.Author;
import kv.integration.console.UndoJudge.Change;

/// A member with the user `ann`, who may write `/app/` and `/svc/`. The methods act as another
/// client, which is root. Any thread.
final class UndoCluster implements AutoCloseable {

    private final ProcessMember member;
    private final RpcClient root;
    private final Set<Long> ownRevisions = ConcurrentHashMap.newKeySet();

    UndoCluster(ProcessMember member) throws IOException {
        this.member = member;
        for (String command : List.of("user add root:pw", "user add ann:pw", "role add ann",
                "user grant-role ann ann", "role grant-permission ann readwrite /app/ --prefix",
                "role grant-permission ann readwrite /svc/ --prefix", "auth enable")) {
            member.etcdctl().succeed(List.of(command.split(" ")));
        }
        var token = new Metadata();
        token.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), member.rpc().unary(
                "etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("root").setPassword("pw").build(),
                AuthenticateResponse.getDefaultInstance()).getToken());
        root = new RpcClient(Grpc.newChannelBuilder(
                        member.clientUrl().getAuthority(), InsecureChannelCredentials.create())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(token)).build(), 60);
    }

    void allowSvc(boolean allowed) throws IOException {
        member.etcdctl().succeed("--user=root:pw", "role", allowed
                ? List.of("grant-permission", "ann", "readwrite")
                : List.of("revoke-permission", "ann"), "/svc/", "--prefix");
    }

    void put(String key, String value, long lease) {
        ownRevisions.add(root.unary("etcdserverpb.KV/Put", PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)).setLease(lease).build(),
                PutResponse.getDefaultInstance()).getHeader().getRevision());
    }

    void delete(String key, String end) {
        DeleteRangeResponse done = root.unary("etcdserverpb.KV/DeleteRange", DeleteRangeRequest
                        .newBuilder().setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(end)).build(),
                DeleteRangeResponse.getDefaultInstance());
        if (done.getDeleted() > 0) {
            ownRevisions.add(done.getHeader().getRevision());
        }
    }

    long grantLease() {
        return root.unary("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(3_600).build(),
                LeaseGrantResponse.getDefaultInstance()).getID();
    }

    void revoke(long lease) {
        root.unary("etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(lease).build(),
                LeaseRevokeResponse.getDefaultInstance());
    }

    void compact() {
        root.unary("etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision()).build(),
                CompactionResponse.getDefaultInstance());
    }

    long revision() {
        return root.range(RpcClient.allKeys().setCountOnly(true)).getHeader().getRevision();
    }

    /// Compares all keys at each revision after this one with those at the revision before.
    ///
    /// @param author who has made the changes that are not this client's
    List<Change> changesAfter(long start, Author author) {
        List<Change> changes = new ArrayList<>();
        Map<String, KeyValue> before = keysAt(start);
        for (long revision = start + 1, end = revision(); revision <= end; revision++) {
            Map<String, KeyValue> after = keysAt(revision);
            Set<String> keys = new HashSet<>(before.keySet());
            keys.addAll(after.keySet());
            for (String key : keys) {
                var change = new Change(ownRevisions.contains(revision) ? Author.OTHER : author,
                        revision, key, before.getOrDefault(key, KeyValue.getDefaultInstance()),
                        after.getOrDefault(key, KeyValue.getDefaultInstance()));
                if (!change.before().equals(change.after())) {
                    changes.add(change);
                }
            }
            before = after;
        }
        return changes;
    }

    private Map<String, KeyValue> keysAt(long revision) {
        return root.range(RpcClient.allKeys().setRevision(revision)).getKvsList().stream()
                .collect(Collectors.toMap(pair -> pair.getKey().toStringUtf8(), pair -> pair));
    }

    @Override
    public void close() {
        root.close();
    }
}
