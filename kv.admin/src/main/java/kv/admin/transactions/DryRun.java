package kv.admin.transactions;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.admin.frame.Blob;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.admin.keys.Part;
import kv.admin.transactions.Draft.Operation;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.call.Caller;
import kv.client.keys.KeySpace;
import kv.client.keys.TxnPreview;
import kv.client.keys.WriteCheck;
import kv.client.leases.LeaseReader;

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
    /// @param lease what a put does to the key's lease
    /// @param parts the lines that a put changes. Only the first operations have them
    record Effect(String what, Blob key, long keys, List<Pair> sample, Optional<Blob> value,
            Optional<LeaseChange> lease, List<Part> parts) {
    }

    /// The lease of a key before and after a put, in hex; empty for none.
    ///
    /// @param seconds the time of the new lease, if the put gets one; otherwise 0
    record LeaseChange(String before, String after, long seconds) {

        static LeaseChange of(KeyValue now, PutRequest put, long seconds) {
            return new LeaseChange(hex(now.getLease()),
                    hex(put.getIgnoreLease() ? now.getLease() : put.getLease()), seconds);
        }

        boolean changes() {
            return seconds > 0 || !before.equals(after);
        }

        private static String hex(long lease) {
            return lease == 0 ? "" : Long.toHexString(lease);
        }
    }

    /// A key with the beginning of its value.
    record Pair(Blob key, Blob value) {

        static Pair of(KeyValue pair, Masks masks) {
            return new Pair(Blob.of(pair.getKey()), masks.hide(pair.getKey())
                    ? Blob.hidden(pair.getValue()) : Blob.of(pair.getValue(), MAX_PREVIEW_BYTES));
        }
    }

    /// Finds out what a transaction would do, and fails where its run would be refused.
    static DryRun of(Draft draft, Caller cluster, Masks masks) {
        draft.conditions().forEach(condition -> checkNotRevealing(condition, masks));
        TxnRequest request = draft.request(Operation::request);
        KeySpace keys = KeySpace.of(cluster);
        WriteCheck.run(request.getSuccessList(), keys::txn);
        WriteCheck.run(request.getFailureList(), keys::txn);
        TxnPreview preview =
                TxnPreview.of(request, new TxnPreview.Detail(SAMPLE, true, false), keys::txn);
        List<Operation> branch = draft.branch(preview.comparisonsHold());
        checkLeasesExist(branch, new LeaseReader(cluster));
        return new DryRun(preview.comparisonsHold(), preview.revision(),
                IntStream.range(0, branch.size()).mapToObj(i -> effect(branch.get(i),
                        preview.steps().get(i).currentKeys(), masks, i < SAMPLE)).toList());
    }

    private static void checkLeasesExist(List<Operation> branch, LeaseReader leases) {
        if (branch.stream().map(one -> one.request().getRequestPut().getLease()).distinct()
                .anyMatch(lease -> lease != 0 && !leases.exists(lease))) {
            throw new KvException(ErrorCode.LEASE_NOT_FOUND);
        }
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

    private static Effect effect(
            Operation step, RangeResponse found, Masks masks, boolean compares) {
        RequestOp operation = step.request();
        List<Pair> sample = found.getKvsList().stream().map(pair -> Pair.of(pair, masks)).toList();
        if (!operation.hasRequestPut()) {
            boolean deletes = operation.hasRequestDeleteRange();
            ByteString key = deletes ? operation.getRequestDeleteRange().getKey()
                    : operation.getRequestRange().getKey();
            return new Effect(deletes ? "delete" : "get", Blob.of(key), found.getCount(), sample,
                    Optional.empty(), Optional.empty(), List.of());
        }
        PutRequest put = operation.getRequestPut();
        KeyValue now = sample.isEmpty() ? KeyValue.getDefaultInstance() : found.getKvs(0);
        return new Effect("put", Blob.of(put.getKey()), found.getCount(), sample,
                Optional.of(Blob.of(put.getValue(), MAX_PREVIEW_BYTES)),
                Optional.of(LeaseChange.of(now, put, step.ttlSeconds())),
                compares && !masks.hide(put.getKey())
                        ? Part.compare(now.getValue(), put.getValue()) : List.of());
    }

    /// Asks whether to run the transaction. Users must type the number of deleted keys, if several
    /// are deleted.
    Confirmation confirmation() {
        long puts = effects.stream().filter(effect -> effect.what().equals("put")).count();
        long leased = effects.stream().flatMap(effect -> effect.lease().stream())
                .filter(LeaseChange::changes).count();
        long deleted = effects.stream().filter(effect -> effect.what().equals("delete"))
                .mapToLong(Effect::keys).sum();
        List<String> sample = effects.stream().filter(effect -> effect.what().equals("delete"))
                .flatMap(effect -> effect.sample().stream())
                .map(pair -> pair.key().text().orElse("(binary key)")).limit(SAMPLE).toList();
        return new Confirmation((holds ? "The conditions hold" : "The conditions do not hold")
                + " at revision " + revision + ". The transaction writes " + count(puts)
                + (leased == 0 ? "" : ", changes the lease of " + count(leased) + ",")
                + " and deletes " + count(deleted) + (deleted > 0 ? ":" : "."),
                deleted > 1 ? Long.toString(deleted) : "", sample);
    }

    private static String count(long keys) {
        return keys == 0 ? "no key" : keys == 1 ? "one key" : keys + " keys";
    }
}
