package kv.member.upkeep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import kv.member.upkeep.HashWatch.Held;

/// What this member's comparisons have last shown about the data of each member, for its events. A
/// member that could not be compared keeps its finding. Any thread.
public final class DataFindings {

    private final PeerHashes peers;
    private final BooleanSupplier selfContradicted;
    /// By the names in [Held#member()].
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

    /// Null if that is not known.
    private Boolean contradicts(String member) {
        if (peers.ownName().filter(member::equals).isPresent()) {
            return selfContradicted.getAsBoolean();
        }
        return contradicted.get(member);
    }

    /// The voters whose data differs while no majority agrees, if any; an empty result until two
    /// voters were compared.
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
