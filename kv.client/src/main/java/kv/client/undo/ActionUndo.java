package kv.client.undo;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.client.copy.Outcome;
import kv.client.copy.TreeCopy;
import kv.client.history.ChangeSource;
import kv.client.history.LaterDeletions;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PlannedWrite;
import kv.client.keys.WriteCheck;
import kv.client.undo.Journal.Deletion;
import kv.client.undo.Journal.Entry;

/// Undoes the writes in a journal, in many transactions. It reads no other keys than those of the
/// action. Used by one thread, which blocks.
///
/// @param leaseExists asks the cluster whether a lease exists
/// @param dryRun whether to find the effects without a change
/// @param effects receives the effect on each key, after its transaction. A renamed key has its new
///     name. Each run has the same order
public record ActionUndo(KeySpace keys, ChangeSource changes, Journal journal,
        LongPredicate leaseExists, boolean dryRun, Effects effects) {

    /// A key may need two operations, and servers accept 128 in a transaction.
    private static final int BATCH_KEYS = 64;
    private static final int PAGE_KEYS = 1_024;
    private static final int MAX_ATTEMPTS = 50;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final Map<ErrorCode, UndoEffect> REFUSALS = Map.of(
            ErrorCode.PERMISSION_DENIED, UndoEffect.DENIED,
            ErrorCode.REQUEST_TOO_LARGE, UndoEffect.TOO_LARGE,
            ErrorCode.COMPACTED, UndoEffect.COMPACTED);

    /// Receives the effect on each key.
    @FunctionalInterface
    public interface Effects {

        /// Receives one key.
        void accept(UndoEffect effect, ByteString key);

        /// Receives the keys of a deleted range that cannot be listed, and are all skipped.
        ///
        /// @param start where they begin
        default void acceptUnlisted(UndoEffect effect, ByteString start, long keyCount) {
            accept(effect, start);
        }
    }

    /// Undoes all that can be undone.
    ///
    /// @throws KvException if the cluster fails; a second run undoes the rest
    public void run() {
        // Of these actions, only a rename has deleted keys: its sources.
        KeyRange sources = journal.copy().map(TreeCopy::sources)
                .orElse(KeyRange.prefix(ByteString.EMPTY));
        long start = journal.entries().stream().mapToLong(Entry::after)
                .filter(revision -> revision != Journal.UNKNOWN).min().orElse(0);
        undoInBatches(journal.entries(), new LaterDeletions(keys, changes, sources, start));
        journal.deletions().forEach(this::undoDeletion);
    }

    private void undoDeletion(Deletion deletion) {
        KeyRange range = deletion.range();
        long before = deletion.revision() - 1;
        var later = new LaterDeletions(keys, changes, range, deletion.revision());
        RangeRequest.Builder request =
                range.request().setRevision(before).setKeysOnly(true).setLimit(PAGE_KEYS);
        long unlistedCount = deletion.keyCount();
        while (true) {
            RangeResponse page;
            try {
                page = keys.range(request.build());
            } catch (KvException refusal) {
                effects.acceptUnlisted(effectOf(refusal), request.getKey(), unlistedCount);
                return;
            }
            // After a restore of the cluster, the revision may stand for other keys.
            if (request.getKey().equals(range.start()) && page.getCount() != deletion.keyCount()) {
                effects.acceptUnlisted(UndoEffect.CHANGED, range.start(), unlistedCount);
                return;
            }
            undoInBatches(page.getKvsList().stream().map(pair -> new Entry(
                    pair.getKey(), Outcome.REPLACED, before, 0, before + 1)).toList(), later);
            if (!page.getMore()) {
                return;
            }
            unlistedCount -= page.getKvsCount();
            request.setKey(page.getKvsList().getLast().getKey().concat(ZERO));
        }
    }

    private void undoInBatches(Iterable<Entry> entries, LaterDeletions later) {
        List<Entry> batch = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.revision() == Journal.UNKNOWN) {
                effects.accept(UndoEffect.UNKNOWN, entry.key());
                continue;
            }
            if (batch.size() == BATCH_KEYS
                    || !batch.isEmpty() && batch.getFirst().before() != entry.before()) {
                undoOrSplit(batch, later);
                batch.clear();
            }
            batch.add(entry);
        }
        if (!batch.isEmpty()) {
            undoOrSplit(batch, later);
        }
    }

    /// A refusal does not say which key has caused it.
    private void undoOrSplit(List<Entry> batch, LaterDeletions later) {
        try {
            UndoTransaction done = undoTogether(batch, later);
            batch.forEach(entry -> effects.accept(done.effectOn(entry.key()), entry.key()));
        } catch (KvException refusal) {
            UndoEffect effect = effectOf(refusal);
            if (batch.size() == 1) {
                effects.accept(effect, batch.getFirst().key());
            } else {
                undoOrSplit(batch.subList(0, batch.size() / 2), later);
                undoOrSplit(batch.subList(batch.size() / 2, batch.size()), later);
            }
        }
    }

    private static UndoEffect effectOf(KvException refusal) {
        return refusal.code().map(REFUSALS::get).orElseThrow(() -> refusal);
    }

    private UndoTransaction undoTogether(List<Entry> batch, LaterDeletions later) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            var transaction = new UndoTransaction(keys, journal.copy(), leaseExists, later);
            if (commit(transaction, transaction.plan(batch))) {
                return transaction;
            }
        }
        throw new KvException(StatusCode.ABORTED, "other clients change these keys too often: "
                + batch.getFirst().key().toStringUtf8() + " and the next ones");
    }

    private boolean commit(UndoTransaction transaction, TxnRequest request) {
        if (dryRun) {
            WriteCheck.run(request.getSuccessList(), keys::txn);
            return true;
        }
        if (request.getSuccessCount() == 0) {
            return true;
        }
        OptionalLong revision = PlannedWrite.commit(keys, request);
        revision.ifPresent(transaction::onCommit);
        return revision.isPresent();
    }
}
