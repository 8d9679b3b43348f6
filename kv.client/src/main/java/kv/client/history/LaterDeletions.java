package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PlannedWrite;

/// Keeps an undo or an import from bringing back a key that somebody has deleted since. Used by one
/// thread, which blocks.
///
/// A missing key has no revision, so no condition of a transaction shows its deletion. Only the key
/// history does. A writer therefore asks [#after] before it creates a key, and calls [#takeBack]
/// after each transaction, for the deletions between that question and the write.
public final class LaterDeletions {

    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();
    private static final long MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 128;

    private final KeySpace keys;
    private final ChangeSource source;
    private final KeyRange range;
    private final long startRevision;
    /// The last deletion of each key from `firstKey` to before `endKey`. If they are too many, the
    /// highest keys are dropped, and the history is read again when the writer reaches them.
    private final NavigableMap<ByteString, Long> deletions = new TreeMap<>(ORDER);
    private ByteString firstKey = ByteString.EMPTY;
    /// Empty while no key is dropped.
    private ByteString endKey = ByteString.EMPTY;
    private long sizeBytes;
    private long readRevision;
    private long compactRevision;
    /// Whether the history has been read for the writer's next transaction.
    private boolean current;

    /// Whether a key has been deleted.
    public enum Answer {
        NO,
        YES,
        /// A compaction has removed a part of the history.
        UNKNOWN
    }

    /// Reads nothing yet.
    ///
    /// @param range keys outside it count as never deleted
    /// @param startRevision the lowest revision for [#after]
    public LaterDeletions(KeySpace keys, ChangeSource source, KeyRange range, long startRevision) {
        this.keys = keys;
        this.source = source;
        this.range = range;
        this.startRevision = startRevision;
        readRevision = startRevision;
    }

    /// Returns whether a key has been deleted after a revision.
    public Answer after(ByteString key, long revision) {
        if (!range.meets(KeyRange.key(key))) {
            return Answer.NO;
        }
        if (!covers(key)) {
            restartAt(key);
        }
        if (!current && deletions.getOrDefault(key, 0L) <= revision) {
            readUpTo(0, deleted -> { });
        }
        if (!covers(key)) {
            return after(key, revision);
        }
        return deletions.getOrDefault(key, 0L) > revision ? Answer.YES
                : compactRevision > revision + 1 ? Answer.UNKNOWN : Answer.NO;
    }

    /// Deletes the keys again that a transaction has brought back after a deletion.
    ///
    /// @param revision that of the transaction; 0 if nothing had to be written
    /// @param created the keys that it has created
    /// @return the keys that are deleted again
    public Set<ByteString> takeBack(long revision, Collection<ByteString> created) {
        return takeBack(revision, created, key -> TxnRequest.getDefaultInstance());
    }

    /// @param others returns the conditions and operations that go with the deletion of a key
    public Set<ByteString> takeBack(long revision, Collection<ByteString> created,
            Function<ByteString, TxnRequest> others) {
        Set<ByteString> revived = new HashSet<>();
        if (revision == readRevision + 1) {
            readRevision = revision; // nobody else has written
        } else if (created.isEmpty()) {
            current = false;
        } else {
            readUpTo(revision, key -> {
                if (created.contains(key)) {
                    revived.add(key);
                }
            });
        }
        revived.removeIf(key -> PlannedWrite.commit(keys, others.apply(key).toBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
                .build()).isEmpty());
        return revived;
    }

    private boolean covers(ByteString key) {
        return ORDER.compare(key, firstKey) >= 0
                && (endKey.isEmpty() || ORDER.compare(key, endKey) < 0);
    }

    private void restartAt(ByteString key) {
        deletions.clear();
        sizeBytes = 0;
        firstKey = key;
        endKey = ByteString.EMPTY;
        readRevision = startRevision;
        current = false;
    }

    private void readUpTo(long revision, Consumer<ByteString> deleted) {
        ChangeSource.Span span;
        try {
            span = source.changes(range, readRevision + 1, revision, event -> {
                if (event.getType() == Event.EventType.DELETE) {
                    remember(event.getKv());
                    deleted.accept(event.getKv().getKey());
                }
            });
        } catch (KvException refusal) {
            if (revision == 0 || refusal.code().filter(ErrorCode.COMPACTED::equals).isEmpty()) {
                throw refusal;
            }
            span = new ChangeSource.Span(revision, revision + 1);
        }
        readRevision = Math.max(readRevision, span.lastRevision());
        compactRevision = Math.max(compactRevision, span.compactRevision());
        current = true;
    }

    private void remember(KeyValue deleted) {
        // A copy, because the name may share the bytes of a whole response.
        ByteString key = ByteString.copyFrom(deleted.getKey().toByteArray());
        if (covers(key) && deletions.put(key, deleted.getModRevision()) == null) {
            sizeBytes += ENTRY_BYTES + key.size();
        }
        while (sizeBytes > MAX_BYTES && deletions.size() > 1) {
            endKey = deletions.pollLastEntry().getKey();
            sizeBytes -= ENTRY_BYTES + endKey.size();
        }
    }
}
