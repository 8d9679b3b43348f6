package kv.admin.access;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.api.pb.authpb.Permission;
import kv.client.access.AccessReader;
import kv.client.access.Rights;
import kv.client.keys.KeyRange;

/// What the user who is logged in may do, so that pages offer nothing else. Immutable.
///
/// @param root whether the user has the role root, or the cluster has no users
/// @param grants the permissions of the user's roles
record OwnRights(boolean root, List<Grant> grants) {

    /// One permission.
    ///
    /// @param start the first key, in hexadecimal
    /// @param end the end of the range as in etcd's API, in hexadecimal
    /// @param name the only key, or the common beginning of the keys
    /// @param kind `key`, `prefix` or `range`
    /// @param keys the keys in words
    record Grant(boolean read, boolean write, String start, String end, Blob name, String kind,
            String keys) {
    }

    static Call call() {
        return Call.read("access/own", "Returns what the user who is logged in may do.")
                .returns(OwnRights.class, OwnRights::read);
    }

    private static OwnRights read(Visit visit) {
        if (visit.user().isEmpty()) {
            return new OwnRights(true, List.of());
        }
        Rights rights = new AccessReader(visit.cluster())
                .rights(visit.user(), KeyRange.prefix(ByteString.EMPTY));
        return new OwnRights(
                rights.root(), rights.grants().stream().map(OwnRights::grant).toList());
    }

    private static Grant grant(Rights.Grant grant) {
        KeyRange keys = grant.keys();
        byte[] start = keys.start().toByteArray();
        byte[] end = keys.end().toByteArray();
        ByteString name = Arrays.equals(start, end) ? ByteString.EMPTY : keys.start();
        return new Grant(grant.type() != Permission.Type.WRITE,
                grant.type() != Permission.Type.READ, HexFormat.of().formatHex(start),
                HexFormat.of().formatHex(end), Blob.of(name),
                end.length == 0 ? "key"
                        : KeyRange.prefix(name).end().equals(keys.end()) ? "prefix" : "range",
                keys.inWords());
    }
}
