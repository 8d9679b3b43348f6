package kv.member.storage.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.member.log.Log;
import kv.store.bolt.BoltStream;
import kv.store.bolt.SnapshotTrailer;
import kv.store.lease.RowsWithoutCheckpoints;
import kv.store.schema.MetaRows;

/// Sends a snapshot to one client. Reads and sends chunks on kvd-save while the connection is
/// writable, and continues when it is writable again, so no thread waits for a slow client. Only
/// one thread at a time holds the `producing` flag; only that thread may send chunks or end the
/// call.
final class SnapshotSending {

    private static final Log LOG = Log.of(SnapshotSending.class);
    private static final int CHUNK_BYTES = 256 << 10;

    private final CallContext call;
    private final ReplyStream<SnapshotResponse> reply;
    private final StorageSnapshot rows;
    private final Readers readers;
    private final SnapshotGate gate;
    private final Runnable onEnd;
    private final MessageDigest digest = SnapshotTrailer.digest();
    private final String version;
    private final AtomicBoolean producing = new AtomicBoolean(true);
    private BoltStream file;
    private volatile long sentChunks;
    private volatile boolean ended;

    /// @param rows the state to send, which is closed at the end
    /// @param onEnd called once, on any thread, when the call has ended, also after a failure
    SnapshotSending(CallContext call, ReplyStream<SnapshotResponse> reply, StorageSnapshot rows,
            Readers readers, SnapshotGate gate, Runnable onEnd) {
        this.gate = gate;
        this.call = call;
        this.reply = reply;
        this.rows = rows;
        this.readers = readers;
        this.onEnd = onEnd;
        byte[] row = rows.get(Table.META, MetaRows.key(MetaRows.STORAGE_VERSION));
        version = row == null ? "" : new String(row, StandardCharsets.US_ASCII);
    }

    void start() {
        call.onCancel(this::resume);
        readers.run(this::begin, this::refuse);
    }

    /// Number of chunks sent so far. While it does not change, the client is not reading.
    long sentChunks() {
        return sentChunks;
    }

    boolean ended() {
        return ended;
    }

    /// Ends the call, unless a thread is sending a chunk at this moment.
    void cancel(KvException reason) {
        if (producing.compareAndSet(false, true)) {
            LOG.warn("stopped sending a database snapshot", "remote-peer", call.peer(),
                    "remaining-bytes", file.remainingBytes(), "reason", reason.getMessage());
            refuse(reason);
        }
    }

    /// Ends the call if the gate refuses it.
    private boolean admitted() {
        gate.refusal().ifPresent(
                reason -> refuse(new KvException(StatusCode.FAILED_PRECONDITION, reason)));
        return !ended;
    }

    private void begin() {
        if (!admitted()) {
            return;
        }
        read(() -> file =
                BoltStream.of(new RowsWithoutCheckpoints(rows), call::cancelled).orElse(null));
        if (file == null) {
            end();
            return;
        }
        LOG.info("sending database snapshot to client", "total-bytes", file.sizeBytes(),
                "storage-version", version);
        reply.onReady(this::resume);
        produce();
    }

    private void resume() {
        if (producing.compareAndSet(false, true)) {
            readers.run(this::produce, this::refuse);
        }
    }

    private void produce() {
        while (true) {
            read(this::sendWhileReady);
            if (call.cancelled()) {
                end();
            }
            if (ended) {
                return;
            }
            producing.set(false);
            boolean more = call.cancelled() || reply.ready();
            if (!more || !producing.compareAndSet(false, true)) {
                return;
            }
        }
    }

    private void sendWhileReady() {
        while (!ended && !call.cancelled() && reply.ready() && admitted()) {
            if (file.remainingBytes() > 0) {
                sendChunk();
            } else {
                sendDigest();
            }
        }
    }

    private void sendChunk() {
        byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, file.remainingBytes())];
        file.read(chunk, 0, chunk.length);
        digest.update(chunk);
        send(chunk);
    }

    private void sendDigest() {
        send(digest.digest());
        reply.complete();
        end();
        LOG.info("successfully sent database snapshot to client", "total-bytes", file.sizeBytes(),
                "storage-version", version);
    }

    private void send(byte[] bytes) {
        ByteString blob = UnsafeByteOperations.unsafeWrap(bytes);
        reply.next(SnapshotResponse.newBuilder()
                .setRemainingBytes(file.remainingBytes())
                .setBlob(blob)
                .setVersion(version)
                .build());
        sentChunks++;
    }

    /// Runs a step that reads from the engine, and ends the call if it fails. Clients repeat a call
    /// after `UNAVAILABLE`, which only helps if a snapshot has replaced the engine.
    ///
    /// @throws StorageException if the engine is damaged, which stops the member
    private void read(Runnable step) {
        try {
            step.run();
        } catch (IllegalStateException closed) {
            refuse(new KvException(StatusCode.UNAVAILABLE, closed.getMessage()));
        } catch (StorageException damaged) {
            LOG.error("failed to read a database snapshot", "error", damaged.getMessage());
            refuse(new KvException(StatusCode.DATA_LOSS, damaged.getMessage()));
            throw damaged;
        }
    }

    private void refuse(KvException refusal) {
        reply.fail(refusal);
        end();
    }

    /// Closes `rows`. The caller holds the `producing` flag and never releases it, so no other
    /// thread can use `rows` afterwards.
    private void end() {
        if (!ended) {
            ended = true;
            rows.close();
            onEnd.run();
        }
    }
}
