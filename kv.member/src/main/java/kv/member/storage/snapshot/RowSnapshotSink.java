package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.member.log.Log;
import kv.member.storage.LoadedSnapshot;
import kv.store.bolt.EngineLoader;
import kv.store.bolt.EngineLoader.Row;
import kv.transport.peer.SnapshotSink;

/// Receives a snapshot from a kvd member, and loads its rows into the new engine while they arrive.
/// Used by one thread.
final class RowSnapshotSink implements SnapshotSink {

    private static final Log LOG = Log.of(RowSnapshotSink.class);

    private final EngineLoader loader;
    private final RowDecoder decoder;
    private final Completion completion;
    private final Runnable onFailure;
    private final List<Row> clusterRows = new ArrayList<>();
    private long receivedBytes;

    /// Finishes the new engine after the last row of a snapshot.
    interface Completion {

        /// Called when all rows have arrived.
        ///
        /// @param clusterRows the rows of the table `cluster`, which are not loaded yet
        void complete(List<Row> clusterRows) throws IOException;
    }

    /// @param onFailure deletes the new engine if the snapshot fails
    RowSnapshotSink(
            EngineLoader loader, long maxBlockBytes, Completion completion, Runnable onFailure) {
        this.loader = loader;
        this.completion = completion;
        this.onFailure = onFailure;
        decoder = new RowDecoder(maxBlockBytes, this::onRow);
    }

    private void onRow(Table table, byte[] key, Slice value) {
        if (!LoadedSnapshot.REWRITTEN.contains(table)) {
            loader.row(table, key, value);
        } else if (table == Table.CLUSTER) {
            clusterRows.add(new Row(table, key, value.toBytes()));
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        receivedBytes += bytes.remaining();
        SnapshotLoadStep.run(() -> decoder.write(bytes));
    }

    @Override
    public void finish() throws IOException {
        try {
            decoder.finish();
            SnapshotLoadStep.run(() -> completion.complete(clusterRows));
        } catch (IOException | RuntimeException | Error failed) {
            onFailure.run();
            throw failed;
        }
    }

    @Override
    public void abandon(String reason) {
        LOG.warn("failed to receive a database snapshot",
                "received-bytes", receivedBytes, "reason", reason);
        onFailure.run();
    }
}
