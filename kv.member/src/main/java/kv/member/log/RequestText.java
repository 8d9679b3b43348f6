package kv.member.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Formats requests for the log, as etcd does. Includes keys, but only the size of values, because
/// more people can read the log than the data. Long keys and transactions are cut, so that the line
/// for a large request costs no more than a few kilobytes.
public final class RequestText {

    private static final int MAX_KEY_BYTES = 1 << 10;
    private static final int MAX_LIST_CHARS = 4 << 10;
    private static final String MORE = "...";

    private RequestText() {
    }

    /// Shortens the full name of a method: `KV/Put` for `etcdserverpb.KV/Put`.
    public static String method(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    /// Formats a transaction with its nested transactions.
    public static String of(TxnRequest txn) {
        return "compare:<" + join(txn.getCompareList(), RequestText::of)
                + "> success:<" + join(txn.getSuccessList(), RequestText::of)
                + "> failure:<" + join(txn.getFailureList(), RequestText::of) + ">";
    }

    /// Formats a range request. Options that have their default value are omitted.
    public static String of(RangeRequest range) {
        return keys(range.getKey(), range.getRangeEnd())
                + number(" limit:", range.getLimit())
                + number(" revision:", range.getRevision())
                + (range.getSerializable() ? " serializable:true" : "")
                + (range.getKeysOnly() ? " keys_only:true" : "")
                + (range.getCountOnly() ? " count_only:true" : "");
    }

    /// Formats a put request, with the size of the value in place of the value.
    public static String of(PutRequest put) {
        return keys(put.getKey(), ByteString.EMPTY) + " value_size:" + put.getValue().size()
                + number(" lease:", put.getLease());
    }

    /// Formats a deletion request.
    public static String of(DeleteRangeRequest range) {
        return keys(range.getKey(), range.getRangeEnd());
    }

    private static String of(Compare compare) {
        return "result:" + compare.getResult() + " target:" + compare.getTarget() + " "
                + keys(compare.getKey(), compare.getRangeEnd());
    }

    private static String of(RequestOp op) {
        return switch (op.getRequestCase()) {
            case REQUEST_PUT -> "request_put:<" + of(op.getRequestPut()) + ">";
            case REQUEST_RANGE -> "request_range:<" + of(op.getRequestRange()) + ">";
            case REQUEST_DELETE_RANGE ->
                    "request_delete_range:<" + of(op.getRequestDeleteRange()) + ">";
            case REQUEST_TXN -> "request_txn:<" + of(op.getRequestTxn()) + ">";
            case REQUEST_NOT_SET -> "";
        };
    }

    private static <T> String join(List<T> parts, Function<T, String> text) {
        var joined = new StringJoiner(" ");
        for (T part : parts) {
            if (joined.length() > MAX_LIST_CHARS) {
                return joined.add(MORE).toString();
            }
            joined.add(text.apply(part));
        }
        return joined.toString();
    }

    private static String keys(ByteString key, ByteString end) {
        return "key:" + quoted(key) + (end.isEmpty() ? "" : " range_end:" + quoted(end));
    }

    private static String quoted(ByteString key) {
        return '"' + (key.size() <= MAX_KEY_BYTES ? TextFormat.escapeBytes(key)
                : TextFormat.escapeBytes(key.substring(0, MAX_KEY_BYTES)) + MORE) + '"';
    }

    private static String number(String name, long value) {
        return value == 0 ? "" : name + value;
    }
}
