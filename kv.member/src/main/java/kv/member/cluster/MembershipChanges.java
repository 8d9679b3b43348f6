package kv.member.cluster;

import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.raft.model.ConfChange;
import kv.raft.model.InvariantError;
import kv.store.schema.MemberRow;

/// Applies committed entries to the membership. The result is the same on every member. Stateless.
public final class MembershipChanges {

    private MembershipChanges() {
    }

    /// Returns the membership after a change with one step.
    ///
    /// @param learners limit for a learner that an etcd member adds
    /// @throws KvException if the change is invalid
    public static Membership apply(
            Membership before, ConfChanges.Decoded decoded, LearnerLimit learners) {
        ConfChange.Step step = decoded.change().steps().getFirst();
        if (before.wasRemoved(step.nodeId())) {
            throw new KvException(ErrorCode.MEMBER_NOT_FOUND);
        }
        return switch (step.kind()) {
            case ADD_VOTER, ADD_LEARNER -> add(before, decoded, learners);
            case REMOVE -> before.without(known(before, step.nodeId()).id());
            case UPDATE -> update(before, named(decoded));
        };
    }

    /// Returns the membership after a member has published its name and client URLs. If it is no
    /// longer a member, the membership is unchanged.
    public static Membership apply(Membership before, ClusterMemberAttrSetRequest request) {
        Optional<MemberRow> known = before.find(request.getMemberID());
        return known.map(member -> before.with(new MemberRow(member.id(), member.peerUrls(),
                member.learner(), request.getMemberAttributes().getName(),
                request.getMemberAttributes().getClientUrlsList()))).orElse(before);
    }

    private static Membership add(
            Membership before, ConfChanges.Decoded decoded, LearnerLimit learners) {
        MemberRow member = named(decoded);
        if (decoded.promotes()) {
            return promote(before, known(before, member.id()));
        }
        before.requireNew(member);
        boolean learner = decoded.change().steps().getFirst().kind() == ConfChange.Kind.ADD_LEARNER;
        if (learner) {
            learners.orProposed(decoded.context()).check(before, member);
        }
        return before.with(member.withLearner(learner));
    }

    private static Membership promote(Membership before, MemberRow member) {
        if (!member.learner() || before.unmarked().contains(member.id())) {
            throw new KvException(ErrorCode.MEMBER_NOT_LEARNER);
        }
        return before.with(member.withLearner(false));
    }

    private static Membership update(Membership before, MemberRow member) {
        MemberRow known = known(before, member.id());
        before.requireFreeUrls(member);
        return before.with(new MemberRow(member.id(), member.peerUrls(), known.learner(),
                known.name(), known.clientUrls()));
    }

    private static MemberRow known(Membership membership, long id) {
        return membership.find(id)
                .orElseThrow(() -> new KvException(ErrorCode.MEMBER_NOT_FOUND));
    }

    /// Decodes the member in a change, and checks that it has the id that the change contains.
    private static MemberRow named(ConfChanges.Decoded decoded) {
        MemberRow member = decoded.member();
        InvariantError.check(member.id() == decoded.change().steps().getFirst().nodeId(),
                "a committed change of membership has two different member ids");
        return member;
    }
}
