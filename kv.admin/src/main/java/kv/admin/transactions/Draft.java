package kv.admin.transactions;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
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
import kv.client.leases.LockKeys;

/// A transaction as users write it. Immutable.
///
/// @param conditions what is compared
/// @param then operations if all conditions hold
/// @param otherwise operations if not
record Draft(List<Compare> conditions, List<Operation> then, List<Operation> otherwise) {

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
            new Parameter("ttl", Type.STRING, false, ""),
            new Parameter("keepLease", Type.BOOLEAN, false, ""));

    /// @param ttlSeconds the time of the lease that a put has yet to get; 0 if it needs none
    record Operation(RequestOp request, long ttlSeconds) {
    }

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

    private static Operation operation(Values values) {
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
        return new Operation(complete.build(), complete.hasRequestPut() && values.has("ttl")
                ? TypedNumbers.seconds(values.text("ttl")) : 0);
    }

    private static PutRequest put(Values values) {
        if (Stream.of(values.has("lease"), values.has("ttl"), values.flag("keepLease"))
                .filter(Boolean::booleanValue).count() > 1) {
            throw Refusal.invalid("Send only one of lease, ttl and keepLease.");
        }
        long lease = TypedNumbers.leaseId(values.text("lease"));
        if (LockKeys.nameOf(key(values), lease).isPresent()) {
            throw Refusal.invalid(LockKeys.EXPLANATION);
        }
        return PutRequest.newBuilder().setKey(key(values)).setValue(values.bytes("value"))
                .setLease(lease).setIgnoreLease(values.flag("keepLease")).build();
    }

    /// The operations that run if the conditions hold, or if they do not.
    List<Operation> branch(boolean holds) {
        return holds ? then : otherwise;
    }

    /// The transaction, with a request for each of its operations.
    TxnRequest request(Function<Operation, RequestOp> requestOf) {
        return TxnRequest.newBuilder().addAllCompare(conditions)
                .addAllSuccess(then.stream().map(requestOf).toList())
                .addAllFailure(otherwise.stream().map(requestOf).toList()).build();
    }
}
