package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.diff.Difference;
import kv.client.diff.TreeDiff;
import kv.client.diff.TreeDiff.Tree;
import kv.client.keys.BoundedReads;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.client.keys.PlannedWrite;
import kv.client.keys.WriteCheck;

/// Undoes the changes that a period of revisions has made to a range of keys. A key that was
/// changed after the period is left as it is: each write compares the key's revision, and
/// [LaterDeletions] guards the missing keys. The keys of locks are never touched.
///
/// The keys at both ends of the period are read in pages and written in many transactions, so
/// other clients can see a part of the result, and a second run completes an interrupted one. Used
/// by one thread, which blocks.
public final class RangeRevert {

    /// Maximum size of a transaction. Servers accept requests of up to 1.5 MiB.
    private static final int MAX_TXN_BYTES = 1 << 20;
    private static final int MAX_ATTEMPTS = 50;
    /// The revision of a transaction that counts as done, but has not run.
    private static final OptionalLong NOT_WRITTEN = OptionalLong.of(0);

    private final KeySpace keys;
    private final ChangeSource changes;
    private final KeyRange range;
    private final RevisionPeriod period;
    private final LeaseRestorePolicy leasePolicy;
    private final int maxOperations;
    private final List<Difference> batch = new ArrayList<>();
    private long batchBytes;
    /// Those of the current pass; a run must not rely on what its preview has read.
    private LaterDeletions deletions;

    /// What a revert does to a key.
    public enum Effect implements KeyOutcomeCounts.Worded {
        /// The key was deleted, and is restored.
        RESTORED("restored"),
        /// The key gets its earlier value or lease.
        REVERTED("set back"),
        /// The key was created, and is deleted.
        DELETED("deleted"),
        /// The key is already as it was before the period.
        SAME("already back"),
        /// The key was changed again after the period, and stays as it is.
        CONFLICT("changed later"),
        /// The key stays deleted, because its lease has ended.
        EXPIRED("lease ended"),
        /// The key belongs to a lock or an election, and stays as it is.
        LOCK("lock");

        private final String words;

        Effect(String words) {
            this.words = words;
        }

        @Override
        public String words() {
            return words;
        }

        /// Whether this effect writes or deletes the key.
        public boolean writes() {
            return this == RESTORED || this == REVERTED || this == DELETED;
        }
    }

    /// The result for one key that the period has changed. A state in which the key does not exist
    /// is the default `KeyValue`.
    ///
    /// @param earlier the key before the period
    /// @param now the key before it is reverted
    public record KeyResult(Effect effect, ByteString key, KeyValue earlier, KeyValue now) {
    }

    /// Resolves an open end of the period to the current revision.
    ///
    /// @param maxOperations maximum number of operations in a transaction
    /// @throws KvException if the server refuses, or the period ends before it begins
    public RangeRevert(KeySpace keys, ChangeSource changes, KeyRange range, RevisionPeriod period,
            LeaseRestorePolicy leasePolicy, int maxOperations) {
        this.keys = keys;
        this.changes = changes;
        this.range = range;
        this.leasePolicy = leasePolicy;
        this.maxOperations = maxOperations;
        this.period = period.to() != 0 ? period : new RevisionPeriod(period.from(), keys.range(
                range.request().setCountOnly(true).build()).getHeader().getRevision());
        if (period.from() < 1 || period.to() != 0 && period.from() > period.to()) {
            throw new KvException(StatusCode.INVALID_ARGUMENT,
                    "name the revision to return to first, and a later one second");
        }
    }

    /// The period that is undone, with its last revision resolved.
    public RevisionPeriod period() {
        return period;
    }

    /// Reports what the revert would do to each key, and changes nothing.
    ///
    /// @param outcomes receives the results in the order of the keys
    public void preview(Consumer<KeyResult> outcomes) {
        revertInBatches(request -> NOT_WRITTEN, outcomes);
    }

    /// Like [#preview], but fails where the server would refuse the writes.
    public void rehearse(Consumer<KeyResult> outcomes) {
        revertInBatches(request -> {
            WriteCheck.run(request.getSuccessList(), keys::txn);
            return NOT_WRITTEN;
        }, outcomes);
    }

    /// Reverts the keys.
    ///
    /// @param outcomes receives each key's result after its transaction
    public void run(Consumer<KeyResult> outcomes) {
        revertInBatches(request -> PlannedWrite.commit(keys, request), outcomes);
    }

