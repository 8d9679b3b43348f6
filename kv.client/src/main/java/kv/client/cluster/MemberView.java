package kv.client.cluster;

import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.StatusResponse;

/// The state of one member. Immutable.
///
/// @param id the member's id
/// @param name the member's name; empty until it has started once
/// @param learner whether the member is a learner, which has no vote
/// @param clientUrls the member's advertised client URLs; those that take the user's login first
/// @param status the member's status; empty if it did not respond
/// @param silence the reason why the member did not respond; empty if it did
/// @param learning what kvd tells about a learner that is joining or a replica
/// @param countsInUse whether its quota is known to count only the space in use, as that of kvd
///     does; etcd's counts the whole file
public record MemberView(
        long id,
        String name,
        boolean learner,
        List<String> clientUrls,
        Optional<StatusResponse> status,
        Optional<String> silence,
        Optional<LearnerState> learning,
        boolean countsInUse) {

    /// The silence of a member at whose advertised URL another one has responded.
    static final String OTHER_MEMBER = "its URL leads to another member";

    /// Creates the view of a member whose quota may count its whole file.
    public MemberView(long id, String name, boolean learner, List<String> clientUrls,
            Optional<StatusResponse> status, Optional<String> silence,
            Optional<LearnerState> learning) {
        this(id, name, learner, clientUrls, status, silence, learning, false);
    }

    /// Creates the view of a member of which only etcd's calls have told.
    public MemberView(long id, String name, boolean learner, List<String> clientUrls,
            Optional<StatusResponse> status, Optional<String> silence) {
        this(id, name, learner, clientUrls, status, silence, Optional.empty());
    }

    MemberView with(Optional<LearnerState> told) {
        return new MemberView(id, name, learner, clientUrls, status, silence, told, countsInUse);
    }

    MemberView countingInUse() {
        return new MemberView(id, name, learner, clientUrls, status, silence, learning, true);
    }

    /// The bytes that count for the member's quota; empty if it did not respond.
    public Optional<Long> quotaUsedBytes() {
        return status.map(told -> countsInUse ? told.getDbSizeInUse() : told.getDbSize());
    }

    /// The part of its quota that the member has used; 0 if it reports none.
    double quotaUsed() {
        return status.filter(told -> told.getDbSizeQuota() > 0)
                .map(told -> (double) quotaUsedBytes().orElseThrow() / told.getDbSizeQuota())
                .orElse(0.0);
    }

    /// The member's name, or its id if it has no name.
    public String shownName() {
        return name.isEmpty() ? hexId() : name;
    }

    /// Whether the member was added, and has never told the cluster its name and its URLs.
    boolean hasNotStarted() {
        return name.isEmpty() && clientUrls.isEmpty() && status.isEmpty();
    }

    /// Whether the member has refused the caller's token, as it does after a restart.
    public boolean lostLogin() {
        return silence.equals(Optional.of(ErrorCode.INVALID_AUTH_TOKEN.text()));
    }

    /// Whether the member's status is missing for a reason that says nothing about its health.
    boolean isUnchecked() {
        return silence.filter(reason -> reason.equals(OTHER_MEMBER)
                || MemberProbe.refusesCaller(reason)).isPresent();
    }

    /// Whether the member has not responded, not even with a refusal.
    boolean isSilent() {
        return silence.isPresent() && !lostLogin() && !isUnchecked();
    }

    /// Whether the time ran out while connecting to the member or waiting for its status.
    public boolean timedOut() {
        return silence.orElse("").matches("(?s).*(deadline exceeded|timed out).*");
    }

    /// Whether the member was not asked, because the caller's login would have gone without TLS.
    boolean lacksTls() {
        return silence.filter(reason -> reason.contains("has no TLS, so")).isPresent();
    }

    /// The member's id as etcd's tools print it, in hexadecimal.
    public String hexId() {
        return Long.toHexString(id);
    }
}
