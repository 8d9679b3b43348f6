package kv.member.cluster.version;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.transport.peer.PeerVersion;

/// The programs that the members run, as far as they have responded.
///
/// @param byMemberId the program of each member that has responded, by its id
/// @param allResponded whether all members have responded
public record ReportedPrograms(Map<Long, ReportedProgram> byMemberId, boolean allResponded) {

    /// Copies the map, so that the record is immutable.
    public ReportedPrograms {
        byMemberId = Collections.unmodifiableSortedMap(new TreeMap<>(byMemberId));
    }

    /// The lowest etcd version of all members; empty if a member has not responded.
    public Optional<PeerVersion> lowestVersion() {
        return byMemberId.values().stream().map(ReportedProgram::version)
                .min(PeerVersion::compareTo).filter(version -> allResponded);
    }

    /// Whether all members are known to run kvd.
    public boolean onlyKvd() {
        return allResponded && etcdReleases().isEmpty();
    }

    /// Whether a member runs etcd before this release, or has not responded.
    public boolean mayHaveEtcdBefore(EtcdRelease first) {
        return !allResponded || etcdReleases().stream().anyMatch(release ->
                release.version().equals(first.version()) ? release.patch() < first.patch()
                        : release.version().compareTo(first.version()) < 0);
    }

    /// Whether all members have responded, and those that run kvd have at least this level.
    public boolean allHaveLevel(int level) {
        return allResponded && !anyBelowLevel(level);
    }

    private boolean anyBelowLevel(int level) {
        return byMemberId.values().stream()
                .anyMatch(program -> program.level().orElse(level) < level);
    }

    private List<EtcdRelease> etcdReleases() {
        return byMemberId.values().stream().filter(program -> !program.isKvd())
                .map(ReportedProgram::release).toList();
    }

    /// Returns the rules by which the members should apply entries: with every deviation of the
    /// etcd members, or those of the cluster version if there are none.
    ///
    /// Once all members have responded, the result does not depend on `standing`. So members that
    /// disagree, because one has missed the entry with the rules, come to agree again.
    ///
    /// New deviations are adopted even while a member has not responded, or kvd would drop writes
    /// that etcd has acknowledged. If that member is kvd at level 0, it differs from etcd whatever
    /// the others do.
    ///
    /// @param standing the rules that the members follow now
    /// @param clusterVersion empty if there is none
    public ApplyRules wantedRules(ApplyRules standing, String clusterVersion) {
        if (anyBelowLevel(ApplyRules.MIN_KVD_LEVEL)) {
            return ApplyRules.CURRENT;
        }
        if (onlyKvd()) {
            return ApplyRules.forClusterVersion(clusterVersion);
        }
        Stream<ApplyRules> kept = allHaveLevel(ApplyRules.MIN_KVD_LEVEL)
                ? Stream.empty() : Stream.of(standing);
        return new ApplyRules(Stream.concat(kept, etcdReleases().stream().map(ApplyRules::of))
                .flatMap(rules -> rules.deviations().stream()).collect(Collectors.toSet()));
    }

    /// Returns why kvd must not start beside the first incompatible member, with that member's id;
    /// see [ReportedProgram#startRefusal(Set)].
    ///
    /// @param followed the deviations to ignore, because kvd follows them already
    public Optional<String> startRefusal(Set<ApplyDeviation.Feature> on, ApplyRules followed) {
        return byMemberId.entrySet().stream()
                .flatMap(member -> member.getValue().startRefusal(on, followed).stream()
                        .map(text -> "member " + Long.toHexString(member.getKey()) + ": " + text))
                .findFirst();
    }
}
