package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.member.config.TimingConfig;
import kv.member.loop.Clock;
import kv.store.engine.CompactionDigest;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.mvcc.LiveKeyChecksums.Sample;
import kv.store.mvcc.MvccStore;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Members with equal stores compare their live keys. The network lets chosen members see other
/// data at their peers, and delivers the requests and responses in a random order.
class DataQuarantineTest {

    private final List<Node> nodes = new ArrayList<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(1);
    private Membership membership;

    @TempDir
    private Path temp;

    private final class Node implements Network {

        private final long id;
        private final DataQuarantine quarantine;
        private final LiveKeyComparison comparison;
        /// Whether all other members seem to agree on other data.
        private boolean outvoted;

        Node(long id) {
            this.id = id;
            MvccStore store = LiveKeyComparisonTest.storeAt(1);
            var peers = new PeerHashes(this, () -> membership, id, "9",
                    new TimingConfig(100, 1_000, true, true, 0, false, OptionalLong.empty()));
            quarantine = new DataQuarantine(new DataQuarantine.Dependencies(
                    store, peers, () -> false, Clock.SYSTEM, () -> { }),
                    DiskFiles.INSTANCE, temp.resolve("m" + id));
            comparison = quarantine.newKeyComparison(9, this);
            comparison.doWork(0);
        }

        @Override
        public PeerLinks links(PeerIdentity self, PeerEvents events) {
            throw new AssertionError("a comparison needs no links");
        }

        @Override
        public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
            var answer = new CompletableFuture<PeerAnswer>();
            underWay.add(() -> {
                Node asked = node(request.url().getPort());
                String text = switch (request.path()) {
                    case LiveKeysPage.PATH -> asked.page(outvoted);
                    case ChecksumPages.DIGESTS_PATH -> asked.quarantine.digestsPage();
                    default -> "[]";
                };
                underWay.add(() -> answer.complete(
                        PeerAnswer.of(200, Map.of(), text.getBytes(StandardCharsets.UTF_8))));
            });
            return answer;
        }

        private String page(boolean otherData) {
            LiveKeysPage page = LiveKeysPage.parse(9, id, comparison.page()).orElseThrow();
            return (otherData ? new LiveKeysPage(page.mark(), List.of(new Sample(1, 5, 5, 5)))
                    : page).format(9, id);
        }
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    /// Starts the members with the ids from 1 on. The learners are last.
    private void start(int voterCount, int learnerCount) {
        membership = Membership.of(LongStream.rangeClosed(1, voterCount + learnerCount)
                .mapToObj(id -> new MemberRow(
                        id, List.of("http://m:" + id), id > voterCount, "m" + id, List.of()))
                .toList(), List.of(), "");
        nodes.clear();
        membership.members().forEach(member -> nodes.add(new Node(member.id())));
    }

    private void storeVerdict(int id) throws IOException {
        Path file = DataDirectory.verdict(temp.resolve("m" + id));
        Files.createDirectories(file.getParent());
        Files.writeString(file, "contradicted 9\n");
    }

    private void compareAll(Runnable afterEachStep) {
        nodes.forEach(node -> underWay.add(
                () -> node.comparison.doWork(node.comparison.nextDeadlineNs())));
        while (!underWay.isEmpty()) {
            underWay.remove(random.nextInt(underWay.size())).run();
            afterEachStep.run();
        }
    }

    private List<Long> withholdingIds() {
        return nodes.stream().filter(node -> node.quarantine.withholdsData())
                .map(node -> node.id).toList();
    }

    @ParameterizedTest
    @CsvSource({"2, 0, false", "3, 0, true", "4, 0, true", "5, 0, true", "1, 1, false",
        "2, 1, true"})
    void aMajorityOfAtLeastTwoVotersStopsAMember(int voters, int learners, boolean stops) {
        start(voters, learners);
        nodes.getLast().outvoted = true;
        compareAll(() -> { });

        assertEquals(stops ? List.of(nodes.getLast().id) : List.of(), withholdingIds());
    }

    /// Each member finds that all others agree against it, as if each differed in another way.
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void simultaneousComparisonsNeverContradictHalfOfTheVoters(int voters) {
        for (int seed = 0; seed < 50; seed++) {
            random = new SplittableRandom(seed);
            start(voters, 0);
            nodes.forEach(node -> node.outvoted = true);
            for (int round = 0; round < 3; round++) {
                compareAll(() -> assertTrue(2 * nodes.stream()
                        .filter(node -> node.quarantine.isContradicted()).count() < voters));
            }
        }
    }

    @Test
    void aMemberThatWasContradictedEarlierIsNoWitness() throws IOException {
        storeVerdict(3);
        start(3, 0);
        node(1).outvoted = true;
        compareAll(() -> assertEquals(List.of(3L), withholdingIds()));
    }

    @Test
    void afterRemovalsAtMostHalfOfTheVotersWithholdTheirData() throws IOException {
        storeVerdict(1);
        storeVerdict(2);
        storeVerdict(6);
        start(5, 1);
        compareAll(() -> { });
        membership = membership.without(5);
        assertEquals(List.of(1L, 2L, 6L), withholdingIds());

        membership = membership.without(4);
        assertEquals(List.of(1L, 6L), withholdingIds());
        assertTrue(node(2).quarantine.refusal().isPresent(), "it still sends no snapshot");
    }

    @Test
    void theOthersLearnOfAVerdictWithoutAnyCompaction() {
        start(3, 0);
        node(3).outvoted = true;
        compareAll(() -> { });
        compareAll(() -> { });

        assertTrue(node(1).quarantine.knownVerdicts().isContradictedAt(3, 0));
        assertFalse(node(1).quarantine.knownVerdicts().isContradictedAt(2, 0));
    }

    @Test
    void aSuspectedMemberIsNoWitnessInTheComparisonOfDigestsEither() {
        assertEquals("[[7,2,3,1]]", ChecksumPages.digestsText(
                List.of(new CompactionDigest(7, 2, 3)), DataMark.SUSPECTED));
    }

    @Test
    void aDifferenceThatACompactionHasRemovedBeginsNoVerdict() {
        var agreed = new DataVerdict(DataVerdict.Kind.CLEAR, 20);
        assertEquals(agreed, agreed.afterDifferentKeys(19));
        assertEquals(DataVerdict.Kind.CONTRADICTED, agreed.afterDifferentKeys(20).kind());
    }
}
