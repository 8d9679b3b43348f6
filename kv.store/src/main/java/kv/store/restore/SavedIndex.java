package kv.store.restore;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.store.file.CheckedFile;
import kv.store.index.IndexFormat;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.rows.RowCount;
import kv.store.rows.UnfinishedRevision;

/// The key index from a file and the engine's later rows, so that a start need not read all keys
/// and values. The file is only a cache: without it, the index is built from the engine.
///
/// It has the version of the [IndexFormat], a [SavedIndexOrigin], the index in that format, and the
/// newest finished compaction. The file may lack its versions, so an engine must lack their rows.
///
/// @param index all keys
/// @param revision the newest revision of the store
/// @param origin that of the file
/// @param later the rows that were read from the engine
public record SavedIndex(KeyIndex index, long revision, SavedIndexOrigin origin, RowCount later)
        implements PrebuiltKeyIndex {

    /// Writes the file and syncs it. Any thread.
    ///
    /// @param rows contain the origin's revision
    /// @param trees returns the newest tree, which has the origin's history
    public static void write(CheckedFile file, SavedIndexOrigin origin, StorageReads rows,
            Supplier<IndexRoot> trees) throws IOException {
        file.writeDurably(out -> {
            out.writeLong(IndexFormat.VERSION);
            origin.write(rows, trees.get(), out);
            IndexFormat.write(trees, origin.revision(), out);
            out.writeLong(SavedIndexOrigin.finishedCompactRevision(rows));
        });
    }

    /// Reads the file, and the rows of later revisions.
    ///
    /// @param owner see [SavedIndexOrigin#owner]
    /// @throws IOException if the file is damaged or invalid, or does not belong to the engine
    public static SavedIndex read(CheckedFile file, StorageEngine engine, String owner,
            MemoryPlan plan) throws IOException {
        return file.read(in -> {
            SavedIndexOrigin.require(in.readLong() == IndexFormat.VERSION,
                    "it is from another version");
            return read(in, SavedIndexOrigin.read(in, engine, owner), engine, plan);
        });
    }

    private static SavedIndex read(DataInputStream in, SavedIndexOrigin origin,
            StorageEngine engine, MemoryPlan plan) throws IOException {
        RestoredKeys later = new RestoredKeys(UnfinishedRevision.hideIn(engine), -1, plan);
        long finished = SavedIndexOrigin.finishedCompactRevision(engine);
        KeyIndex index = IndexFormat.read(in, finished);
        SavedIndexOrigin.require(in.readLong() <= finished, "it is newer than the stored data");
        later.readAfter(origin.revision(), RestoredKeys.threads(plan)).addTo(index);
        return new SavedIndex(index, Math.max(origin.revision(), later.newest()),
                origin, later.count());
    }
}
