package kv.admin.transactions;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import kv.admin.frame.Blob;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeySpace;
import kv.client.keys.TxnPreview;

/// What a transaction would do now, as the page shows it.
///
/// @param holds whether all conditions hold
/// @param revision the revision at which they were checked
/// @param effects what each operation of that branch would do
record DryRun(boolean holds, long revision, List<Effect> effects) {

    private static final int SAMPLE = 10;
    private static final int MAX_PREVIEW_BYTES = 200;

    /// The effect of one operation.
    ///
    /// @param what `put`, `get` or `delete`
    /// @param keys the number of keys that it finds
    /// @param sample the first of them, with their values
    /// @param value the new value of a put
    record Effect(String what, Blob key, long keys, List<Pair> sample, Optional<Blob> value) {
    }

    /// A key with the beginning of its value.
    record Pair(Blob key, Blob value) {

        static Pair of(KeyValue pair, Masks masks) {
            return new Pair(Blob.of(pair.getKey()), masks.hide(pair.getKey())
                    ? Blob.hidden(pair.getValue()) : Blob.of(pair.getValue(), MAX_PREVIEW_BYTES));
        }
    }

    /// Finds out what a transaction would do.
    static DryRun of(Draft draft, KeySpace keys, Masks masks) {
        draft.conditions().forEach(condition -> checkNotRevealing(condition, masks));
        TxnPreview preview = TxnPreview.of(
                draft.request(), new TxnPreview.Detail(SAMPLE, true, false), keys::txn);
        return new DryRun(preview.comparisonsHold(), preview.revision(), preview.steps().stream()
                .map(step -> effect(step.operation(), step.currentKeys(), masks)).toList());
    }

    /// Comparisons with `<` and `>` would reveal a value byte by byte, without an audit record.
    private static void checkNotRevealing(Compare condition, Masks masks) {
        boolean orders = condition.getResult() == Compare.CompareResult.LESS
                || condition.getResult() == Compare.CompareResult.GREATER;
        if (orders && condition.getTarget() == Compare.CompareTarget.VALUE
                && masks.hide(condition.getKey())) {
            throw new Refusal(403, "A hidden value can be compared only with = and !=.");
        }
    }

    private static Effect effect(RequestOp operation, RangeResponse found, Masks masks) {
        List<Pair> sample = found.getKvsList().stream().map(pair -> Pair.of(pair, masks)).toList();
        return switch (operation.getRequestCase()) {
            case REQUEST_PUT -> {
                ByteString value = operation.getRequestPut().getValue();
                yield new Effect("put", Blob.of(operation.getRequestPut().getKey()),
                        found.getCount(), sample, Optional.of(Blob.of(value, MAX_PREVIEW_BYTES)));
            }
            case REQUEST_DELETE_RANGE -> new Effect("delete",
                    Blob.of(operation.getRequestDeleteRange().getKey()), found.getCount(), sample,
                    Optional.empty());
            default -> new Effect("get", Blob.of(operation.getRequestRange().getKey()),
                    found.getCount(), sample, Optional.empty());
        };
    }

    /// Asks whether to run the transaction. Users must type the number of deleted keys, if several
    /// are deleted.
    Confirmation confirmation() {
        long puts = effects.stream().filter(effect -> effect.what().equals("put")).count();
        long deleted = effects.stream().filter(effect -> effect.what().equals("delete"))
                .mapToLong(Effect::keys).sum();
        List<String> sample = effects.stream().filter(effect -> effect.what().equals("delete"))
                .flatMap(effect -> effect.sample().stream())
                .map(pair -> pair.key().text().orElse("(binary key)")).limit(SAMPLE).toList();
        return new Confirmation((holds ? "The conditions hold" : "The conditions do not hold")
                + " at revision " + revision + ". The transaction writes " + count(puts)
                + " and deletes " + count(deleted) + (deleted > 0 ? ":" : "."),
                deleted > 1 ? Long.toString(deleted) : "", sample);
    }

    private static String count(long keys) {
        return keys == 0 ? "no key" : keys == 1 ? "one key" : keys + " keys";
    }
}
