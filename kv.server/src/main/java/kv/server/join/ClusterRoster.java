package kv.server.join;

import java.util.List;
import java.util.Optional;
import kv.store.schema.MemberRow;

/// The members of a cluster, from a linearizable read.
///
/// @param leaderId the id of the leader; 0 if it is unknown
/// @param commitIndex the index of the newest committed entry
/// @param diskUsage the database size and quota of the member that has answered
record ClusterRoster(long clusterId, long leaderId, long commitIndex, List<MemberRow> members,
        DiskUsage diskUsage) {

    /// The disk space of a member.
    ///
    /// @param usedBytes the part of its database that is in use
    /// @param quotaBytes negative without a quota; 0 if it is not reported, as by etcd 3.5
    record DiskUsage(long usedBytes, long quotaBytes) {
    }

    Optional<MemberRow> find(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    List<MemberRow> voters() {
        return members.stream().filter(member -> !member.learner()).toList();
    }

    static int quorum(int voters) {
        return voters / 2 + 1;
    }

    /// The names of members for a message; one that has never started has only its id.
    static String names(List<MemberRow> members) {
        return String.join(", ", members.stream().map(member ->
                member.name().isEmpty() ? Long.toHexString(member.id()) : member.name()).toList());
    }
}
