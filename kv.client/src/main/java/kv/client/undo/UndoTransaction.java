package kv.client.undo;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.copy.Outcome;
import kv.client.copy.TreeCopy;
import kv.client.history.LaterDeletions;
import kv.client.keys.BoundedReads;
import kv.client.keys.KeySpace;
import kv.client.leases.LockKeys;
import kv.client.undo.Journal.Entry;

/// Plans the transaction that undoes some entries of a journal. Used once, by one thread.
final class UndoTransaction {

    /// Servers accept requests of up to 1.5 MiB.
    private static final int MAX_BYTES = 1_400_000;

    private final KeySpace keys;
    private final Optional<TreeCopy> copy;
    private final LongPredicate leaseExists;
    private final LaterDeletions later;
    /// The missing keys that the transaction creates, by their names.
    private final Map<ByteString, Untouched> revived = new HashMap<>();
    private final Map<Long, Boolean> knownLeases = new HashMap<>();
    private final Map<ByteString, UndoEffect> effects = new HashMap<>();
    private final Map<ByteString, Long> sourceRevisions = new HashMap<>();
    private final TxnRequest.Builder request = TxnRequest.newBuilder();
    private long putBytes;

    /// An entry whose key is as the action has left it.
    ///
    /// @param now the key
    private record Untouched(Entry entry, KeyValue now) {
    }

    UndoTransaction(KeySpace keys, Optional<TreeCopy> copy, LongPredicate leaseExists,
            LaterDeletions later) {
        this.later = later;
        this.keys = keys;
        this.copy = copy;
        this.leaseExists = leaseExists;
    }

    /// Reads the keys, and returns the transaction.
    ///
    /// @param entries all with the same revision before them
    /// @throws KvException with `REQUEST_TOO_LARGE` if the values need several transactions
    TxnRequest plan(List<Entry> entries) {
        List<Untouched> replaced = new ArrayList<>();
        for (Untouched key : readUntouched(entries)) {
            if (key.entry().outcome() == Outcome.REPLACED) {
                replaced.add(key);
            } else {
                undo(key, Optional.empty());
            }
        }
        undoReplaced(replaced, entries.getFirst().before());
        return request.build();
    }

    /// Takes back the undo of keys that somebody has deleted after the plan was made.
    void onCommit(long revision) {
        later.takeBack(revision, revived.keySet(), name -> redo(revived.get(name), revision))
                .forEach(name -> effects.put(revived.get(name).entry().key(), UndoEffect.CHANGED));
    }

    /// A key that has been moved back must get its new name again, or its value would be lost.
    private TxnRequest redo(Untouched moved, long undoRevision) {
        Entry entry = moved.entry();
        if (!isMove()) {
            return TxnRequest.getDefaultInstance();
        }
        return TxnRequest.newBuilder().addCompare(hasRevision(entry.key(),
                        entry.outcome() == Outcome.CREATED ? 0
                                : entry.outcome() == Outcome.SAME ? entry.revision()
                                : undoRevision))
                .addSuccess(putOf(entry.key(), moved.now())).build();
    }

    /// What the planned transaction does to a key.
    UndoEffect effectOn(ByteString key) {
        return effects.get(key);
    }

    private boolean isMove() {
        return copy.filter(TreeCopy::move).isPresent();
    }

    private List<Untouched> readUntouched(List<Entry> entries) {
        List<Untouched> untouched = new ArrayList<>();
        Iterator<Entry> next = entries.iterator();
        BoundedReads.each(keys, entries.stream().map(Entry::key).toList(), now -> {
            Entry entry = next.next();
            if (now.getModRevision() == entry.revision()) {
                untouched.add(new Untouched(entry, now));
            } else {
                effects.put(entry.key(), UndoEffect.CHANGED);
            }
        });
        return copy.map(names -> checkSources(names, untouched)).orElse(untouched);
    }

