package kv.client.advice;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies all rules. Stateless.
public final class Advisor {

    /// The rules whose findings belong to the verdict: a problem changes it, and a warning is
    /// shown below it.
    private static final List<Function<Evidence, Stream<Advice>>> HEALTH_RULES = List.of(
            SecurityRules::certificates,
            SecurityRules::callerCertificate,
            ClientTlsRules::expiringCertificates,
            ClientTlsRules::failingHandshakes,
            SecurityRules::initWithoutAuth,
            SecurityRules::unusedRootPassword,
            TrustRules::lostRevocations,
            TrustRules::differentRequirements,
            TrustRules::differentRevocations,
            TrustRules::differentAuthorities,
            TrustRules::unusableFiles,
            ClusterRules::fullPorts,
            ShortageRules::refusedClients,
            ShortageRules::overloadedMembers,
            FailoverRules::roomForClients,
            StorageRules::dataMemory,
            StorageRules::neverCompacted,
            QuotaRules::notEnforced,
            QuotaRules::invalidDefinitions,
            QuotaRules::nearlyFull,
            QuotaRules::noRoomInStore,
            ClusterRules::storedPeerUrls,
            ClusterRules::waitingLearners);
    /// The other rules; of equally urgent findings, those of the first rule come first.
    private static final List<Function<Evidence, Stream<Advice>>> RULES = List.of(
            ClusterRules::faults,
            StorageRules::unsafeData,
            ClusterRules::evenVoters,
            ClusterRules::singleMember,
            ClusterRules::leaderChanges,
            ClusterRules::slowNetwork,
            StorageRules::slowDisk,
            StorageRules::noBackup,
            StorageRules::longHistory,
            StorageRules::unusedSpace,
            SecurityRules::openToAll,
            SecurityRules::readableTraffic,
            SecurityRules::unusedBoringSsl,
            ClusterRules::slowWatchers,
            ClusterRules::openFiles);

    private Advisor() {
    }

    /// The number of rules.
    public static int rules() {
        return RULES.size() + HEALTH_RULES.size();
    }

    /// Returns everything that the rules find, the most urgent first.
    public static List<Advice> advise(Evidence evidence) {
        return Stream.concat(RULES.stream(), HEALTH_RULES.stream())
                .flatMap(rule -> rule.apply(evidence))
                .sorted(Comparator.comparing(Advice::level)).toList();
    }

    static Stream<Advice> healthFindings(Evidence evidence) {
        return HEALTH_RULES.stream().flatMap(rule -> rule.apply(evidence));
    }
}
