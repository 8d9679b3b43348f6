package kv.daemon.rehearsal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageReads.RowVisitor;
import kv.api.spi.storage.Table;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.BoltStream;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.DiskFiles;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.LeaseRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The rows of a snapshot in memory, where a test can change them.
public final class EditableSnapshot implements StorageReads {

    private final Map<Table, NavigableMap<byte[], byte[]>> tables = new EnumMap<>(Table.class);

    public static EditableSnapshot read(Path path, Table... tables) throws IOException {
        var snapshot = new EditableSnapshot();
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, path)) {
            for (Table table : tables) {
                new BoltRows(file).scan(table, new byte[0], null,
                        (key, value) -> snapshot.rows(table).put(key, value) == null);
            }
        }
        return snapshot;
    }

    public NavigableMap<byte[], byte[]> rows(Table table) {
        return tables.computeIfAbsent(table, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }

    public EditableSnapshot put(long revision, String key, String value) {
        rows(Table.KEY).put(RevisionKey.of(revision, 0), KeyValueCodec.encode(MetaRows.key(key),
                new KeyValueCodec.Stamp(revision, revision, 1, 0), ByteString.copyFromUtf8(value)));
        return this;
    }

    EditableSnapshot delete(long revision, String key) {
        rows(Table.KEY).put(RevisionKey.of(revision, 0, true), KeyValueCodec.encode(
                MetaRows.key(key), KeyValueCodec.Stamp.TOMBSTONE, ByteString.EMPTY));
        return this;
    }

    EditableSnapshot scheduleCompaction(long revision) {
        rows(Table.META).put(
                MetaRows.key(MetaRows.SCHEDULED_COMPACT_REVISION), MetaRows.revision(revision));
        return this;
    }

    public EditableSnapshot lease(long id, long ttlSeconds, long remainingSeconds) {
        rows(Table.LEASE).put(
                LeaseRow.key(id), new LeaseRow(id, ttlSeconds, remainingSeconds).encode());
        return this;
    }

    long meta(String name) {
        return MetaRows.number(get(Table.META, MetaRows.key(name)), 0);
    }

    public void setMeta(String name, long number) {
        rows(Table.META).put(MetaRows.key(name), MetaRows.number(number));
    }

    public Path write(Path path) throws IOException {
        BoltStream stream = BoltStream.of(this, () -> false).orElseThrow();
        byte[] database = new byte[(int) stream.sizeBytes()];
        while (stream.remainingBytes() > 0) {
            int remaining = (int) stream.remainingBytes();
            stream.read(database, database.length - remaining, remaining);
        }
        return Files.write(Files.write(path, database), SnapshotTrailer.digest().digest(database),
                StandardOpenOption.APPEND);
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return rows(table).get(key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        for (var row : (to == null ? rows(table).tailMap(from) : rows(table).subMap(from, to))
                .entrySet()) {
            if (!visitor.row(row.getKey(), row.getValue())) {
                return;
            }
        }
    }
}
