package kv.daemon.offline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.member.cluster.ClusterVersions;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltStream;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.lease.RowsWithoutCheckpoints;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// The database file for etcd: all rows of the storage engine, with the metadata that the target
/// version expects.
///
/// @param engine the storage engine, which must not change during the export
/// @param at position in the log that the engine has applied
/// @param target the version of etcd that will read the file
/// @param cluster the version of the cluster
public record ExportedDatabase(
        StorageEngine engine, SnapshotMeta at, PeerVersion target, PeerVersion cluster) {

    private static final int BLOCK_BYTES = 1 << 20;
    private static final long PROGRESS_BYTES = 256L << 20;
    private static final PeerVersion FIRST_WITH_STORAGE_VERSION = new PeerVersion(3, 6);
    private static final PeerVersion FIRST_WITH_TERM = new PeerVersion(3, 5);
    /// An empty value in [ExportedRows], which removes the row.
    private static final byte[] NONE = {};

    /// Writes the file. On return its content is durable, but its name in the directory is not.
    ///
    /// @param progress receives the bytes written so far, after each 256 MB
    public void write(FileAccess files, Path path, LongConsumer progress) throws IOException {
        try (StorageSnapshot rows = engine.snapshot();
                StoreFile file = files.open(path, OpenMode.CREATE_NEW)) {
            BoltStream stream = streamOf(rows);
            byte[] block = new byte[BLOCK_BYTES];
            long at = 0;
            for (int read = stream.read(block, 0, block.length); read > 0;
                    read = stream.read(block, 0, block.length)) {
                file.writePart(ByteBuffer.wrap(block, 0, read), at);
                if ((at + read) / PROGRESS_BYTES > at / PROGRESS_BYTES) {
                    progress.accept(at + read);
                }
                at += read;
            }
            file.syncAll();
        }
    }

    /// Counts the exact size of the file, for which it reads the sizes of all rows.
    long sizeBytes() {
        try (StorageSnapshot rows = engine.snapshot()) {
            return streamOf(rows).sizeBytes();
        }
    }

    private BoltStream streamOf(StorageSnapshot rows) {
        return BoltStream.of(new ExportedRows(new RowsWithoutCheckpoints(rows),
                Map.of(Table.META, meta(), Table.CLUSTER, clusterRows())), () -> false)
                .orElseThrow();
    }

    private NavigableMap<byte[], byte[]> meta() {
        NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        rows.put(MetaRows.key(MetaRows.CONSISTENT_INDEX), MetaRows.number(at.index()));
        rows.put(MetaRows.key(MetaRows.TERM), MetaRows.number(at.term()));
        if (target.compareTo(FIRST_WITH_TERM) < 0) {
            rows.put(MetaRows.key(MetaRows.TERM), NONE);
            rows.put(MetaRows.key(MetaRows.CONF_STATE), NONE);
        }
        rows.put(MetaRows.key(MetaRows.STORAGE_VERSION),
                cluster.compareTo(FIRST_WITH_STORAGE_VERSION) < 0 ? NONE
                        : ClusterRows.version(ClusterVersions.text(cluster)));
        return rows;
    }

    private NavigableMap<byte[], byte[]> clusterRows() {
        NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        rows.put(ClusterRows.key(ClusterRows.CLUSTER_VERSION),
                ClusterRows.version(ClusterVersions.text(cluster)));
        return rows;
    }
}