    private void revertInBatches(
            Function<TxnRequest, OptionalLong> write, Consumer<KeyResult> outcomes) {
        deletions = new LaterDeletions(keys, changes, range, period.to());
        TreeDiff.compare(tree(period.from()), tree(period.to()), RangeRevert::same, difference -> {
            long bytes = difference.name().size() + difference.from().getSerializedSize()
                    + difference.to().getSerializedSize();
            if (batch.size() == maxOperations || batchBytes + bytes > MAX_TXN_BYTES) {
                endBatch(write, outcomes);
            }
            batch.add(difference);
            batchBytes += bytes;
        });
        endBatch(write, outcomes);
    }

    private Tree tree(long revision) {
        return new Tree(new PagedRange(keys, range, revision), ByteString.EMPTY);
    }

    private static boolean same(KeyValue one, KeyValue other) {
        return one.getValue().equals(other.getValue()) && one.getLease() == other.getLease();
    }

    private void endBatch(Function<TxnRequest, OptionalLong> write, Consumer<KeyResult> outcomes) {
        for (int attempt = 0; !batch.isEmpty(); attempt++) {
            if (attempt == MAX_ATTEMPTS) {
                throw new KvException(StatusCode.ABORTED, "other clients change these keys too"
                        + " often: " + batch.getFirst().name().toStringUtf8() + " and the next");
            }
            TxnRequest.Builder request = TxnRequest.newBuilder();
            List<KeyResult> planned = plan(request);
            OptionalLong revision =
                    request.getSuccessCount() == 0 ? NOT_WRITTEN : write.apply(request.build());
            if (revision.isPresent()) {
                batch.clear();
                batchBytes = 0;
                try {
                    takeBack(revision.getAsLong(), planned);
                } finally {
                    planned.forEach(outcomes);
                }
            }
        }
    }

    private void takeBack(long revision, List<KeyResult> results) {
        if (revision > 0) {
            Set<ByteString> deleted = deletions.takeBack(revision, results.stream()
                    .filter(one -> one.effect() == Effect.RESTORED).map(KeyResult::key).toList());
            results.replaceAll(one -> !deleted.contains(one.key()) ? one
                    : new KeyResult(Effect.CONFLICT, one.key(), one.earlier(), one.now()));
        }
    }

    private List<KeyResult> plan(TxnRequest.Builder request) {
        Map<Long, Boolean> known = new HashMap<>();
        LeaseRestorePolicy leases = new LeaseRestorePolicy(
                id -> known.computeIfAbsent(id, leasePolicy.leaseExists()::test),
                leasePolicy.restoreWithoutLease());
        List<KeyResult> planned = new ArrayList<>();
        BoundedReads.each(keys, batch.stream().map(Difference::name).toList(), now -> {
            Difference difference = batch.get(planned.size());
            planned.add(new KeyResult(plan(difference, now, leases, request), difference.name(),
                    difference.from(), now));
        });
        return planned;
    }

    private Effect plan(Difference difference, KeyValue now, LeaseRestorePolicy leases,
            TxnRequest.Builder request) {
        boolean exists = now.getModRevision() != 0;
        if (LeaseRestorePolicy.isLock(difference.from(), now)) {
            return Effect.LOCK;
        }
        boolean untouched = now.getModRevision() == difference.to().getModRevision()
                && (exists || !wasDeletedLater(difference.name()));
        if (!untouched) {
            boolean back = difference.added()
                    ? !exists : exists && now.getValue().equals(difference.from().getValue());
            return back ? Effect.SAME : Effect.CONFLICT;
        }
        RequestOp.Builder undo = RequestOp.newBuilder();
        if (difference.added()) {
            undo.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(difference.name()));
        } else {
            Optional<PutRequest> put = leases.put(difference.from(), now);
            if (put.isEmpty()) {
                return Effect.EXPIRED;
            }
            if (exists && put.get().getValue().equals(now.getValue())
                    && put.get().getLease() == now.getLease()) {
                return Effect.SAME;
            }
            undo.setRequestPut(put.get());
        }
        request.addSuccess(undo).addCompare(Compare.newBuilder().setKey(difference.name())
                .setTarget(Compare.CompareTarget.MOD).setModRevision(now.getModRevision()));
        return difference.added() ? Effect.DELETED : exists ? Effect.REVERTED : Effect.RESTORED;
    }

    private boolean wasDeletedLater(ByteString key) {
        LaterDeletions.Answer answer = deletions.after(key, period.to());
        if (answer == LaterDeletions.Answer.UNKNOWN) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        return answer == LaterDeletions.Answer.YES;
    }
}
