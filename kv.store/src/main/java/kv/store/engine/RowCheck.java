package kv.store.engine;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.KeyReads;
import kv.store.schema.RevisionKey;

/// Verifies a store that is in use, in short steps. It reads all tables, so that the engine checks
/// its checksums, and looks each row of a key up in the key index. Then it walks the index, to find
/// rows that are missing. The engine's own `verify` cannot pause: it may hold up commits.
///
/// Between two steps it holds only a position, which is valid in any state of any store. So it
/// continues after a compaction, a snapshot or a restart. One thread at a time.
public final class RowCheck {

    private static final List<Table> TABLES = List.of(Table.values());
    /// The fixed costs, in bytes of a step's budget, of visiting an index key, scanning a row and
    /// looking up a single row.
    private static final int KEY_BYTES = 64;
    private static final int ROW_BYTES = 256;
    private static final int LOOKUP_BYTES = 2048;

    private final long endRevision;
    /// The position in `TABLES` of the table being scanned, or the number of tables during the walk
    /// of the key index.
    private int part;
    private byte[] next = {};
    /// During the walk of the index, the versions of `nextKey` above this revision have been
    /// checked.
    private long nextRevision = Long.MAX_VALUE;
    private long left;

    /// @param endRevision the newest revision to check; without this bound the check would never
    ///     catch up with writes
    public RowCheck(long endRevision) {
        this.endRevision = endRevision;
    }

    /// Restores a check at the position that [#write] has saved.
    public static RowCheck read(DataInput in) throws IOException {
        var check = new RowCheck(in.readLong());
        check.part = in.readUnsignedByte();
        check.nextRevision = in.readLong();
        check.next = new byte[in.readInt()];
        in.readFully(check.next);
        return check;
    }

    /// Saves the position of the check, so that it can continue after a restart.
    public void write(DataOutput out) throws IOException {
        out.writeLong(endRevision);
        out.writeByte(part);
        out.writeLong(nextRevision);
        out.writeInt(next.length);
        out.write(next);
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
            left = bytes;
            var comparison = new RowComparison(state);
            while (left > 0 && part <= TABLES.size()) {
                continuePart(state, comparison);
            }
            return part <= TABLES.size();
        } finally {
            state.pins().unpin(state.compactRevision());
        }
    }

    private void continuePart(KeyReads state, RowComparison comparison) {
        long end = Math.min(endRevision, state.revision());
        if (part < TABLES.size()) {
            scan(TABLES.get(part), state, end, comparison);
        } else {
            walkIndex(state, Math.max(end, state.compactRevision()), comparison);
        }
        if (left > 0) {
            part++;
            next = new byte[0];
        }
    }

    private void scan(Table table, KeyReads state, long end, RowComparison comparison) {
        state.rows().engine().scanBriefly(table, next, null, (key, keySize, value, valueSize) -> {
            // The guard of an unfinished revision has a key that is not valid.
            if (table == Table.KEY && RevisionKey.valid(key, keySize)) {
                if (RevisionKey.main(key) > end) {
                    return false;
                }
                comparison.requireIndexed(Arrays.copyOf(key, keySize), value, valueSize);
            }
            left -= ROW_BYTES + keySize + valueSize;
            if (left <= 0) {
                next = Arrays.copyOf(key, keySize + 1);
                next[keySize] = 0;
            }
            return left > 0;
        });
    }

    private void walkIndex(KeyReads state, long end, RowComparison comparison) {
        IndexCursor keys = state.index().cursor(next, null);
        while (left > 0 && keys.next()) {
            Hit newest = keys.newest(state.revision());
            if (newest != null) {
                boolean begun = Arrays.equals(newest.key(), next);
                nextRevision = begun ? Math.min(nextRevision, end) : end;
                next = newest.key();
                left -= begun ? 0 : KEY_BYTES;
                walkVersions(keys, Math.max(0, state.compactRevision()), comparison);
            }
        }
    }

    /// Checks that a key's versions have their rows, from the newest back to the version at the
    /// compact revision.
    private void walkVersions(IndexCursor key, long compacted, RowComparison comparison) {
        while (left > 0 && nextRevision >= compacted) {
            Hit version = key.newest(nextRevision);
            if (version == null) {
                return;
            }
            if (version.main() <= endRevision) {
                comparison.requireStored(version);
                left -= LOOKUP_BYTES + version.rowBytes();
            }
            nextRevision = version.main() - 1;
        }
    }
}
