package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import kv.api.report.KeyDifference;
import kv.api.report.KeyDifference.Side;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.Network;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Member 1 of cluster 9 has no keys, and samples of the indexes 4, 6 and 7. The test responds in
/// place of member 2, which is a learner.
class LiveKeyComparisonTest {

    private static final String SAME = "[[9,2],[7,1,0,0]]";
    private static final String DIFFERENT = "[[9,2],[7,5,3,77]]";
    private static final List<KeyDifference> REPORT =
            List.of(new KeyDifference(7, new Side("a (1)", 1, 0), new Side("b (2)", 5, 3)));

    private MvccStore store = storeAt(7);
    private Membership membership = Membership.of(List.of(
            new MemberRow(1, List.of("http://a:1"), false, "a", List.of()),
            new MemberRow(2, List.of("http://b:1"), true, "b", List.of())), List.of(), "");
    private CompletableFuture<PeerAnswer> response;
    private final LiveKeyComparison comparison = new LiveKeyComparison(9, 1,
            () -> store.liveKeyChecksums(), () -> membership, new ScriptedNetwork(), new NoJudge());

    private static final class NoJudge implements LiveKeyComparison.Judge {

        @Override
        public DataMark mark() {
            return DataMark.NONE;
        }

        @Override
        public void onMark(long memberId, DataMark mark) {
            // the report does not depend on marks
        }

        @Override
        public void judgeKeys(Supplier<CompletableFuture<OptionalLong>> round) {
            round.get();
        }
    }

    private final class ScriptedNetwork implements Network {

        @Override
        public PeerLinks links(PeerIdentity self, PeerEvents events) {
            throw new AssertionError("the comparison needs no links");
        }

        @Override
        public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
            assertEquals("http://b:1/members/live-keys", request.url() + request.path());
            return response;
        }
    }

    static MvccStore storeAt(int lastIndex) {
        MvccStore opened = MvccStore.open(new HeapEngine(HeapState.EMPTY),
                MvccOptions.defaults().withValueCacheBytes(0), Headers.REVISION_ONLY);
        for (int index = 1; index <= lastIndex; index++) {
            opened.begin(index, 1).end();
        }
        return opened;
    }

    @BeforeEach
    void start() {
        comparison.doWork(0);
    }

    private List<KeyDifference> compare(int status, String page) {
        response = CompletableFuture.completedFuture(
                PeerAnswer.of(status, Map.of(), page.getBytes(StandardCharsets.UTF_8)));
        comparison.doWork(comparison.nextDeadlineNs());
        return comparison.differences();
    }

    @Test
    void thePageHasTheIdsAndTheSamples() {
        assertEquals("[[9,1,0],[7,1,0,0],[6,1,0,0],[4,1,0,0]]", comparison.page());
    }

    @Test
    void comparesSoonAfterTheStartAndThenEveryTwentySeconds() {
        for (long second : List.of(1L, 3L, 7L, 15L, 31L, 51L, 71L)) {
            comparison.doWork(comparison.nextDeadlineNs() - 1);
            assertEquals(TimeUnit.SECONDS.toNanos(second), comparison.nextDeadlineNs());
            compare(200, SAME);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[7,2,0,0]", "[7,1,0,1]", "[9,1,0,0],[4,1,0,0],[6,1,0,1]",
        "[6,1,0,1],[4,1,0,0]"})
    void theRevisionAndTheChecksumAtTheNewestCommonIndexDecide(String samples) {
        assertEquals(1, compare(200, "[[9,2]," + samples + "]").size());
    }

    /// Another cluster, another member, no common index, and malformed pages.
    @ParameterizedTest
    @ValueSource(strings = {"[[8,2],[7,2,0,0]]", "[[9,3],[7,2,0,0]]", "[[9,2],[5,2,0,0],[0,2,0,0]]",
        "", "[]", "<html>", "[null]", "[[9,2],[7]]", "[[9,2],[7,null,0,0]]"})
    void aPageThatCannotBeComparedNeitherBeginsNorEndsAReport(String page) {
        assertEquals(List.of(), compare(200, page));
        compare(200, DIFFERENT);
        assertEquals(REPORT, compare(200, page));
    }

    @Test
    void aReportOutlastsFailedRequests() {
        compare(200, DIFFERENT);
        response = CompletableFuture.failedFuture(new IOException("refused"));
        comparison.doWork(comparison.nextDeadlineNs());

        assertEquals(REPORT, compare(503, SAME));
    }

    @Test
    void anOlderIndexNeitherEndsNorRenewsAReport() {
        compare(200, DIFFERENT);
        assertEquals(REPORT, compare(200, "[[9,2],[4,1,0,0]]"));
        compare(200, SAME);
        assertEquals(List.of(), compare(200, "[[9,2],[4,2,0,0]]"));
    }

    @Test
    void aReportEndsIfThePeerNoLongerHasThePage() {
        compare(200, DIFFERENT);
        assertEquals(List.of(), compare(404, "404 page not found"));
    }

    @Test
    void aReportEndsWithTheRemovalOfThePeer() {
        compare(200, DIFFERENT);
        membership = membership.without(2);
        assertEquals(List.of(), comparison.differences());
    }

    @Test
    void aReportEndsWhenASnapshotReplacesTheLocalState() {
        compare(200, DIFFERENT);
        store = storeAt(20);
        assertEquals(List.of(), comparison.differences());
    }

    @Test
    void logsTheBeginningAndTheEndOfADifferenceOnce() {
        List<Level> levels = new ArrayList<>();
        Logger logger = Logger.getLogger(LiveKeyComparison.class.getName());
        logger.setLevel(Level.INFO);
        logger.setFilter(record -> levels.add(record.getLevel()));
        try {
            List.of(SAME, DIFFERENT, DIFFERENT, SAME, SAME).forEach(page -> compare(200, page));
        } finally {
            logger.setFilter(null);
            logger.setLevel(null);
        }
        assertEquals(List.of(Level.WARNING, Level.INFO), levels);
    }
}
