package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import kv.member.log.Log;
import kv.member.storage.DirectoryEngines;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.wal.WalPosition;
import kv.transport.peer.SnapshotSink;

/// The file of a snapshot that is being received. It has a temporary name until it is complete.
/// Used by one thread.
final class ReceivedFile implements SnapshotSink {

    private static final Log LOG = Log.of(ReceivedFile.class);

    private final FileAccess files;
    private final Path directory;
    private final Path unfinished;
    private final Path finished;
    private final Load load;
    private final Runnable onFailure;
    private final StoreFile file;
    private long written;

    /// Processes a complete file.
    interface Load {

        /// Called when the file is complete.
        ///
        /// @throws IOException if the file cannot be used
        void file(Path whole) throws IOException;
    }

    /// @param onFailure deletes the complete file and its engine
    ReceivedFile(FileAccess files, Path directory, WalPosition at, Load load, Runnable onFailure)
            throws IOException {
        this.files = files;
        this.directory = directory;
        this.load = load;
        this.onFailure = onFailure;
        String name = DirectoryEngines.fileName(at);
        finished = directory.resolve(name);
        unfinished = directory.resolve(name + DirectoryEngines.UNFINISHED);
        files.createDirectories(directory);
        files.delete(unfinished);
        file = files.open(unfinished, OpenMode.CREATE_NEW);
    }

    @Override
    public void write(ByteBuffer bytes) {
        int length = bytes.remaining();
        file.writePart(bytes, written);
        written += length;
    }

    @Override
    public void finish() throws IOException {
        try {
            file.syncAll(); // only a sync reports a failed write, and pages have no checksums
            file.close();
            files.rename(unfinished, finished);
            files.syncDirectory(directory);
            SnapshotLoadStep.run(() -> load.file(finished));
        } catch (IOException | RuntimeException | Error failed) {
            discard();
            throw failed;
        }
    }

    @Override
    public void abandon(String reason) {
        LOG.warn("failed to receive a database snapshot", "file", unfinished.getFileName(),
                "received-bytes", written, "reason", reason);
        file.close();
        discard();
    }

    private void discard() {
        try {
            files.delete(unfinished);
        } catch (IOException failed) {
            throw BrokenStore.naming(unfinished, failed);
        } finally {
            onFailure.run();
        }
    }
}
