package kv.client.file;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.process.DurableFile;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.client.call.AwaitedStream;

/// Saves a member's snapshot as a [PrivateFile]. The chunks are written on the thread that receives
/// them, while the caller's thread waits for the end.
public final class SnapshotFile {

    private static final int HASH_BYTES = 32;
    private static final int SECTOR_BYTES = 512;

    /// Receives the progress of a download, on the thread that receives the snapshot.
    @FunctionalInterface
    public interface Progress {

        /// Called after each chunk of the snapshot is written.
        void onProgress(long bytes, long totalBytes);
    }

    /// The file cannot be written, or the snapshot is incomplete. The message is etcdctl's.
    public static final class NotSaved extends IOException {

        private static final long serialVersionUID = 1L;

        private NotSaved(String message, Exception cause) {
            super(message, cause);
        }

        /// Whether the file was created, but a write to it has failed.
        public boolean writeFailed() {
            return getCause() instanceof UncheckedIOException;
        }
    }

    private final OutputStream file;
    private final Progress progress;
    private long savedBytes;
    private String version = "";

    private SnapshotFile(FileChannel file, Progress progress) {
        this.file = DurableFile.syncingStream(file);
        this.progress = progress;
    }

    /// Saves the snapshot. As in etcdctl, the target need not be a regular file.
    ///
    /// @param call the call that requests the snapshot; it is canceled afterwards
    /// @return the storage version of the data; empty before etcd 3.6
    /// @throws NotSaved for the failures that etcdctl reports as an interruption
    /// @throws IOException for other failures of the file system
    /// @throws kv.api.KvException if the member rejects the request or is unreachable
    public static String save(MaintenanceService member, ClientCall call, Path target,
            Progress progress) throws IOException {
        try {
            return DurableFile.write(target, DurableFile.PRIVATE,
                    file -> new SnapshotFile(file, progress).download(member, call));
        } catch (NoSuchFileException missing) {
            throw new NotSaved("could not open " + missing.getFile() + " (open "
                    + missing.getFile() + ": no such file or directory)", missing);
        } finally {
            call.cancel();
        }
    }

    private String download(MaintenanceService member, ClientCall call) throws NotSaved {
        AwaitedStream<SnapshotResponse> pieces = new AwaitedStream<>(this::write);
        member.snapshot(call, SnapshotRequest.getDefaultInstance(), pieces);
        try {
            pieces.await();
        } catch (UncheckedIOException failed) {
            throw new NotSaved("could not write snapshot: " + failed.getCause().getMessage(),
                    failed);
        }
        if (savedBytes % SECTOR_BYTES != HASH_BYTES) {
            throw new NotSaved("sha256 checksum not found [bytes: " + savedBytes + "]", null);
        }
        return version;
    }

    private void write(SnapshotResponse piece) {
        try {
            piece.getBlob().writeTo(file);
            savedBytes += piece.getBlob().size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        version = piece.getVersion();
        progress.onProgress(savedBytes, savedBytes + piece.getRemainingBytes());
    }
}
