package kv.store.engine;

import java.io.UncheckedIOException;
import java.util.Arrays;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.range.InconsistentStore;
import kv.store.range.KeyReads;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Compares rows of an engine that is in use with the key index. A digest is computed from the
/// index, so it cannot show what has happened to a row since it was indexed. Any thread.
final class RowIndexComparison {

    private final KeyReads state;
    /// Up to this revision, the engine may still have rows of keys that the index has forgotten.
    private final long compactingRevision;

    /// Must be created before the rows are read.
    ///
    /// @param state the state to check, whose compact revision the caller has pinned
    RowIndexComparison(KeyReads state) {
        this.state = state;
        long finished = MetaRows.revision(state.rows().engine()
                .get(Table.META, MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION)), -1);
        compactingRevision = finished < state.compactRevision() ? state.compactRevision() : -1;
    }

    /// Checks that a stored row, not newer than the state's revision, matches the key index. The
    /// row may be missing from the index only if it has no effect: if a later change hides it from
    /// all readers, or if it deletes a key that does not exist.
    void requireIndexed(byte[] row, byte[] value, int valueSize) {
        long main = RevisionKey.main(row);
        Hit hit = state.index()
                .newest(key(row, value, valueSize), Math.max(main, state.compactRevision()));
        int order = hit == null ? -1 : Arrays.compareUnsigned(rowKeyOf(hit), row);
        boolean absent = hit == null || hit.tombstone();
        if (order > 0 || absent && (RevisionKey.tombstone(row) || main <= compactingRevision)) {
            return;
        }
        if (order < 0) {
            throw damagedRowError(row, "is not in the key index");
        }
        if (hit.checksum() != Hit.checksum(value, 0, valueSize)) {
            throw damagedRowError(row, "has changed since it was written");
        }
    }

    /// Checks that the engine has the row of an indexed version. The version must be its key's
    /// newest at the compact revision, or a later one.
    void requireStored(Hit version) {
        boolean compacted = version.tombstone() && version.main() <= state.compactRevision();
        if (!compacted && !state.rows().pendingSince(version.main())
                && state.rows().engine().get(Table.KEY, rowKeyOf(version)) == null) {
            throw damagedRowError(rowKeyOf(version), "is missing");
        }
    }

    private static byte[] key(byte[] row, byte[] value, int valueSize) {
        try {
            return KeyValueCodec.readStored(value, 0, valueSize).key();
        } catch (UncheckedIOException malformed) {
            throw damagedRowError(row, "cannot be decoded");
        }
    }

    private static byte[] rowKeyOf(Hit version) {
        return RevisionKey.of(version.main(), version.sub(), version.tombstone());
    }

    private static InconsistentStore damagedRowError(byte[] row, String problem) {
        return InconsistentStore.damagedRow("The storage engine's row of revision "
                + RevisionKey.main(row) + "." + RevisionKey.sub(row) + " " + problem
                + ". Next: replace this member, or restore a backup if it is the only one;"
                + " a restart would serve the rows as they are.");
    }
}
