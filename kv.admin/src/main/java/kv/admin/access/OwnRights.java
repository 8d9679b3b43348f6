package kv.admin.access;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.api.pb.authpb.Permission;
import kv.client.access.AccessReader;
import kv.client.access.Rights;
import kv.client.keys.KeyRange;

/// What the user who is logged in may do, so that the console's pages offer only that. Immutable.
///
/// @param root whether the user has the role root, or the cluster has no users
/// @param writable the key ranges that the user's roles other than root may change
record OwnRights(boolean root, List<Range> writable) {

    /// A range of keys as in etcd's API, in hexadecimal.
    record Range(String start, String end) {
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
        return new OwnRights(rights.root(), rights.grants().stream()
                .filter(grant -> grant.type() != Permission.Type.READ).map(Rights.Grant::keys)
                .map(keys -> new Range(hex(keys.start()), hex(keys.end()))).toList());
    }

    private static String hex(ByteString key) {
        return HexFormat.of().formatHex(key.toByteArray());
    }
}
