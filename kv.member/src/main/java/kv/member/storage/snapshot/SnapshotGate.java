package kv.member.storage.snapshot;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Decides whether this member's state may leave it. Any thread; does not block.
public interface SnapshotGate {

    /// Why nobody may get the state, with the next step. A snapshot asks while it is being sent.
    Optional<String> refusal();

    /// Whether another member may get the state now. The result never fails, and a refusal comes
    /// only after a pause, because the Raft core asks again at once.
    CompletableFuture<Boolean> admits(long memberId);
}
