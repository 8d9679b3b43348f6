package kv.store.rows;

/// Divides the rows of a log entry among several batches, if they are more than one batch may hold.
/// Confined to kvd-apply.
///
/// All parts but the last contain only this entry's rows of table `key`, and carry the log position
/// of the previous entry. The entry's other changes go into the last part. So the engine's state
/// advances only with the last commit, see [UnfinishedRevision].
public final class RevisionParts {

    private final PendingBatches batches;
    private long indexBefore;
    private long termBefore;
    private int changesBefore;
    private long bytesBefore;
    /// The key of the guard row of the unfinished revision; null while the entry fits into one
    /// batch.
    private byte[] guard;

    /// Creates a splitter that is reused for every entry that is applied to these batches.
    public RevisionParts(PendingBatches batches) {
        this.batches = batches;
    }

    /// Begins a log entry in the open batch.
    public void begin(long index, long term) {
        PendingBatch open = batches.open();
        indexBefore = open.consistentIndex();
        termBefore = open.term();
        changesBefore = open.changeCount();
        bytesBefore = open.heldBytes();
        open.begin(index, term);
    }

    /// Whether the entry alone has filled the open batch.
    public boolean full() {
        return batches.open().heldBytes() - bytesBefore >= batches.limitBytes();
    }

    /// Seals the entry's rows so far as one part, and passes it to kvd-engine. More rows of the
    /// revision must follow.
    ///
    /// @param sub sub revision of the last row
    public void sealPart(long main, long sub) {
        PendingBatch part = batches.open();
        PendingBatch next = part.successor();
        part.moveChanges(changesBefore, next);
        part.begin(indexBefore, termBefore);
        if (guard == null) {
            guard = UnfinishedRevision.begin(part, main, sub);
        }
        batches.seal(next);
        changesBefore = 0;
        bytesBefore = 0;
    }

    /// Ends the log entry. If the entry was split, passes its last part to kvd-engine.
    ///
    /// @return whether the entry was split; all its parts must then be committed before it is
    ///     published
    public boolean end() {
        if (guard == null) {
            return false;
        }
        UnfinishedRevision.finish(batches.open(), guard);
        guard = null;
        return batches.seal();
    }
}
