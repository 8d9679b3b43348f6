package kv.store.rows;

/// Divides the rows of a log entry among several batches, if they are more than one batch may hold.
/// Confined to kvd-apply.
///
/// All parts but the last contain only this entry's rows of table `key`, and carry the log position
/// of the previous entry. The entry's other changes go into the last part. So the engine's state
/// advances only with the last commit, see [UnfinishedRevision].
public final class RevisionSplitter {

    private final PendingBatches batches;
    private long previousEntryIndex;
    private long previousEntryTerm;
    private int changeCountBeforeEntry;
    private long bytesBeforeEntry;
    /// The key of the guard row of the unfinished revision; null while the entry fits into one
    /// batch.
    private byte[] guardKey;

    /// Creates a splitter that is reused for every entry that is applied to these batches.
    public RevisionSplitter(PendingBatches batches) {
        this.batches = batches;
    }

    /// Begins a log entry in the open batch.
    public void begin(long index, long term) {
        PendingBatch open = batches.open();
        previousEntryIndex = open.consistentIndex();
        previousEntryTerm = open.term();
        changeCountBeforeEntry = open.changeCount();
        bytesBeforeEntry = open.heldBytes();
        open.begin(index, term);
    }

    /// Whether the entry alone has filled the open batch.
    public boolean isPartFull() {
        return batches.open().heldBytes() - bytesBeforeEntry >= batches.limitBytes();
    }

    /// Seals the entry's rows so far as one part, and passes it to kvd-engine. More rows of the
    /// revision must follow.
    ///
    /// @param sub sub revision of the last row
    public void sealPart(long main, long sub) {
        PendingBatch part = batches.open();
        PendingBatch next = part.successor();
        part.moveChanges(changeCountBeforeEntry, next);
        part.begin(previousEntryIndex, previousEntryTerm);
        if (guardKey == null) {
            guardKey = UnfinishedRevision.begin(part, main, sub);
        }
        batches.seal(next);
        changeCountBeforeEntry = 0;
        bytesBeforeEntry = 0;
    }

    /// Ends the log entry. If the entry was split, passes its last part to kvd-engine.
    ///
    /// @return whether the entry was split; all its parts must then be committed before it is
    ///     published
    public boolean end() {
        if (guardKey == null) {
            return false;
        }
        UnfinishedRevision.finish(batches.open(), guardKey);
        guardKey = null;
        return batches.seal();
    }
}
