package kv.member.cluster.reconfiguration;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.cluster.Membership;
import kv.store.schema.MemberRow;

/// `--strict-reconfig-check`: refuses changes of membership that could cost the cluster its quorum,
/// according to the connections of this member. Refused changes are not proposed. Stateless.
public final class ReconfigurationRules {

    /// How long a member must have been connected without interruption to count as healthy.
    public static final long HEALTHY_NS = TimeUnit.SECONDS.toNanos(5);

    private final long selfId;
    private final LongPredicate healthy;
    private final LongPredicate active;

    /// @param selfId id of this member
    /// @param healthy returns whether another member has been connected for at least [#HEALTHY_NS]
    /// @param active returns whether another member is connected now
    public ReconfigurationRules(long selfId, LongPredicate healthy, LongPredicate active) {
        this.selfId = selfId;
        this.healthy = healthy;
        this.active = active;
    }

    /// Checks an addition. A new voter counts as down until it has started, so the existing members
    /// must be able to form the new quorum without it. A learner does not change the quorum, but
    /// the current one must be available.
    ///
    /// @throws KvException if the member must not be added
    public void checkAdd(Membership now, boolean learner) {
        List<MemberRow> voters = voters(now);
        int quorum = quorum(learner ? voters.size() : voters.size() + 1);
        int started = started(voters);
        boolean secondMember = started == 1 && voters.size() == 1;
        if (!learner && !secondMember && started < quorum) {
            throw new KvException(ErrorCode.MEMBER_NOT_ENOUGH_STARTED);
        }
        if (voters.size() > 1 && connected(voters) < quorum) {
            throw new KvException(ErrorCode.UNHEALTHY);
        }
    }

    /// Checks the promotion of a learner.
    ///
    /// @throws KvException if the learner must not become a voter
    public void checkPromote(Membership now) {
        List<MemberRow> voters = voters(now);
        if (started(voters) + 1 < quorum(voters.size() + 1)) {
            throw new KvException(ErrorCode.MEMBER_NOT_ENOUGH_STARTED);
        }
    }

    /// Checks the removal of a member.
    ///
    /// @throws KvException if the member must not be removed
    public void checkRemove(Membership now, long id) {
        if (now.find(id).filter(MemberRow::learner).isPresent()) {
            return;
        }
        List<MemberRow> voters = voters(now);
        List<MemberRow> left = voters.stream().filter(member -> member.id() != id).toList();
        if (started(left) < quorum(left.size())) {
            throw new KvException(ErrorCode.MEMBER_NOT_ENOUGH_STARTED);
        }
        if (id != selfId && !active.test(id)) {
            return;
        }
        if (connected(voters) - 1 < quorum(voters.size() - 1)) {
            throw new KvException(ErrorCode.UNHEALTHY);
        }
    }

    private static List<MemberRow> voters(Membership now) {
        return now.members().stream().filter(member -> !member.learner()).toList();
    }

    /// Counts the members that have started at least once. They are recognized by their name, which
    /// a member publishes when it starts.
    private static int started(List<MemberRow> members) {
        return (int) members.stream().filter(member -> !member.name().isEmpty()).count();
    }

    private int connected(List<MemberRow> members) {
        return (int) members.stream()
                .filter(member -> member.id() == selfId || healthy.test(member.id())).count();
    }

    private static int quorum(int size) {
        return size / 2 + 1;
    }
}
