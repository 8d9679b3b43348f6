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

/// Checks that all members serve the same [Facts], and that the facts are as expected: the members
/// that the drill has added, the passwords that it has set, each acknowledged key of the [Ledger],
/// and all else as it was after the last calls.
final class Agreement {

    /// How long members may differ: a call that was undecided may still take effect, and learners
    /// and lists of members may be behind.
    private static final Duration SETTLING = Duration.ofSeconds(15);
    private static final long AGAIN_MS = 500;
    private static final int SHOWN = 12;

    private final DrilledCluster cluster;
    private final Ledger ledger;
    private Map<String, String> kept;
    private Map<String, String> reference;

    Agreement(DrilledCluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /// Must be called before random calls change the data. The next check then records the facts
    /// that must stay unchanged from then on.
    void expectChanges() {
        kept = null;
    }

    void require() throws IOException {
        long deadline = System.nanoTime() + SETTLING.toNanos();
        for (List<String> found = differences(); !found.isEmpty(); found = differences()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        String.join("\n", found.subList(0, Math.min(SHOWN, found.size()))));
            }
            Await.pause(AGAIN_MS);
        }
        cluster.requireAlive();
        kept = only(reference, Agreement::staysBetweenCalls);
    }

    private List<String> differences() throws IOException {
        List<String> found = new ArrayList<>();
        Node first = cluster.voters().getFirst();
        reference = read(first);
        for (Node node : cluster.members(node -> node.started && node != first)) {
            compare(first.toString(), only(reference, name -> node.servesAll()
                    || name.startsWith(Facts.KEY) || name.equals(Facts.REVISION)),
                    node, read(node), found);
        }
        compare("the drill", members(), first,
                only(reference, name -> name.startsWith(Facts.MEMBER)), found);
        compare("the drill", logins(), first,
                only(reference, name -> name.startsWith(Facts.LOGIN)), found);
        if (kept != null) {
            compare("the cluster before", kept, first,
                    only(reference, Agreement::staysBetweenCalls), found);
        }
        return found;
    }

    /// Reads a member's facts. A voter or a replica reads linearizably, so it must have each
    /// acknowledged key at once.
    private Map<String, String> read(Node node) throws IOException {
        Set<String> lost = new TreeSet<>(node.servesAll() ? ledger.acknowledged() : Set.of());
        Map<String, String> facts =
                cluster.ask(node + " tells its state", () -> Facts.of(cluster, node));
        lost.removeIf(key -> facts.containsKey(Facts.KEY + key));
        assertEquals(Set.of(), lost, "acknowledged writes that " + node + " lacks");
        return facts;
    }

    private Map<String, String> members() {
        Map<String, String> expected = new TreeMap<>();
        for (Node node : cluster.members()) {
            Member.Builder member = Member.newBuilder().setID(node.id).setIsLearner(node.learner)
                    .addPeerURLs(node.process.peerUrl().toString());
            if (node.started || !node.learner) { // only new learners are checked before their start
                member.setName(node.name()).addClientURLs(node.process.clientUrl().toString());
            }
            expected.put(Facts.MEMBER + Long.toHexString(node.id), Facts.line(member.build()));
        }
        return expected;
    }

    /// For each user, the expected results of a login with the right password and with an empty
    /// one.
    private Map<String, String> logins() {
        String answers = cluster.client.usersOn() ? "accepted, refused" : "off, off";
        return cluster.client.passwords().keySet().stream()
                .collect(Collectors.toMap(user -> Facts.LOGIN + user, _ -> answers));
    }

    private static boolean staysBetweenCalls(String name) {
        return Stream.of(Facts.KEY + Ledger.PREFIX, Facts.REVISION, Facts.LOGIN, Facts.MEMBER)
                .noneMatch(name::startsWith);
    }

    private static Map<String, String> only(Map<String, String> facts, Predicate<String> names) {
        Map<String, String> selected = new TreeMap<>(facts);
        selected.keySet().removeIf(names.negate());
        return selected;
    }

    private static void compare(String source, Map<String, String> expected, Node node,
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
