package kv.client.copy;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.history.LaterDeletions;
import kv.client.keys.BoundedReads;
import kv.client.keys.KeySpace;
import kv.client.keys.WriteCheck;

/// Changes keys in transactions. It reads the current values first. The transaction fails if
/// another client has changed one of the keys since, and is then tried again with the new values.
/// Used by one thread.
final class TargetWriter {

    /// Maximum size of the values in a transaction. Servers accept requests of up to 1.5 MiB.
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_ATTEMPTS = 50;
    /// Without `RESOURCE_EXHAUSTED`, because etcd applies the write that exceeds its quota.
    private static final Set<StatusCode> CERTAIN_REFUSALS = Set.of(StatusCode.PERMISSION_DENIED,
            StatusCode.UNAUTHENTICATED, StatusCode.INVALID_ARGUMENT, StatusCode.NOT_FOUND);

    private final KeySpace keys;
    private final CopyOptions options;
    private final boolean move;
    private final Outcomes outcomes;
    private final UnaryOperator<List<Target>> reread;
    private final Optional<LaterDeletions> deletions;
    /// The targets of the next transaction, by their keys.
    private final Map<ByteString, Target> batch = new LinkedHashMap<>();
    private int batchBytes;

    /// @param move whether to delete the sources
    /// @param reread reads the sources again after they have changed
    /// @param deletions if present, a key that was deleted after [Target#seen()] is not created
    TargetWriter(KeySpace keys, CopyOptions options, boolean move, Outcomes outcomes,
            UnaryOperator<List<Target>> reread, Optional<LaterDeletions> deletions) {
        this.deletions = deletions;
        this.keys = keys;
        this.options = options;
        this.move = move;
        this.outcomes = outcomes;
        this.reread = reread;
    }

    /// Adds a key to the next transaction. Runs that transaction first if it is full, or already
    /// has the key: a transaction cannot change a key twice.
    void add(Target target) {
        if (batch.size() == options.maxOperations() || batchBytes + target.bytes() > MAX_BYTES
                || batch.containsKey(target.key())) {
            flush();
        }
        batch.put(target.key(), target);
        batchBytes += target.bytes();
    }

    /// Writes the keys that were added.
    void flush() {
        writeTogether(List.copyOf(batch.values()));
        batch.clear();
        batchBytes = 0;
    }

    private void writeTogether(List<Target> targets) {
        try {
            writeUnchanged(targets);
        } catch (KvException refusal) {
            if (refusal.code().filter(ErrorCode.LEASE_NOT_FOUND::equals).isEmpty()) {
                throw refusal;
            }
            // A lease has ended since its key was read, and the error does not say which.
            if (targets.size() == 1) {
                outcomes.add(Outcome.EXPIRED, targets.getFirst().key());
            } else {
                targets.forEach(target -> writeTogether(List.of(target)));
            }
        }
    }

    private void writeUnchanged(List<Target> targets) {
        List<Target> current = targets;
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            if (current.isEmpty() || tryOnce(current)) {
                return;
            }
            current = reread.apply(current);
        }
        throw new KvException(StatusCode.ABORTED, "other clients change these keys too often: "
                + targets.getFirst().key().toStringUtf8() + " and the next ones");
    }

    private boolean tryOnce(List<Target> targets) {
        List<Outcome> found = new ArrayList<>();
        List<KeyWrite> writes = new ArrayList<>();
        BitSet leaseChanges = new BitSet();
        TxnRequest.Builder request = TxnRequest.newBuilder();
        BoundedReads.each(keys, targets.stream().map(Target::key).toList(), now -> {
            Target target = targets.get(found.size());
            Outcome outcome = outcome(target, now);
            leaseChanges.set(found.size(),
                    outcome == Outcome.REPLACED && now.getLease() != target.lease());
            found.add(outcome);
            if (outcome.isDone() && (outcome != Outcome.SAME || move)) {
                change(target, now, outcome, request);
                writes.add(new KeyWrite(target.key(), outcome, now.getModRevision()));
            }
        });
        Set<ByteString> takenBack = Set.of();
        if (options.dryRun()) {
            WriteCheck.run(request.getSuccessList(), keys::txn);
        } else {
            OptionalLong revision =
                    writes.isEmpty() ? OptionalLong.of(0) : commit(request.build(), writes);
            if (revision.isEmpty()) {
                return false;
            }
            takenBack = takeBack(revision.getAsLong(), writes);
        }
        for (int i = 0; i < targets.size(); i++) {
            ByteString key = targets.get(i).reportedKey();
            outcomes.add(takenBack.contains(key) ? Outcome.DELETED : found.get(i), key);
            if (leaseChanges.get(i)) {
                outcomes.onLeaseChange();
            }
        }
        return true;
    }

    private Outcome outcome(Target target, KeyValue now) {
        Outcome outcome = target.outcome(now);
        if (outcome != Outcome.CREATED || deletions.isEmpty()) {
            return outcome;
        }
        return switch (deletions.get().after(target.key(), target.seen())) {
            case NO -> outcome;
            case YES -> Outcome.DELETED;
            case UNKNOWN -> Outcome.UNKNOWN;
        };
    }

    private Set<ByteString> takeBack(long revision, List<KeyWrite> writes) {
        return deletions.map(later -> later.takeBack(revision, writes.stream()
                .filter(write -> write.outcome() == Outcome.CREATED).map(KeyWrite::key).toList()))
                .orElse(Set.of());
    }

    /// Returns the revision of the transaction; empty if one of its keys has changed.
    private OptionalLong commit(TxnRequest request, List<KeyWrite> writes) {
        TxnResponse response;
        try {
            response = keys.txn(request);
        } catch (KvException failure) {
            if (!failure.wasNeverSent() && !CERTAIN_REFUSALS.contains(failure.status())) {
                outcomes.onTransaction(writes, OptionalLong.empty());
            }
            throw failure;
        }
        if (!response.getSucceeded()) {
            return OptionalLong.empty();
        }
        OptionalLong revision = OptionalLong.of(response.getHeader().getRevision());
        outcomes.onTransaction(writes, revision);
        return revision;
    }

    private void change(
            Target target, KeyValue now, Outcome outcome, TxnRequest.Builder request) {
        request.addCompare(unchanged(target.key(), now.getModRevision()));
        if (move) {
            request.addCompare(
                    unchanged(target.source().getKey(), target.source().getModRevision()));
        }
        if (outcome != Outcome.SAME) {
            request.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                    .setKey(target.key()).setValue(target.value()).setLease(target.lease())));
        }
        if (move) {
            request.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(
                    DeleteRangeRequest.newBuilder().setKey(target.source().getKey())));
        }
    }

    private static Compare unchanged(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(CompareTarget.MOD)
                .setModRevision(revision).build();
    }
}
