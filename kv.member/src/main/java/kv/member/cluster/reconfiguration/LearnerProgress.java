package kv.member.cluster.reconfiguration;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kv.member.consensus.RaftEvent;
import kv.raft.Status;

/// Reports how far each learner is behind, as the leader sees it. A new learner cannot report that
/// itself, because it serves no clients until it has caught up.
///
/// @param connected returns whether a member is connected now
public record LearnerProgress(Consumer<RaftEvent> raft, LongPredicate connected) {

    private static final long TIMEOUT_SECONDS = 2;

    /// The response to the call `/kvd/learners`: by the id of each connected learner, the number of
    /// committed entries that it is missing. Empty unless this member leads. Blocks.
    public Map<String, Long> report() {
        var asked = new CompletableFuture<Status>();
        raft.accept(new RaftEvent.Inspect(asked::complete));
        Status status = asked.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        Map<String, Long> lags = new LinkedHashMap<>();
        status.peers().stream().filter(peer -> peer.learner() && connected.test(peer.id()))
                .forEach(peer -> lags.put(Long.toHexString(peer.id()),
                        Math.max(0, status.hardState().commit() - peer.match())));
        return lags;
    }
}
