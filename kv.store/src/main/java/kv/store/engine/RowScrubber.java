package kv.store.engine;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.storage.Table;
import kv.store.file.CheckedFile;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.KeyReads;
import kv.store.schema.RevisionKey;

/// Verifies a store that is in use, in short steps. It reads all tables, so that the engine checks
/// its checksums, and looks each row of a key up in the key index. Then it walks the index, to find
/// rows that are missing. The engine's own `verify` cannot pause: it may hold up commits.
///
/// Between two steps it needs only a position, which is valid in any state of any store. So it
/// continues after a compaction, a snapshot or a restart. One thread at a time.
public final class RowScrubber {

    private static final List<Table> TABLES = List.of(Table.values());
    /// The fixed costs, in bytes of a step's budget, of visiting an index key, scanning a row and
    /// looking up a single row.
    private static final int KEY_COST_BYTES = 64;
    private static final int ROW_COST_BYTES = 256;
    private static final int LOOKUP_COST_BYTES = 2048;

    private final long endRevision;
    private final ScannedRows scanned;
    /// The position in `TABLES` of the table being scanned, or the number of tables during the walk
    /// of the key index.
    private int phase;
    private byte[] nextKey = {};
    /// During the walk of the index, the versions of `nextKey` above this revision have been
    /// checked.
    private long nextRevision = Long.MAX_VALUE;
    private long remainingBytes;

    /// @param endRevision the newest revision to check; without this bound the check would never
    ///     catch up with writes
    /// @param memoryBytes the memory in which it may remember the rows that it has read
    public RowScrubber(long endRevision, long memoryBytes) {
        this.endRevision = endRevision;
        scanned = new ScannedRows(memoryBytes);
    }

    /// Estimates the sum of the budgets of all steps, for a check that reads each row twice.
    public static long costBytes(long rowCount, long sizeBytes) {
        return 2 * sizeBytes + rowCount * (KEY_COST_BYTES + ROW_COST_BYTES + LOOKUP_COST_BYTES);
    }

    /// Restores a check at the position that [#write] has saved.
    public static RowScrubber read(DataInputStream in, long memoryBytes) throws IOException {
        var check = new RowScrubber(in.readLong(), memoryBytes);
        check.phase = in.readUnsignedByte();
        check.nextRevision = in.readLong();
        check.nextKey = new byte[CheckedFile.readSize(in)];
        in.readFully(check.nextKey);
        return check;
    }

    /// Saves the position of the check, so that it can continue after a restart.
    public void write(DataOutput out) throws IOException {
        out.writeLong(endRevision);
        out.writeByte(phase);
        out.writeLong(nextRevision);
        out.writeInt(nextKey.length);
        out.write(nextKey);
    }

    /// Checks about `bytes` more bytes, or nothing if a compaction or snapshot has made `state`
    /// outdated.
    ///
    /// @return false when the check is complete
    /// @throws kv.api.spi.storage.StorageException if a row is damaged
    /// @throws kv.store.range.InconsistentStore if the rows differ from the index
    public boolean step(KeyReads state, int bytes) {
        if (!state.pins().pin(state.compactRevision())) {
            return true;
        }
        try {
            remainingBytes = bytes;
            var comparison = new RowIndexComparison(state);
            while (remainingBytes > 0 && phase <= TABLES.size()) {
                continuePhase(state, comparison);
            }
            return phase <= TABLES.size();
        } finally {
            state.pins().unpin(state.compactRevision());
        }
    }

    private void continuePhase(KeyReads state, RowIndexComparison comparison) {
        long end = Math.min(endRevision, state.revision());
        if (phase < TABLES.size()) {
            scan(TABLES.get(phase), state, end, comparison);
        } else {
            walkIndex(state, Math.max(end, state.compactRevision()), comparison);
        }
        if (remainingBytes > 0) {
            phase++;
            nextKey = new byte[0];
        }
    }

    private void scan(Table table, KeyReads state, long end, RowIndexComparison comparison) {
        var engine = state.rows().engine();
        engine.scanBriefly(table, nextKey, null, (key, keySize, value, valueSize) -> {
            // The guard of an unfinished revision has a key that is not valid.
            if (table == Table.KEY && RevisionKey.valid(key, keySize)) {
                if (RevisionKey.main(key) > end) {
                    return false;
                }
                byte[] row = Arrays.copyOf(key, keySize);
                comparison.requireIndexed(row, value, valueSize);
                if (!RevisionKey.tombstone(row)) {
                    scanned.add(RevisionKey.main(row), RevisionKey.sub(row), valueSize);
                }
            }
            remainingBytes -= ROW_COST_BYTES + keySize + valueSize;
            if (remainingBytes <= 0) {
                nextKey = Arrays.copyOf(key, keySize + 1);
                nextKey[keySize] = 0;
            }
            return remainingBytes > 0;
        });
    }

    private void walkIndex(KeyReads state, long end, RowIndexComparison comparison) {
        IndexCursor keys = state.index().cursor(nextKey, null);
        while (remainingBytes > 0 && keys.next()) {
            Hit newest = keys.newest(state.revision());
            if (newest != null) {
                boolean begun = Arrays.equals(newest.key(), nextKey);
                nextRevision = begun ? Math.min(nextRevision, end) : end;
                nextKey = newest.key();
                remainingBytes -= begun ? 0 : KEY_COST_BYTES;
                walkVersions(keys, Math.max(0, state.compactRevision()), comparison);
            }
        }
    }

    /// Checks that a key's versions have their rows, from the newest back to the version at the
    /// compact revision.
    private void walkVersions(IndexCursor key, long compacted, RowIndexComparison comparison) {
        while (remainingBytes > 0 && nextRevision >= compacted) {
            Hit version = key.newest(nextRevision);
            if (version == null) {
                return;
            }
            if (scanned.contains(version)) {
                remainingBytes -= KEY_COST_BYTES;
            } else if (version.main() <= endRevision) {
                comparison.requireStored(version);
                remainingBytes -= LOOKUP_COST_BYTES + version.rowBytes();
            }
            nextRevision = version.main() - 1;
        }
    }
}
