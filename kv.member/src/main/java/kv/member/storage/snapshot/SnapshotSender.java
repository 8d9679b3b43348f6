package kv.member.storage.snapshot;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.Table;
import kv.member.cluster.ConfStates;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.RaftMessageEncoder;
import kv.member.cluster.peer.WireSnapshots;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.raft.model.ConfState;
import kv.raft.model.Message;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltStream;
import kv.store.lease.RowsWithoutCheckpoints;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.StateSnapshot;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;
import kv.store.schema.V2Document;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSource;

/// Sends the current state to a member when the log no longer has the entries that it needs, or
/// withholds them. The snapshot is at the newest applied entry, which may be newer than the index
/// that the Raft core has requested. Any thread.
public final class SnapshotSender {

    private static final Log LOG = Log.of(SnapshotSender.class);

    private final ApplyLoop apply;
    private final MvccStore store;
    private final Supplier<Membership> membership;
    private final PeerLinks links;
    private final Consumer<RaftEvent> raft;
    private final SnapshotGate gate;
    private final SnapshotBackoff backoff;

    /// The state of which snapshots are sent.
    ///
    /// @param membership returns the membership after the newest applied entry
    public record State(ApplyLoop apply, MvccStore store, Supplier<Membership> membership) {
    }

    /// @param links sends the snapshots
    /// @param raft receives an event with the result
    public SnapshotSender(State state, PeerLinks links, Consumer<RaftEvent> raft,
            SnapshotGate gate, Clock clock) {
        this.gate = gate;
        apply = state.apply();
        store = state.store();
        membership = state.membership();
        backoff = new SnapshotBackoff(membership, links::reaches, clock);
        this.links = links;
        this.raft = raft;
    }

    /// Sends a snapshot if the gate admits it, and reports to the Raft core whether it arrived.
    public void send(Message.InstallSnapshot request) {
        if (backoff.isPaused(request)) {
            // The core asks again after the next heartbeat, and keeps no log for this snapshot.
            raft.accept(new RaftEvent.SnapshotSent(request.to(), false));
            return;
        }
        backoff.onAttempt(request);
        gate.admits(request.to()).thenAccept(admitted -> apply.run(() -> {
            // While the gate has compared, another leader's entries may have been applied.
            if (!admitted || store.view().term() > request.term()) {
                raft.accept(new RaftEvent.SnapshotSent(request.to(), false));
                return;
            }
            Membership members = membership.get();
            store.orderSnapshot(snapshot -> {
                snapshot.releaseHistory();
                links.sendSnapshot(new Source(request, snapshot, members));
            });
        }));
    }

    private static SnapshotMeta place(StateSnapshot snapshot) {
        byte[] row = snapshot.rows().get(Table.META, MetaRows.key(MetaRows.CONF_STATE));
        ConfState members = Optional.ofNullable(row)
                .map(stored -> ConfStates.of(ConfStateRow.decode(stored)))
                .orElse(ConfState.EMPTY);
        return new SnapshotMeta(
                snapshot.position().appliedIndex(), snapshot.position().term(), members);
    }

    /// A snapshot that is being sent. Used by one thread at a time.
    private final class Source implements SnapshotSource {

        private final Message.InstallSnapshot request;
        private final StateSnapshot snapshot;
        private final kv.api.pb.raftpb.Message header;
        private BoltStream file;
        private long sizeBytes;

        Source(Message.InstallSnapshot request, StateSnapshot snapshot, Membership members) {
            this.request = request;
            this.snapshot = snapshot;
            header = RaftMessageEncoder.of(request).toBuilder()
                    .setSnapshot(WireSnapshots.of(place(snapshot)).toBuilder()
                            .setData(ByteString.copyFrom(V2Document.of(members.members(),
                                    members.removed(), members.version(),
                                    snapshot.position().appliedIndex()))))
                    .build();
        }

        @Override
        public kv.api.pb.raftpb.Message header() {
            return header;
        }

        @Override
        public long open() {
            file = reading(() -> BoltStream.of(
                    new RowsWithoutCheckpoints(snapshot.rows()), () -> false).orElseThrow());
            sizeBytes = file.sizeBytes();
            announce("bytes", sizeBytes);
            return sizeBytes;
        }

        private void announce(String field, Object value) {
            LOG.info("sending database snapshot", "snapshot-index",
                    header.getSnapshot().getMetadata().getIndex(),
                    "remote-peer-id", Long.toHexString(request.to()), field, value);
        }

        @Override
        public Optional<Iterator<byte[]>> rows() {
            RowEncoder blocks = new RowEncoder(new RowsWithoutCheckpoints(snapshot.rows()));
            return Optional.of(new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return blocks.hasNext();
                }

                @Override
                public byte[] next() {
                    if (sizeBytes == 0) {
                        announce("compression", "lz4");
                    }
                    byte[] block = reading(blocks::next);
                    sizeBytes += block.length;
                    return block;
                }
            });
        }

        @Override
        public int read(byte[] target) {
            return reading(() -> file.read(target, 0, target.length));
        }

        /// Runs a read of the engine. Damage is thrown again on kvd-apply, where it stops the
        /// member; on this thread it would only end the transfer, as a refusal of the gate does.
        private <T> T reading(Supplier<T> read) {
            gate.refusal().ifPresent(reason -> {
                throw new IllegalStateException(reason);
            });
            try {
                return read.get();
            } catch (StorageException damaged) {
                apply.run(() -> {
                    throw damaged;
                });
                throw new IllegalStateException(damaged.getMessage(), damaged);
            }
        }

        @Override
        public boolean isClosed(RuntimeException failure) {
            return failure instanceof IllegalStateException;
        }

        @Override
        public void end(boolean arrived, String reason) {
            snapshot.close();
            if (arrived) {
                backoff.onArrived(request);
                LOG.info("sent database snapshot to writer", "bytes", sizeBytes);
                LOG.info("sent database snapshot", "snapshot-index",
                        header.getSnapshot().getMetadata().getIndex(),
                        "remote-peer-id", Long.toHexString(request.to()));
            } else {
                LOG.warn("failed to send database snapshot", "snapshot-index",
                        header.getSnapshot().getMetadata().getIndex(),
                        "remote-peer-id", Long.toHexString(request.to()), "error", reason);
                backoff.onFailed(request, sizeBytes);
            }
            raft.accept(new RaftEvent.SnapshotSent(request.to(), arrived));
        }
    }
}
