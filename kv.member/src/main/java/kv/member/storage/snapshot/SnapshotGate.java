package kv.member.storage.snapshot;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Decides whether this member may send snapshots of its state. Any thread; does not block.
public interface SnapshotGate {

    /// Why no snapshot may be sent to anyone, with the operator's next step; empty if snapshots are
    /// allowed. Also checked while a snapshot is being sent.
    Optional<String> refusal();

    /// Whether a snapshot may be sent to this other member now. The future never fails, and a
    /// refusal comes only after a pause, because the Raft core asks again at once.
    CompletableFuture<Boolean> admits(long memberId);
}