    /// The old name of a renamed key must be free, and the source of a copy must have its value.
    private List<Untouched> checkSources(TreeCopy names, List<Untouched> targets) {
        List<Untouched> passed = new ArrayList<>();
        Iterator<Untouched> next = targets.iterator();
        BoundedReads.each(keys, targets.stream().map(key -> names.oldName(key.entry().key()))
                .toList(), source -> {
                    Untouched target = next.next();
                    boolean exists = source.getModRevision() != 0;
                    if (isMove() ? !exists
                            : exists && source.getValue().equals(target.now().getValue())) {
                        sourceRevisions.put(target.entry().key(), source.getModRevision());
                        passed.add(target);
                    } else {
                        effects.put(target.entry().key(),
                                isMove() ? UndoEffect.CHANGED : UndoEffect.ONLY_COPY);
                    }
                });
        return passed;
    }

    private void undoReplaced(List<Untouched> replaced, long before) {
        int[] next = {0};
        try {
            BoundedReads.each(keys, replaced.stream().map(key -> key.entry().key()).toList(),
                    before, earlier -> undo(replaced.get(next[0]++), Optional.of(earlier)));
        } catch (KvException refusal) {
            if (!refusal.code().equals(Optional.of(ErrorCode.COMPACTED))) {
                throw refusal;
            }
            replaced.stream().skip(next[0])
                    .forEach(key -> effects.put(key.entry().key(), UndoEffect.COMPACTED));
        }
    }

    /// @param earlier the value that the action has replaced or deleted
    private void undo(Untouched untouched, Optional<KeyValue> earlier) {
        ByteString key = untouched.entry().key();
        Optional<ByteString> missing = isMove() ? copy.map(names -> names.oldName(key))
                : Optional.of(key).filter(name -> untouched.entry().revision() == 0);
        Optional<UndoEffect> obstacle = earlier.filter(LockKeys::matches)
                .map(lock -> UndoEffect.LOCK)
                .or(() -> missing.flatMap(name -> laterDeletion(name, untouched.entry())))
                .or(() -> earlier.filter(this::hasEndedLease).map(one -> UndoEffect.LEASE_ENDED));
        if (obstacle.isPresent()) {
            effects.put(key, obstacle.get());
            return;
        }
        missing.ifPresent(name -> revived.put(name, untouched));
        request.addCompare(hasRevision(key, untouched.entry().revision()));
        copy.ifPresent(names ->
                request.addCompare(hasRevision(names.oldName(key), sourceRevisions.get(key))));
        if (isMove()) {
            put(copy.orElseThrow().oldName(key), untouched.now());
        }
        earlier.ifPresent(pair -> put(key, pair));
        if (untouched.entry().outcome() == Outcome.CREATED) {
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)));
        }
        effects.put(key, isMove() ? UndoEffect.MOVED_BACK
                : earlier.isPresent() ? UndoEffect.RESTORED : UndoEffect.DELETED);
    }

    private Optional<UndoEffect> laterDeletion(ByteString name, Entry entry) {
        return switch (later.after(name, entry.after())) {
            case NO -> Optional.empty();
            case YES -> Optional.of(UndoEffect.CHANGED);
            case UNKNOWN -> Optional.of(UndoEffect.COMPACTED);
        };
    }

    private boolean hasEndedLease(KeyValue pair) {
        return pair.getLease() != 0
                && !knownLeases.computeIfAbsent(pair.getLease(), leaseExists::test);
    }

    private static Compare hasRevision(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision).build();
    }

    private void put(ByteString key, KeyValue pair) {
        boolean first = putBytes == 0;
        putBytes += pair.getSerializedSize();
        if (!first && putBytes > MAX_BYTES) {
            throw new KvException(ErrorCode.REQUEST_TOO_LARGE);
        }
        request.addSuccess(putOf(key, pair));
    }

    private static RequestOp putOf(ByteString key, KeyValue pair) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(key).setValue(pair.getValue()).setLease(pair.getLease())).build();
    }
}
