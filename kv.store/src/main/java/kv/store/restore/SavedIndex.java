package kv.store.restore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.file.CheckedFile;
import kv.store.index.IndexFormat;
import kv.store.index.KeyIndex;
import kv.store.schema.MetaRows;

/// The key index as an orderly stop leaves it in a file, so that the next start need not read all
/// keys and values. The file is only a cache: without it, the index is built from the engine.
///
/// It is valid for exactly one commit of the engine. The file names this commit and the
/// [IndexFormat], and is ignored if the commit differs or the format is unknown.
///
/// @param index all keys
/// @param revision the newest revision of the store
public record SavedIndex(KeyIndex index, long revision) {

    /// Writes the file.
    ///
    /// @param engine contains the rows of exactly this index, and gets no more commits
    public void write(CheckedFile file, StorageEngine engine) throws IOException {
        file.write(out -> {
            out.writeLong(IndexFormat.VERSION);
            out.write(header(engine));
            out.writeLong(revision);
            IndexFormat.write(index, out);
        });
    }

    /// Reads the file.
    ///
    /// @throws IOException if it is damaged, or does not belong to the engine's last commit
    public static SavedIndex read(CheckedFile file, StorageEngine engine) throws IOException {
        return file.read(in -> {
            byte[] header = header(engine);
            if (!IndexFormat.understands(in.readLong())
                    || !Arrays.equals(header, in.readNBytes(header.length))) {
                throw new IOException("it is from another version, or the data has changed since");
            }
            long revision = in.readLong();
            return new SavedIndex(IndexFormat.read(in), revision);
        });
    }

    private static byte[] header(StorageEngine engine) {
        CommitPoint commit = engine.lastCommit();
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        return ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(commit.sequence()).putLong(commit.consistentIndex()).putLong(term).array();
    }
}
