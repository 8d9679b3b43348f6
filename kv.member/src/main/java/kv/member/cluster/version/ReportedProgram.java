package kv.member.cluster.version;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kv.transport.peer.PeerVersion;

/// The program that a member runs, according to `/version` on its peer port.
///
/// @param release the member's release of etcd, or the release that kvd reports
/// @param level the level of kvd, which is 0 if it announces none; empty for etcd
/// @param dataMemory the member's heap for data; empty for etcd and for releases of kvd without a
///     limit
/// @param quota the member's storage quota; empty for etcd and for kvd up to 0.4.0
/// @param releasedRevision the newest compaction whose freed space `quota` fully reflects; empty
///     for kvd up to 0.5.0, and if the member's storage engine does not report it
/// @param needsHashes whether the member may compare etcd's hashes of compactions: it has no
///     digests, or `CompactHashCheck` is on
/// @param preference what the member says about who should lead
/// @param writesBackup whether the member writes the continuous backup while etcd leads
public record ReportedProgram(EtcdRelease release, OptionalInt level, Optional<Capacity> dataMemory,
        Optional<Capacity> quota, OptionalLong releasedRevision, boolean needsHashes,
        LeaderPreference preference, boolean writesBackup) {

    /// The level of this release of kvd. A release that adds a kind of entry or an apply rule
    /// raises the level, and uses the addition only when all members have it
    /// ([ReportedPrograms#allHaveLevel(int)]).
    public static final int LEVEL = 2;

    /// The level from which a waiting `Lock` or `Campaign` claims its key again at its turn, if
    /// another call has written the key.
    public static final int CLAIM_AT_TURN_LEVEL = 2;

    /// The size and the use of the heap or the quota that a member has for stored data.
    ///
    /// @param limitBytes the size; negative for a quota without a limit
    /// @param neededBytes how much the member's data needs now
    /// @param borrowedBytes how much of the rest the member's connections and streams use
    public record Capacity(long limitBytes, long neededBytes, long borrowedBytes) {

        /// Creates a capacity from which clients borrow nothing.
        public Capacity(long limitBytes, long neededBytes) {
            this(limitBytes, neededBytes, 0);
        }

        /// Returns this capacity with another [#borrowedBytes()].
        public Capacity withBorrowedBytes(long bytes) {
            return new Capacity(limitBytes, neededBytes, bytes);
        }
    }

    /// Creates a program that reports only its release and its level.
    public ReportedProgram(EtcdRelease release, OptionalInt level) {
        this(release, level, Optional.empty(), Optional.empty(), OptionalLong.empty(), true,
                LeaderPreference.NONE, false);
    }

    /// The program of this member, which is this release of kvd.
    ///
    /// @param reported the version of etcd that this member reports
    public static ReportedProgram local(PeerVersion reported) {
        return new ReportedProgram(new EtcdRelease(reported, 0), OptionalInt.of(LEVEL));
    }

    /// The version of etcd that the program is compatible with.
    public PeerVersion version() {
        return release.version();
    }

    /// Whether the program is kvd, and not etcd.
    public boolean isKvd() {
        return level.isPresent();
    }

    /// Explains why kvd must not start beside this program, and what the operator can do.
    ///
    /// The log does not say which patch release has applied its earlier entries. So kvd, which
    /// applies them by the cluster version, may drop a write that this program has acknowledged.
    /// That cannot happen with etcd 3.4, whose rules are those of its cluster version.
    ///
    /// @param on the features that are on
    /// @return empty if there is no reason
    public Optional<String> startRefusal(Set<ApplyDeviation.Feature> on) {
        return startRefusal(on, ApplyRules.CURRENT);
    }

    /// Explains why kvd must not start beside this program; empty if it may.
    ///
    /// @param followed the deviations to ignore, because kvd follows them already
    Optional<String> startRefusal(Set<ApplyDeviation.Feature> on, ApplyRules followed) {
        if (isKvd() || version().compareTo(EntryFields.ETCD_34) <= 0) {
            return Optional.empty();
        }
        return Stream.of(ApplyDeviation.values())
                .filter(deviation -> deviation.blocksStart(on) && deviation.isPresentIn(release)
                        && !followed.has(deviation))
                .max(Comparator.comparingInt(deviation -> firstFixedRelease(deviation).patch()))
                .map(last -> "etcd " + release + " applies some transactions differently while "
                        + last.feature().enabledText() + "; update it to " + firstFixedRelease(last)
                        + " or later, or " + last.feature().turnOffAdvice()
                        + " until all members run kvd, or stop all members of etcd and then start"
                        + " them with kvd");
    }

    private EtcdRelease firstFixedRelease(ApplyDeviation deviation) {
        return deviation.firstFixedRelease(version()).orElseThrow();
    }
}
