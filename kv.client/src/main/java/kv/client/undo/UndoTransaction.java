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
import kv.client.keys.BoundedReads;
import kv.client.keys.KeySpace;
import kv.client.undo.Journal.Entry;

/// Plans the transaction that undoes some entries of a journal. Used once, by one thread.
final class UndoTransaction {

    /// Servers accept requests of up to 1.5 MiB.
    private static final int MAX_BYTES = 1_400_000;

    private final KeySpace keys;
    private final Optional<TreeCopy> copy;
    private final LongPredicate leaseExists;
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

    UndoTransaction(KeySpace keys, Optional<TreeCopy> copy, LongPredicate leaseExists) {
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
        long lease = earlier.map(KeyValue::getLease).orElse(0L);
        if (lease != 0 && !knownLeases.computeIfAbsent(lease, leaseExists::test)) {
            effects.put(key, UndoEffect.LEASE_ENDED);
            return;
        }
        requireRevision(key, untouched.entry().revision());
        copy.ifPresent(names -> requireRevision(names.oldName(key), sourceRevisions.get(key)));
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

    private void requireRevision(ByteString key, long revision) {
        request.addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision));
    }

    private void put(ByteString key, KeyValue pair) {
        boolean first = putBytes == 0;
        putBytes += pair.getSerializedSize();
        if (!first && putBytes > MAX_BYTES) {
            throw new KvException(ErrorCode.REQUEST_TOO_LARGE);
        }
        request.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(key).setValue(pair.getValue()).setLease(pair.getLease())));
    }
}
