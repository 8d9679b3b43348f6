package kv.admin.maintenance;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Optional;
import kv.admin.frame.Download;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.client.call.PulledStream;

/// A snapshot of the cluster, which the browser saves as a file. It is sent as fast as the browser
/// takes it. Stateless.
final class SnapshotFile {

    /// The checksum follows the data, and is not among the remaining bytes.
    private static final int CHECKSUM_BYTES = 32;

    private SnapshotFile() {
    }

    /// Requests the snapshot, so that a refusal becomes an error and not an empty file.
    static Download download(Visit visit) {
        ClientCall call = visit.signed(ClientCall.unlimited());
        var pieces = new PulledStream<SnapshotResponse>();
        visit.session().services().find(MaintenanceService.class).orElseThrow()
                .snapshot(call, SnapshotRequest.getDefaultInstance(), pieces);
        try {
            Optional<SnapshotResponse> first = pieces.take();
            long bytes = first.map(piece -> piece.getBlob().size() + piece.getRemainingBytes())
                    .orElse(0L) + CHECKSUM_BYTES;
            return new Download("snapshot.db", bytes, out -> write(first, pieces, call, out));
        } catch (InterruptedException e) {
            call.cancel();
            throw new IllegalStateException("interrupted while waiting for a snapshot", e);
        }
    }

    private static void write(Optional<SnapshotResponse> first,
            PulledStream<SnapshotResponse> pieces, ClientCall call, OutputStream out)
            throws IOException {
        try {
            Optional<SnapshotResponse> piece = first;
            while (piece.isPresent()) {
                piece.get().getBlob().writeTo(out);
                piece = pieces.take();
            }
        } catch (KvException refusal) {
            throw new IOException("the snapshot is incomplete: " + refusal.getMessage(), refusal);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the console was closed");
        } finally {
            call.cancel();
        }
    }
}
