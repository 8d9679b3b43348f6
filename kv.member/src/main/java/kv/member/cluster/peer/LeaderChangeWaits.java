package kv.member.cluster.peer;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;

/// Ends the wait for a leader's response as soon as another leader is known, so that the request
/// can be sent to the new leader. A silent leader closes no connection, so otherwise only a timeout
/// would end the wait. Any thread.
public final class LeaderChangeWaits {

    private final Supplier<RaftView> view;
    private final Clock clock;
    /// Each unfinished wait for a response, with the Raft view in which it began. Guarded by
    /// `this`.
    private final Map<CompletableFuture<?>, RaftView> waits = new LinkedHashMap<>();

    /// @param view supplies this member's current view of term and leader
    public LeaderChangeWaits(Supplier<RaftView> view, Clock clock) {
        this.view = view;
        this.clock = clock;
    }

    /// Called when a new leader becomes known. Fails the outdated waits asynchronously, so that the
    /// Raft loop does not repeat the requests itself.
    public void onNewLeader() {
        clock.after(0, () -> outdatedWaits().forEach(LeaderChangeWaits::fail));
    }

    /// Whether a leader is known now, and the leader or the term differs from the view `earlier`.
    public boolean hasNewLeaderSince(RaftView earlier) {
        RaftView now = view.get();
        return now.hasLeader()
                && (now.term() != earlier.term() || now.leader() != earlier.leader());
    }

    /// Waits for `response`, but only until there is a new leader. A later response is dropped.
    ///
    /// @param asked the Raft view at the time when the request was sent to the leader
    /// @return the result of `response`; fails with an [IOException] if a new leader comes first
    public <T> CompletableFuture<T> untilNewLeader(RaftView asked, CompletableFuture<T> response) {
        CompletableFuture<T> wait = response.copy();
        add(wait, asked);
        // After add(), so that no change of the view is missed by both this and onNewLeader().
        if (hasNewLeaderSince(asked)) {
            fail(wait);
        }
        return wait.whenComplete((result, failure) -> remove(wait));
    }

    /// Runs `task` once: after a delay, or earlier if there is a new leader since `asked`.
    public void afterDelayOrNewLeader(RaftView asked, long delayMs, Runnable task) {
        var delay = new CompletableFuture<Void>();
        clock.after(delayMs, () -> delay.complete(null));
        untilNewLeader(asked, delay).whenComplete((nothing, failure) -> task.run());
    }

    private synchronized void add(CompletableFuture<?> wait, RaftView asked) {
        waits.put(wait, asked);
    }

    private synchronized void remove(CompletableFuture<?> wait) {
        waits.remove(wait);
    }

    private synchronized List<CompletableFuture<?>> outdatedWaits() {
        return waits.keySet().stream().filter(wait -> hasNewLeaderSince(waits.get(wait))).toList();
    }

    private static void fail(CompletableFuture<?> wait) {
        wait.completeExceptionally(new IOException("the leader has changed"));
    }
}
