package kv.admin.bulk;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import java.util.List;
import kv.admin.frame.Parameter;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeyPrefix;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// The keys and folders that a user has selected. Immutable.
///
/// @param ranges in ascending order and without overlaps; never empty
/// @param prefix the common beginning of all keys
record Selection(List<KeyRange> ranges, ByteString prefix) {

    static final String PARAMETER = "selection";
    static final String SUMMARY = "Up to 128 objects, each with a `key` or `key64`, and with"
            + " `\"folder\": true` for all keys that begin so.";

    private static final List<Parameter> ITEM = List.of(
            new Parameter("key", Type.KEY, true, ""),
            new Parameter("folder", Type.BOOLEAN, false, ""));

    /// Reads the parameter `selection`.
    static Selection of(Values values) {
        List<JsonElement> items = values.list(PARAMETER);
        if (items.isEmpty() || items.size() > BulkWrite.MAX_TXN_OPERATIONS) {
            throw Refusal.invalid("Select from 1 to " + BulkWrite.MAX_TXN_OPERATIONS
                    + " keys or folders. A folder may have any number of keys.");
        }
        List<KeyRange> ranges = items.stream().map(Selection::range).toList();
        return new Selection(KeyRange.prefix(ByteString.EMPTY).within(ranges),
                ranges.stream().map(KeyRange::start).reduce(KeyPrefix::common).orElseThrow());
    }

    private static KeyRange range(JsonElement json) {
        Values item = Values.ofBody(ITEM, json.toString());
        ByteString key = item.bytes("key");
        if (key.isEmpty()) {
            throw Refusal.invalid("Each selected key or folder needs a name.");
        }
        return item.flag("folder") ? KeyRange.prefix(key) : KeyRange.key(key);
    }

    /// Counts the keys of each range in one transaction, so a missing right fails the whole call.
    ///
    /// @param revision 0 for the current one
    TxnResponse count(KeySpace keys, long revision) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        ranges.forEach(range -> request.addSuccess(RequestOp.newBuilder()
                .setRequestRange(range.request().setRevision(revision).setCountOnly(true))));
        return keys.txn(request.build());
    }
}
