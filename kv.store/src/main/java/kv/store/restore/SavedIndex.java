package kv.store.restore;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.file.CheckedFile;
import kv.store.index.IndexFormat;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.rows.RowCount;
import kv.store.rows.UnfinishedRevision;
import kv.store.schema.MetaRows;

/// The key index from a file and the engine's later rows, so that a start need not read all keys
/// and values. The file is only a cache: without it, the index is built from the engine.
///
/// It has the version of the [IndexFormat], an [IndexOrigin], and the index in that format.
///
/// @param index all keys
/// @param revision the newest revision of the store
/// @param origin that of the file; empty if the next commit makes the file useless
/// @param later the rows that were read from the engine
public record SavedIndex(
        KeyIndex index, long revision, Optional<IndexOrigin> origin, RowCount later) {

    /// Writes the file and syncs it. Any thread.
    ///
    /// @param rows contain the origin's revision
    /// @param trees returns the newest tree, which has the origin's history
    public static void write(CheckedFile file, IndexOrigin origin, StorageReads rows,
            Supplier<IndexRoot> trees) throws IOException {
        file.writeDurably(out -> {
            out.writeLong(IndexFormat.VERSION);
            origin.write(rows, trees.get(), out);
            IndexFormat.write(trees, origin.revision(), out);
        });
    }

    /// Reads the file, and the rows of later revisions.
    ///
    /// @param owner see [IndexOrigin#owner]
    /// @throws IOException if the file is damaged, or does not belong to the engine
    public static SavedIndex read(CheckedFile file, StorageEngine engine, String owner,
            MemoryPlan plan) throws IOException {
        return file.read(in -> {
            long format = in.readLong();
            return format == IndexFormat.VERSION
                    ? read(in, IndexOrigin.read(in, engine, owner), engine, plan)
                    : readFormer(in, format, engine);
        });
    }

    private static SavedIndex read(DataInputStream in, IndexOrigin origin, StorageEngine engine,
            MemoryPlan plan) throws IOException {
        RestoredKeys later = new RestoredKeys(UnfinishedRevision.hiddenIn(engine), -1, plan);
        KeyIndex index = IndexFormat.read(in, IndexOrigin.compactRevision(engine));
        later.readAfter(origin.revision(), RestoredKeys.threads(plan)).addTo(index);
        return new SavedIndex(index, Math.max(origin.revision(), later.newest()),
                Optional.of(origin), later.count());
    }

    /// Earlier releases wrote the file when they stopped, for exactly one commit of the engine.
    private static SavedIndex readFormer(DataInputStream in, long format, StorageEngine engine)
            throws IOException {
        CommitPoint commit = engine.lastCommit();
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        byte[] header = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(commit.sequence()).putLong(commit.consistentIndex()).putLong(term).array();
        if (!IndexFormat.isTree(format)
                || !Arrays.equals(header, in.readNBytes(header.length))) {
            throw new IOException("it is from another version, or the data has changed since");
        }
        long revision = in.readLong();
        return new SavedIndex(IndexFormat.readTree(in), revision, Optional.empty(), RowCount.NONE);
    }
}
