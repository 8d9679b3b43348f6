package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.Member;
import kv.harness.Await;

/// Checks that all members serve the same [MemberFacts], and that the facts are as expected: the
/// members that the drill has added, the passwords that it has set, each acknowledged key of the
/// [LedgerWriter], and all else as it was after the last calls.
final class AgreementCheck {

    /// How long members may differ: a call that was undecided may still take effect, and learners
    /// and lists of members may be behind.
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(15);
    private static final long RETRY_DELAY_MS = 500;
    private static final int MAX_SHOWN_DIFFERENCES = 12;

    private final DrilledCluster cluster;
    private final LedgerWriter ledger;
    private Map<String, String> unchangingFacts;
    private Map<String, String> firstVoterFacts;

    AgreementCheck(DrilledCluster cluster, LedgerWriter ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /// Must be called before random calls change the data. The next check then records the facts
    /// that must stay unchanged from then on.
    void expectChanges() {
        unchangingFacts = null;
    }

    void requireAgreement() throws IOException {
        long deadline = System.nanoTime() + CONVERGENCE_TIMEOUT.toNanos();
        for (List<String> found = differences(); !found.isEmpty(); found = differences()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(String.join("\n",
                        found.subList(0, Math.min(MAX_SHOWN_DIFFERENCES, found.size()))));
            }
            Await.pause(RETRY_DELAY_MS);
        }
        cluster.requireAlive();
        unchangingFacts = filterByName(firstVoterFacts, AgreementCheck::staysBetweenCalls);
    }

    private List<String> differences() throws IOException {
        List<String> found = new ArrayList<>();
        DrilledMember first = cluster.voters().getFirst();
        firstVoterFacts = read(first);
        for (DrilledMember node : cluster.members(node -> node.started && node != first)) {
            compare(first.toString(), filterByName(firstVoterFacts, name -> node.servesAllRequests()
                    || name.startsWith(MemberFacts.KEY) || name.equals(MemberFacts.REVISION)),
                    node, read(node), found);
        }
        compare("the drill", expectedMembers(), first,
                filterByName(firstVoterFacts, name -> name.startsWith(MemberFacts.MEMBER)), found);
        compare("the drill", expectedLogins(), first,
                filterByName(firstVoterFacts, name -> name.startsWith(MemberFacts.LOGIN)), found);
        if (unchangingFacts != null) {
            compare("the cluster before", unchangingFacts, first,
                    filterByName(firstVoterFacts, AgreementCheck::staysBetweenCalls), found);
        }
        return found;
    }

    /// Reads a member's facts. A voter or a replica reads linearizably, so it must have each
    /// acknowledged key at once.
    private Map<String, String> read(DrilledMember node) throws IOException {
        Set<String> lost =
                new TreeSet<>(node.servesAllRequests() ? ledger.acknowledgedKeys() : Set.of());
        Map<String, String> facts = cluster.callUntilAnswered(
                node + " tells its state", () -> MemberFacts.of(cluster, node));
        lost.removeIf(key -> facts.containsKey(MemberFacts.KEY + key));
        assertEquals(Set.of(), lost, "acknowledged writes that " + node + " lacks");
        return facts;
    }

    private Map<String, String> expectedMembers() {
        Map<String, String> expected = new TreeMap<>();
        for (DrilledMember node : cluster.members()) {
            Member.Builder member = Member.newBuilder().setID(node.id).setIsLearner(node.learner)
                    .addPeerURLs(node.process.peerUrl().toString());
            if (node.started || !node.learner) { // only new learners are checked before their start
                member.setName(node.name()).addClientURLs(node.process.clientUrl().toString());
            }
            expected.put(MemberFacts.MEMBER + Long.toHexString(node.id),
                    MemberFacts.singleLine(member.build()));
        }
        return expected;
    }

    /// For each user, the expected results of a login with the right password and with an empty
    /// one.
    private Map<String, String> expectedLogins() {
        String answers = cluster.client.authEnabled() ? "accepted, refused" : "off, off";
        return cluster.client.passwords().keySet().stream()
                .collect(Collectors.toMap(user -> MemberFacts.LOGIN + user, _ -> answers));
    }

    private static boolean staysBetweenCalls(String name) {
        return Stream.of(MemberFacts.KEY + LedgerWriter.PREFIX, MemberFacts.REVISION,
                MemberFacts.LOGIN, MemberFacts.MEMBER).noneMatch(name::startsWith);
    }

    private static Map<String, String> filterByName(Map<String, String> facts,
            Predicate<String> names) {
        Map<String, String> selected = new TreeMap<>(facts);
        selected.keySet().removeIf(names.negate());
        return selected;
    }

    private static void compare(String source, Map<String, String> expected, DrilledMember node,
            Map<String, String> actual, List<String> found) {
        Set<String> names = new TreeSet<>(Comparator.reverseOrder()); // the many keys last
        names.addAll(expected.keySet());
        names.addAll(actual.keySet());
        for (String name : names) {
            if (!Objects.equals(expected.get(name), actual.get(name))) {
                found.add("%s: %s has <%s>, %s has <%s>".formatted(name, source,
                        expected.getOrDefault(name, "none"), node,
                        actual.getOrDefault(name, "none")));
            }
        }
    }
}
