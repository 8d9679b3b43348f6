package kv.admin.transactions;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import java.util.List;
import kv.admin.frame.Parameter;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Values;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareResult;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.client.keys.KeyRange;

/// A transaction as users write it. Immutable.
///
/// @param conditions what is compared
/// @param then operations if all conditions hold
/// @param otherwise operations if not
record Draft(List<Compare> conditions, List<RequestOp> then, List<RequestOp> otherwise) {

    private static final int MAX_PAIRS = 100;
    private static final List<Parameter> CONDITION = List.of(
            new Parameter("key", Type.KEY, true, ""),
            new Parameter("target", Type.STRING, true, ""),
            new Parameter("is", Type.STRING, true, ""),
            new Parameter("value", Type.VALUE, true, ""));

    private static final List<Parameter> OPERATION = List.of(
            new Parameter("do", Type.STRING, true, ""),
            new Parameter("key", Type.KEY, true, ""),
            new Parameter("prefix", Type.BOOLEAN, false, ""),
            new Parameter("value", Type.VALUE, false, ""),
            new Parameter("lease", Type.STRING, false, ""),
            new Parameter("keepLease", Type.BOOLEAN, false, ""));

    /// Reads the parameters `if`, `then` and `else`.
    ///
    /// @throws Refusal if they are not valid
    static Draft of(Values values) {
        return new Draft(each(values, "if", CONDITION).stream().map(Draft::condition).toList(),
                each(values, "then", OPERATION).stream().map(Draft::operation).toList(),
                each(values, "else", OPERATION).stream().map(Draft::operation).toList());
    }

    private static List<Values> each(Values values, String name, List<Parameter> parameters) {
        return values.list(name).stream().map(JsonElement::toString)
                .map(item -> Values.ofBody(parameters, item)).toList();
    }

    private static Compare condition(Values values) {
        ByteString value = values.bytes("value");
        Compare.Builder condition = Compare.newBuilder().setKey(key(values))
                .setResult(switch (values.text("is")) {
                    case "=" -> CompareResult.EQUAL;
                    case "!=" -> CompareResult.NOT_EQUAL;
                    case "<" -> CompareResult.LESS;
                    case ">" -> CompareResult.GREATER;
                    default -> throw Refusal.invalid("A condition compares with =, !=, < or >.");
                });
        Compare.Builder complete = switch (values.text("target")) {
            case "value" -> condition.setTarget(CompareTarget.VALUE).setValue(value);
            case "version" -> condition.setTarget(CompareTarget.VERSION)
                    .setVersion(number(value));
            case "created" -> condition.setTarget(CompareTarget.CREATE)
                    .setCreateRevision(number(value));
            case "modified" -> condition.setTarget(CompareTarget.MOD)
                    .setModRevision(number(value));
            case "lease" -> condition.setTarget(CompareTarget.LEASE)
                    .setLease(TypedNumbers.leaseId(value.toStringUtf8()));
            default -> throw Refusal.invalid("A condition compares value, version, created,"
                    + " modified or lease.");
        };
        return complete.build();
    }

    private static ByteString key(Values values) {
        if (values.bytes("key").isEmpty()) {
            throw Refusal.invalid("A key is missing.");
        }
        return values.bytes("key");
    }

    private static long number(ByteString text) {
        return text.isEmpty() ? 0 : TypedNumbers.whole(text.toStringUtf8());
    }

    private static RequestOp operation(Values values) {
        KeyRange keys = values.flag("prefix") ? KeyRange.prefix(values.bytes("key"))
                : KeyRange.key(key(values));
        var operation = RequestOp.newBuilder();
        RequestOp.Builder complete = switch (values.text("do")) {
            case "put" -> operation.setRequestPut(put(values));
            case "get" -> operation.setRequestRange(keys.request().setLimit(MAX_PAIRS));
            case "delete" -> operation.setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                    .setKey(keys.start()).setRangeEnd(keys.end()));
            default -> throw Refusal.invalid("An operation is put, get or delete.");
        };
        return complete.build();
    }

    private static PutRequest put(Values values) {
        if (values.flag("keepLease") && values.has("lease")) {
            throw Refusal.invalid("Send either lease or keepLease, not both.");
        }
        return PutRequest.newBuilder().setKey(key(values)).setValue(values.bytes("value"))
                .setLease(TypedNumbers.leaseId(values.text("lease")))
                .setIgnoreLease(values.flag("keepLease")).build();
    }

    /// The transaction as it is written, for a preview.
    TxnRequest written() {
        return TxnRequest.newBuilder().addAllCompare(conditions).addAllSuccess(then)
                .addAllFailure(otherwise).build();
    }

    /// The transaction for the cluster.
    TxnRequest request() {
        return new Draft(conditions, then.stream().map(Draft::alsoForNewKey).toList(),
                otherwise.stream().map(Draft::alsoForNewKey).toList()).written();
    }

    /// Servers refuse to keep the lease of a key that does not exist. A nested transaction decides
    /// that in the same step as the write.
    private static RequestOp alsoForNewKey(RequestOp operation) {
        PutRequest put = operation.getRequestPut();
        if (!put.getIgnoreLease()) {
            return operation;
        }
        return RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(put.getKey()).setCreateRevision(0)
                        .setTarget(CompareTarget.CREATE).setResult(CompareResult.GREATER))
                .addSuccess(operation)
                .addFailure(RequestOp.newBuilder()
                        .setRequestPut(put.toBuilder().setIgnoreLease(false)))).build();
    }
}
