package kv.admin.transactions;

import java.util.List;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnResponse;

/// The page `/transactions`: compare keys, then change them, atomically.
///
/// @param masks keys whose values are hidden
public record TransactionsArea(Masks masks) {

    private static final String OPERATIONS = " Each has do (put, get or delete), key, and depending"
            + " on it value, lease, or prefix for all keys that begin with key. Instead of lease, a"
            + " put can have ttl, a duration such as 2h, or keepLease. Without any of them, it"
            + " removes the key's lease.";

    /// The result of a transaction.
    ///
    /// @param holds whether all conditions held
    /// @param results one for each operation of that branch
    record Outcome(boolean holds, long revision, List<Result> results) {
    }

    /// The result of an operation.
    ///
    /// @param what `put`, `get` or `delete`
    /// @param keys the number of keys that were written, found or deleted
    /// @param pairs the first keys that a get has found
    record Result(String what, long keys, List<DryRun.Pair> pairs) {
    }

    /// The page and its calls.
    public Area area() {
        return Area.of("transactions", "Transactions",
                draft(Call.query("transactions/try", "Says what a transaction would do. It changes"
                        + " nothing.")).returns(DryRun.class, this::attempt),
                draft(Call.change("transactions/run", "Runs a transaction."))
                        .confirmedBy(visit -> attempt(visit).confirmation())
                        .returns(Outcome.class, this::run));
    }

    private static Call.Draft draft(Call.Draft call) {
        return call.takes("if", Type.ARRAY, "Conditions. Each has key, target (value, version,"
                + " created, modified or lease), is (=, !=, < or >), and value.")
                .takes("then", Type.ARRAY, "Operations if all conditions hold." + OPERATIONS)
                .takes("else", Type.ARRAY, "Operations if not.");
    }

    private DryRun attempt(Visit visit) {
        return DryRun.of(Draft.of(visit.values()), visit.cluster(), masks);
    }

    private Outcome run(Visit visit) {
        TxnResponse done = new DraftRun(Draft.of(visit.values()), visit).run();
        return new Outcome(done.getSucceeded(), done.getHeader().getRevision(),
                done.getResponsesList().stream().map(this::result).toList());
    }

    private Result result(ResponseOp response) {
        return switch (response.getResponseCase()) {
            case RESPONSE_PUT -> new Result("put", 1, List.of());
            case RESPONSE_DELETE_RANGE -> new Result("delete",
                    response.getResponseDeleteRange().getDeleted(), List.of());
            default -> new Result("get", response.getResponseRange().getCount(),
                    response.getResponseRange().getKvsList().stream()
                            .map(pair -> DryRun.Pair.of(pair, masks)).toList());
        };
    }
}
