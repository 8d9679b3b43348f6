package kv.store.rows;

/// Divides the rows of a log entry among several batches, if they are more than one batch may hold.
/// Confined to kvd-apply.
///
/// All parts but the last have only rows of table `key` of this entry, and the log position of the
/// entry before. Its other changes go into the last part. So the state in the engine advances with
/// that one commit, see [UnfinishedRevision].
public final class RevisionParts {

    private final PendingBatches batches;
    private long indexBefore;
    private long termBefore;
    private int changesBefore;
    private long bytesBefore;
    /// Null while the entry is in one batch.
    private byte[] guard;

    /// Creates the object for all entries of these batches.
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

    /// Passes the rows so far to kvd-engine. More rows of the revision must follow.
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

    /// Ends the entry. If it has parts, passes the last one to kvd-engine.
    ///
    /// @return whether it has parts; they must all be committed before the entry is published
    public boolean end() {
        if (guard == null) {
            return false;
        }
        UnfinishedRevision.finish(batches.open(), guard);
        guard = null;
        return batches.seal();
    }
}
