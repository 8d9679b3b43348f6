package kv.client.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.pb.etcdserverpb.StatusResponse;

/// The state of the cluster at one moment. Immutable.
///
/// @param silence the reason why the server returned no status. If it is not empty, the other
///     values are meaningless
/// @param clusterId the cluster's id
/// @param leaderId the leader's id, 0 if there is none
/// @param answeringId the id of the member that returned the status
/// @param term the Raft term
/// @param revision the newest revision of the store
/// @param members the members in the server's order; at least the one that returned the status
/// @param alarms the active alarms
/// @param read the result of a linearizable read
/// @param checks what the reads at all voters have shown
public record ClusterView(
        Optional<String> silence,
        long clusterId,
        long leaderId,
        long answeringId,
        long term,
        long revision,
        List<MemberView> members,
        List<Alarm> alarms,
        Read read,
        ClusterChecks checks) {

    /// Creates the view of a cluster whose checks have found nothing.
    public ClusterView(Optional<String> silence, long clusterId, long leaderId, long answeringId,
            long term, long revision, List<MemberView> members, List<Alarm> alarms, Read read) {
        this(silence, clusterId, leaderId, answeringId, term, revision, members, alarms, read,
                ClusterChecks.NO_FINDINGS);
    }

    /// One active alarm.
    ///
    /// @param kind etcd's name of the alarm, such as `NOSPACE`
    public record Alarm(long memberId, String kind) {
    }

    /// The result of a linearizable read, which needs a leader and a quorum.
    ///
    /// @param failure the reason if the read has failed; otherwise empty
    /// @param micros the latency of the read in microseconds
    public record Read(Optional<String> failure, long micros) {
    }

    /// Creates the view of a cluster whose server does not respond.
    public static ClusterView silent(String reason) {
        return new ClusterView(Optional.of(reason), 0, 0, 0, 0, 0, List.of(), List.of(),
                new Read(Optional.of(reason), 0));
    }

    /// Finds a member by id.
    public Optional<MemberView> member(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    /// The members that have not returned their status, except new ones that are catching up.
    public List<MemberView> silentMembers() {
        return members.stream().filter(member -> member.learning().isEmpty())
                .filter(MemberView::isSilent).toList();
    }

    /// The silent members that have run before.
    public List<MemberView> lostMembers() {
        return silentMembers().stream().filter(member -> !member.hasNotStarted()).toList();
    }

    /// The members that respond, but refuse the caller's token.
    public List<MemberView> membersWithoutLogin() {
        return members.stream().filter(MemberView::lostLogin).toList();
    }

    /// The number of voting members.
    public long voters() {
        return members.stream().filter(member -> !member.learner()).count();
    }

    /// The number of voting members that must respond, so that the cluster works.
    public long quorum() {
        return voters() / 2 + 1;
    }

    /// The number of voting members that have returned their status.
    public long respondingVoters() {
        return members.stream()
                .filter(member -> !member.learner())
                .filter(member -> !member.isSilent()).count();
    }

    /// What a member does: `leader`, `follower` or `learner`; `unreachable` if it has not returned
    /// its status, `unknown` if it has refused the caller or was not asked, or `not started` if it
    /// has never run. A learner may also be `joining`, `stuck` or a `replica`.
    public String role(MemberView member) {
        if (member.learning().isPresent()) {
            return member.learning().get().state();
        }
        if (member.hasNotStarted()) {
            return "not started";
        }
        if (member.silence().isPresent()) {
            return !member.isSilent() || member.lacksTls() ? "unknown" : "unreachable";
        }
        if (member.learner()) {
            return "learner";
        }
        return member.id() == leaderId ? "leader" : "follower";
    }

    /// The number of entries that a member has not received yet; empty without a leader.
    public OptionalLong lag(MemberView member) {
        Optional<StatusResponse> leader = member(leaderId).flatMap(MemberView::status);
        if (leader.isEmpty() || member.status().isEmpty()) {
            return member.learning().map(LearnerState::lagEntries).orElse(OptionalLong.empty());
        }
        return OptionalLong.of(Math.max(0,
                leader.get().getRaftIndex() - member.status().get().getRaftIndex()));
    }
}
