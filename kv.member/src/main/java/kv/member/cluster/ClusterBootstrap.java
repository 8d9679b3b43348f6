package kv.member.cluster;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.member.config.ClusterConfig;
import kv.member.config.RefusedStart;
import kv.store.schema.MemberRow;

/// The cluster in which a member without a log starts. If it is new, all initial members derive the
/// same ids from the flags; if it is running, the ids come from its members.
///
/// @param self this member
/// @param members all members, by ascending id
/// @param clusterId the cluster's id
/// @param joins whether the cluster is already running; then the log begins empty, and the leader
///        sends its entries
public record ClusterBootstrap(
        MemberRow self, List<MemberRow> members, long clusterId, boolean joins) {

    /// Copies the list, so that the record is immutable.
    public ClusterBootstrap {
        members = List.copyOf(members);
    }

    /// Derives ids and members from `--initial-cluster`.
    ///
    /// @param name this member's name
    /// @throws RefusedStart if this member is not among the members in the flag
    public static ClusterBootstrap of(String name, ClusterConfig config) {
        List<MemberRow> members = new ArrayList<>();
        for (Map.Entry<String, List<URI>> initial : config.initial().entrySet()) {
            List<String> urls = initial.getValue().stream().map(URI::toString).toList();
            long id = MemberIds.member(urls, config.token());
            members.add(new MemberRow(id, urls, false, initial.getKey(), List.of()));
        }
        members.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
        MemberRow self = members.stream().filter(member -> member.name().equals(name)).findFirst()
                .orElseThrow(() -> RefusedStart.because("couldn't find local name \"" + name
                        + "\" in the initial cluster configuration", "unknown member"));
        return new ClusterBootstrap(self, members,
                MemberIds.cluster(members.stream().map(MemberRow::id).toList()), false);
    }

    /// All members except this one.
    public List<MemberRow> others() {
        return members.stream().filter(member -> member.id() != self.id()).toList();
    }
}
