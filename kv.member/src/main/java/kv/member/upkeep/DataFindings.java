package kv.member.upkeep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import kv.member.upkeep.HashWatch.Held;

/// The latest result of comparing each member's data, for this member's events. A member that could
/// not be compared keeps its previous result. Any thread.
public final class DataFindings {

    private final PeerHashes peers;
    private final BooleanSupplier selfContradicted;
    /// Whether a majority contradicts each member, by the member names in [Held#member()].
    private final Map<String, Boolean> contradicted = new ConcurrentHashMap<>();
    private volatile Optional<List<String>> disputed = Optional.empty();

    DataFindings(PeerHashes peers, BooleanSupplier selfContradicted) {
        this.peers = peers;
        this.selfContradicted = selfContradicted;
    }

    /// Whether a majority contradicts a member; empty if no comparison has shown that yet.
    public Optional<Boolean> contradicts(long memberId) {
        return peers.name(memberId).map(this::contradicts);
    }

    /// Whether a majority contradicts the member with this name; null if that is not known.
    private Boolean contradicts(String member) {
        if (peers.ownName().filter(member::equals).isPresent()) {
            return selfContradicted.getAsBoolean();
        }
        return contradicted.get(member);
    }

    /// The names of the voters whose data differs while no majority agrees. The list is empty if
    /// there is no such dispute, and absent until two voters were compared.
    public Optional<List<String>> disputed() {
        return disputed;
    }

    synchronized void onCompared(List<Held> all) {
        for (Held held : all) {
            Optional<Boolean> finding = held.trusted() || held.contradicted()
                    ? Optional.of(!held.trusted())
                    : new Witnesses(held.member(), all).majority().map(most -> !most.agrees());
            finding.ifPresent(differs -> contradicted.put(held.member(), differs));
        }
        contradicted.keySet().removeIf(member -> peers.id(member).isEmpty());
        List<Held> voters = all.stream().filter(Held::voter).toList();
        HashWatch.Result result = HashWatch.compare(voters.stream()
                .filter(held -> !Boolean.TRUE.equals(contradicts(held.member()))).toList());
        if (result.revision() > 0 || voters.size() == 1) {
            disputed = Optional.of(result.majority() ? List.of() : result.different());
        }
    }
}
