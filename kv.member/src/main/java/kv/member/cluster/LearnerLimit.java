package kv.member.cluster;

import java.util.OptionalInt;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.store.schema.MemberRow;

/// `--max-learners`: how many learners the cluster may have.
///
/// All members must reach the same decision on whether a committed change adds a learner, even if
/// their flags differ. So a kvd member checks the limit before it proposes the change, and writes
/// it into the change; every kvd member then applies that limit. etcd members propose learners
/// unchecked and without a limit, and refuse them by their own flag when they apply the change. For
/// these changes, kvd does the same.
///
/// @param most the maximum number of learners after the change
public record LearnerLimit(int most) {

    /// Checks a member that is to be added. As with etcd, a conflict with another member is
    /// reported before the limit.
    ///
    /// @throws KvException if the member is a learner and the limit is reached
    public void check(Membership now, MemberRow added) {
        if (added.learner() && now.learners().size() >= most) {
            now.requireNew(added);
            throw new KvException(ErrorCode.TOO_MANY_LEARNERS);
        }
    }

    /// Encodes the context of the conf change that adds a member.
    public byte[] addition(MemberRow added) {
        return added.learner() ? added.encodeWithLimit(most) : added.encode();
    }

    /// The limit for a committed change: the one in its context, or this one.
    LearnerLimit orProposed(byte[] context) {
        OptionalInt proposed = MemberRow.learnerLimit(context);
        return proposed.isPresent() ? new LearnerLimit(proposed.getAsInt()) : this;
    }
}
