package kv.member.cluster.reconfiguration;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallContext;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.LeaderChangeWaits;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.version.MemberRoom;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftView;
import kv.raft.Status;
import kv.raft.model.ConfChange;
import kv.store.schema.MemberRow;

/// Promotes a learner to a voter if its log has at least 90 % of the leader's entries. Only the
/// leader knows that, so other members forward the request to it. Any thread.
public final class Promotion {

    private static final double READY_SHARE = 0.9;

    private final RaftLoop raft;
    private final Supplier<Membership> membership;
    private final Reconfiguration changes;
    private final Forwarding forwarding;
    private final Checks checks;
    private final PromotionCounts counts;

    /// What a follower needs to forward a promotion.
    ///
    /// @param remote sends it to the leader
    /// @param leaderChanges ends the wait for a leader that was replaced
    /// @param catchUp completes when this member has applied all that is committed
    public record Forwarding(RemoteCluster remote, LeaderChangeWaits leaderChanges,
            Supplier<CompletableFuture<Void>> catchUp) {
    }

    /// What a promotion must pass besides the learner's progress.
    ///
    /// @param quorum checks whether a promotion could cost the cluster its quorum; empty if these
    ///     checks are turned off
    public record Checks(PromotionRoomCheck room, Consumer<Membership> quorum) {
    }

    public Promotion(RaftLoop raft, Supplier<Membership> membership, Reconfiguration changes,
            Forwarding forwarding, Checks checks, PromotionCounts counts) {
        this.raft = raft;
        this.membership = membership;
        this.changes = changes;
        this.forwarding = forwarding;
        this.checks = checks;
        this.counts = counts;
    }

    /// Promotes a learner, at this member or at the leader.
    ///
    /// @param token the caller's token, for the leader
    /// @return a future with all members after the change; fails with a [KvException] if the
    ///     promotion is refused
    public CompletableFuture<List<MemberRow>> promote(
            CallContext call, long id, Optional<String> token) {
        return checks.room().refusal(id).thenCompose(refusal -> {
            if (refusal.isEmpty()) {
                return promoteAnywhere(call, id, token);
            }
            if (raft.view().leads()) { // the text is a label, so it must not have the figures
                counts.ended(new KvException(ErrorCode.LEARNER_NOT_READY));
            }
            return CompletableFuture.failedFuture(refusal.get());
        });
    }

    private CompletableFuture<List<MemberRow>> promoteAnywhere(
            CallContext call, long id, Optional<String> token) {
        return promoteHere(call, id).exceptionallyCompose(failure -> {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            boolean elsewhere = cause instanceof KvException refusal
                    && refusal.code().filter(ErrorCode.NOT_LEADER::equals).isPresent();
            return elsewhere ? promoteAtLeader(call, id, token)
                    : CompletableFuture.failedFuture(cause);
        });
    }

    /// Promotes a learner if this member leads.
    ///
    /// @return a future with all members after the change; fails with a [KvException], for example
    ///     `not leader`
    private CompletableFuture<List<MemberRow>> promoteHere(CallContext call, long id) {
        CompletableFuture<List<MemberRow>> done = new CompletableFuture<>();
        done.whenComplete((result, failure) -> counts.ended(failure));
        raft.tell(new RaftEvent.Inspect(status -> {
            try {
                check(status, id);
                changes.propose(ConfChange.Kind.ADD_VOTER, id, MemberRow.promotion(id),
                        call, new Waiting(done));
            } catch (KvException refusal) {
                done.completeExceptionally(refusal);
            }
        }));
        return done;
    }

    private void check(Status status, long id) {
        Status.Peer self = peer(status, status.id());
        if (!status.isLeader() || self == null) {
            throw new KvException(ErrorCode.NOT_LEADER);
        }
        Status.Peer learner = peer(status, id);
        if (learner == null) {
            throw new KvException(ErrorCode.MEMBER_NOT_FOUND);
        }
        long leaderMatch = Math.max(1, self.match());
        if ((double) learner.match() / leaderMatch < READY_SHARE) {
            throw new KvException(ErrorCode.LEARNER_NOT_READY);
        }
        checks.quorum().accept(membership.get());
    }

    private static Status.Peer peer(Status status, long id) {
        return status.peers().stream().filter(peer -> peer.id() == id).findFirst().orElse(null);
    }

    private CompletableFuture<List<MemberRow>> promoteAtLeader(
            CallContext call, long id, Optional<String> token) {
        if (call.cancelled()) {
            return CompletableFuture.failedFuture(new KvException(ErrorCode.TIMEOUT));
        }
        RaftView view = raft.view();
        boolean wasVoter = isVoter(id);
        List<URI> urls = membership.get().find(view.leader())
                .map(leader -> leader.peerUrls().stream().map(URI::create).toList())
                .orElse(List.of());
        if (urls.isEmpty()) {
            return CompletableFuture.failedFuture(new KvException(ErrorCode.NO_LEADER));
        }
        return forwarding.leaderChanges()
                .untilNewLeader(view, forwarding.remote().promote(urls, id, token))
                .handle((answer, replaced) -> replaced == null
                        ? result(answer) : promoteAgain(call, id, token, wasVoter))
                .thenCompose(result -> result);
    }

    /// The old leader may have appended the promotion. Once this member has caught up with the new
    /// one, that entry is applied or lost for good.
    private CompletableFuture<List<MemberRow>> promoteAgain(
            CallContext call, long id, Optional<String> token, boolean wasVoter) {
        return forwarding.catchUp().get().thenCompose(nothing -> {
            if (isVoter(id) && !wasVoter) {
                return CompletableFuture.completedFuture(membership.get().members());
            }
            return call.cancelled()
                    ? CompletableFuture.failedFuture(
                            new KvException(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL))
                    : promote(call, id, token);
        });
    }

    private boolean isVoter(long id) {
        return membership.get().isVoter(id);
    }

    private static CompletableFuture<List<MemberRow>> result(RemoteCluster.PromotionAnswer answer) {
        return switch (answer) {
            case RemoteCluster.Promoted promoted ->
                    CompletableFuture.completedFuture(promoted.members());
            case RemoteCluster.Refused refused -> CompletableFuture.failedFuture(
                    refusal(refused));
        };
    }

    static KvException refusal(RemoteCluster.Refused refused) {
        if (refused.status() == 404) {
            return new KvException(ErrorCode.MEMBER_NOT_FOUND);
        }
        if (refused.text().startsWith(MemberRoom.REFUSAL)) {
            return new KvException(ErrorCode.LEARNER_NOT_READY.status(), refused.text().strip());
        }
        if (refused.text().contains(ErrorCode.LEARNER_NOT_READY.text())) {
            return new KvException(ErrorCode.LEARNER_NOT_READY);
        }
        if (refused.text().contains("can only promote a learner member")) {
            return new KvException(ErrorCode.MEMBER_NOT_LEARNER);
        }
        return refused.status() == 0 || refused.status() == 408
                ? new KvException(ErrorCode.TIMEOUT)
                : new KvException(StatusCode.UNKNOWN,
                        "member promote: unknown error(" + refused.text() + ")");
    }

    private record Waiting(CompletableFuture<List<MemberRow>> done)
            implements Reconfiguration.Outcome {

        @Override
        public void changed(List<MemberRow> members) {
            done.complete(members);
        }

        @Override
        public void refused(KvException refusal) {
            done.completeExceptionally(refusal);
        }
    }
}
