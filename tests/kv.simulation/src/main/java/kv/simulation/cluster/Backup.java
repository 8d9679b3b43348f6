package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.simulation.checker.Model;
import kv.store.bolt.BoltStream;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The snapshot file from which a restored cluster starts. It contains the history of a model, for
/// which the log of the new cluster has no entries. Confined to the simulation's thread.
final class Backup implements StorageReads {

    private static final int CHUNK_BYTES = 1 << 16;

    private final TreeMap<byte[], byte[]> history = new TreeMap<>(Arrays::compareUnsigned);

    Backup(List<Model.Version> changes) {
        this(changes, Model.Version::value);
    }

    /// @param values gives the value that the file has for a change
    Backup(List<Model.Version> changes, Function<Model.Version, ByteString> values) {
        for (Model.Version change : changes) {
            byte[] key = change.key().toByteArray();
            history.put(RevisionKey.of(change.modified(), 0), KeyValueCodec.encode(key,
                    new Stamp(change.created(), change.modified(), change.version(), 0),
                    values.apply(change)));
        }
    }

    /// Writes the snapshot file.
    void writeTo(FileAccess files, Path path) {
        BoltStream content = BoltStream.of(this, () -> false).orElseThrow();
        byte[] chunk = new byte[CHUNK_BYTES];
        try (StoreFile file = files.open(path, OpenMode.CREATE_NEW)) {
            long written = 0;
            int length = content.read(chunk, 0, chunk.length);
            while (length > 0) {
                file.write(ByteBuffer.wrap(chunk, 0, length), written);
                written += length;
                length = content.read(chunk, 0, chunk.length);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Map<byte[], byte[]> rows(Table table) {
        return switch (table) {
            case KEY -> history;
            case META -> Map.of(
                    MetaRows.key(MetaRows.CONSISTENT_INDEX), MetaRows.number(history.size()));
            default -> Map.of();
        };
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return rows(table).entrySet().stream().filter(row -> Arrays.equals(row.getKey(), key))
                .map(Map.Entry::getValue).findFirst().orElse(null);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        for (Map.Entry<byte[], byte[]> row : rows(table).entrySet()) {
            boolean inRange = Arrays.compareUnsigned(row.getKey(), from) >= 0
                    && (to == null || Arrays.compareUnsigned(row.getKey(), to) < 0);
            if (inRange && !visitor.row(row.getKey(), row.getValue())) {
                return;
            }
        }
    }
}
