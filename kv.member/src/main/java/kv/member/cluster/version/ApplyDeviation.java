package kv.member.cluster.version;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.transport.peer.PeerVersion;

/// A way in which older releases of etcd apply an entry differently from 3.7.1. The names are
/// stored in the log and in the table `cluster`.
public enum ApplyDeviation {

    /// The permissions for nested transactions are not checked.
    NESTED_TXN_UNCHECKED(Feature.USERS, "3.4.42", "3.5.28", "3.6.9"),
    /// A put in a transaction needs no permission for `prev_kv` or for the other keys of its lease.
    TXN_PUT_KEY_ONLY(Feature.USERS, "3.4.44", "3.5.30", "3.6.11"),
    /// The keys of a lease are checked for root too, so root needs the current auth revision.
    ROOT_LEASE_CHECKED(Feature.USERS, "3.4.27", "3.5.10"),
    /// A role can get a permission whose key is empty, or whose range is empty or inverted.
    EMPTY_RANGE_GRANTED(Feature.USERS, "3.4.25", "3.5.8"),
    /// A user who is given neither password nor hash logs in with the empty password.
    EMPTY_PASSWORD_VALID(Feature.USERS, "3.5.0"),
    /// An alarm of the type `NONE` is raised like any other.
    ALARM_NONE_RAISED(Feature.NOSPACE, "3.5.0"),
    /// The alarm `NOSPACE` does not stop puts in nested transactions.
    NESTED_PUT_FREE(Feature.NOSPACE, "3.5.33", "3.6.14", "3.7.1"),
    /// An update of a learner's URLs lists it as a voter, so that its promotion is refused.
    UPDATE_UNMARKS_LEARNER(null, "3.5.31", "3.6.12");

    /// A feature that must be on for a deviation to matter.
    public enum Feature {

        /// Authentication.
        USERS("authentication is on", "turn authentication off"),
        /// The alarm `NOSPACE`.
        NOSPACE("the alarm NOSPACE is raised", "free space and disarm the alarm");

        private final String enabledText;
        private final String turnOffAdvice;

        Feature(String enabledText, String turnOffAdvice) {
            this.enabledText = enabledText;
            this.turnOffAdvice = turnOffAdvice;
        }

        String enabledText() {
            return enabledText;
        }

        String turnOffAdvice() {
            return turnOffAdvice;
        }
    }

    private final Feature feature;
    private final List<EtcdRelease> fixedReleases;

    /// @param feature the feature with which the deviation matters; null if the deviation is never
    ///     a reason to refuse a start
    /// @param fixes the first release without the deviation for each version that got the fix,
    ///     ascending. Earlier versions have the deviation in all releases, later ones in none
    ApplyDeviation(Feature feature, String... fixes) {
        this.feature = feature;
        this.fixedReleases = Stream.of(fixes).map(EtcdRelease::of).toList();
    }

    Feature feature() {
        return feature;
    }

    /// Whether the deviation is a reason to refuse a start while these features are on.
    boolean blocksStart(Set<Feature> on) {
        return feature != null && on.contains(feature);
    }

    /// Whether a release of etcd has this deviation.
    boolean isPresentIn(EtcdRelease release) {
        return firstFixedRelease(release.version()).map(fix -> release.patch() < fix.patch())
                .orElse(release.version().compareTo(fixedReleases.getFirst().version()) < 0);
    }

    /// The first release of a version that does not have this deviation, if it was fixed there.
    Optional<EtcdRelease> firstFixedRelease(PeerVersion version) {
        return fixedReleases.stream().filter(fix -> fix.version().equals(version)).findFirst();
    }
}
