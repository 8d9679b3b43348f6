package kv.member.upkeep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import kv.member.upkeep.DigestMonitor.MemberChecksums;

/// The latest result of comparing each member's data, for this member's events. A member that could
/// not be compared keeps its previous result. Any thread.
public final class DataComparisons {

    private final PeerHashes peers;
    private final BooleanSupplier selfContradicted;
    /// Whether a majority contradicts each member, by the member names in
    /// [MemberChecksums#member()].
    private final Map<String, Boolean> contradicted = new ConcurrentHashMap<>();
    private volatile Optional<List<String>> disputedVoters = Optional.empty();

    DataComparisons(PeerHashes peers, BooleanSupplier selfContradicted) {
        this.peers = peers;
        this.selfContradicted = selfContradicted;
    }

    /// Whether a majority contradicts a member; empty if no comparison has shown that yet.
    public Optional<Boolean> isContradicted(long memberId) {
        return peers.name(memberId).map(this::isContradicted);
    }

    /// Whether a majority contradicts the member with this name; null if that is not known.
    private Boolean isContradicted(String member) {
        if (peers.ownName().filter(member::equals).isPresent()) {
            return selfContradicted.getAsBoolean();
        }
        return contradicted.get(member);
    }

    /// The names of the voters whose data differs while no majority agrees. The list is empty if
    /// there is no such dispute, and absent until two voters were compared.
    public Optional<List<String>> disputedVoters() {
        return disputedVoters;
    }

    synchronized void onCompared(List<MemberChecksums> all) {
        for (MemberChecksums held : all) {
            Optional<Boolean> finding = held.trusted() || held.contradicted()
                    ? Optional.of(!held.trusted())
                    : new VoterChecksums(held.member(), all).majority().map(most -> !most.agrees());
            finding.ifPresent(differs -> contradicted.put(held.member(), differs));
        }
        contradicted.keySet().removeIf(member -> peers.id(member).isEmpty());
        List<MemberChecksums> voters = all.stream().filter(MemberChecksums::voter).toList();
        DigestMonitor.ComparisonResult result = DigestMonitor.compare(voters.stream()
                .filter(held -> !Boolean.TRUE.equals(isContradicted(held.member()))).toList());
        if (result.revision() > 0 || voters.size() == 1) {
            disputedVoters =
                    Optional.of(result.hasMajority() ? List.of() : result.differingMembers());
        }
    }
}
