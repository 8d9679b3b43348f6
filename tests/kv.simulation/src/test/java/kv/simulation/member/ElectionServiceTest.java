package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.NAME;
import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.pb.v3electionpb.ProclaimRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ElectionService;
import kv.api.service.ReplyStream;
import kv.member.call.DataWithholding;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What candidates and observers of an election see.
class ElectionServiceTest {

    private static final String END = "the end";
    private static final LeaderRequest LEADER_REQUEST =
            LeaderRequest.newBuilder().setName(NAME).build();

    private final Observer observer = new Observer();
    private LockQueueFixture queue;

    /// Records the value of each leader that the stream reports, and the end of the stream.
    private static final class Observer implements ReplyStream<LeaderResponse> {

        private final List<String> seen = new ArrayList<>();
        private boolean reads = true;
        private Runnable onReady;

        @Override
        public boolean ready() {
            return reads;
        }

        @Override
        public void onReady(Runnable action) {
            onReady = action;
        }

        @Override
        public void next(LeaderResponse response) {
            seen.add(response.getKv().getValue().toStringUtf8());
        }

        @Override
        public void complete() {
            seen.add(END);
        }

        @Override
        public void fail(KvException refusal) {
            seen.add(refusal.getMessage());
        }
    }

    @BeforeEach
    void start() throws Exception {
        queue = new LockQueueFixture();
    }

    @Test
    void theOldestCandidateLeadsUntilItResigns() {
        assertEquals("election: no leader", leader());
        LeaderKey first = key(campaign(2, "two"));
        ServedCall second = campaign(1, "one");
        assertEquals("two", leader());
        assertFalse(second.ended());

        assertEquals("", resign(first).refusal());

        assertEquals(text("k/1"), key(second).getKey());
        assertEquals("one", leader());
    }

    @Test
    void aLeaderThatCampaignsAgainChangesItsValue() {
        LeaderKey first = key(campaign(1, "old"));

        assertEquals(first, key(campaign(1, "new")));
        assertEquals("new", leader());
    }

    @Test
    void theKeyOfAnEarlierLeadershipNeitherProclaimsNorResigns() {
        LeaderKey earlier = key(campaign(1, "earlier"));
        resign(earlier);
        LeaderKey later = key(campaign(1, "later"));

        assertEquals("election: not leader", proclaim(earlier, "stale").refusal());
        assertEquals("", resign(earlier).refusal());
        assertEquals("later", leader());

        assertEquals("", proclaim(later, "changed").refusal());
        assertEquals("changed", leader());
    }

    @Test
    void proclaimAndResignNeedALeader() {
        String refusal = "\"leader\" field must be provided";

        assertEquals(refusal, queue.call(queue.elections(), ElectionService::proclaim,
                ProclaimRequest.getDefaultInstance()).refusal());
        assertEquals(refusal, queue.call(queue.elections(), ElectionService::resign,
                ResignRequest.getDefaultInstance()).refusal());
    }

    @Test
    void aRequestThatIsRefusedAtOnceFailsTheCall() {
        assertEquals(ErrorCode.EMPTY_KEY.text(), resign(LeaderKey.getDefaultInstance()).refusal());
    }

    @Test
    void aWaiterFailsWhenItsWatchEnds() {
        campaign(1, "one");
        ServedCall compacted = campaign(2, "two");
        endWatchWith(WatchResponse.newBuilder().setCanceled(true).setCompactRevision(2).build());
        ServedCall denied = campaign(2, "two");
        endWatchWith(WatchResponse.newBuilder().setCanceled(true).setCancelReason("no").build());
        ServedCall closed = campaign(2, "two");
        queue.openWatches().getFirst().responses().complete();

        assertEquals(List.of(), queue.openWatches());
        assertEquals(List.of(ErrorCode.COMPACTED.text(), "no", "lost watcher waiting for delete"),
                List.of(compacted.refusal(), denied.refusal(), closed.refusal()));
    }

    private void endWatchWith(WatchResponse response) {
        queue.openWatches().getFirst().responses().next(response);
        assertEquals(List.of(), queue.openWatches());
    }

    @Test
    void anObserverSeesEachValueOfEachLeaderOnceAndNoOtherCandidate() {
        observe();
        LeaderKey first = key(campaign(1, "one"));
        ServedCall second = campaign(2, "two");
        proclaim(first, "uno");
        resign(first);
        resign(key(second));
        campaign(3, "three");

        assertEquals(List.of("one", "uno", "two", "three"), observer.seen);
        assertEquals(1, queue.openWatches().size());
    }

    @Test
    void anObserverThatDoesNotReadGetsItsValuesLater() {
        LeaderKey leader = key(campaign(1, "one"));
        observe();
        observer.reads = false;
        proclaim(leader, "uno");
        proclaim(leader, "eins");
        assertEquals(List.of("one"), observer.seen);

        observer.reads = true;
        observer.onReady.run();
        queue.runUntilIdle();

        assertEquals(List.of("one", "uno", "eins"), observer.seen);
    }

    @Test
    void anObserverThatLeavesKeepsNoWatch() {
        observe().leave();
        assertEquals(List.of(), queue.openWatches());

        campaign(1, "one");
        assertEquals(List.of(), observer.seen);
    }

    @Test
    void anObserverThatLeavesDuringItsFirstReadGetsNothing() {
        campaign(1, "one");
        queue.holdNext((_, request) -> request instanceof RangeRequest);
        ServedCall call = observe();
        LockQueueFixture.HeldRequest read = queue.takeHeld();
        observer.onReady.run();
        call.leave();

        read.reply().complete(queue.read());
        read.reply().fail(new KvException(ErrorCode.CANCELED));

        assertEquals(List.of(), queue.openWatches());
        assertEquals(List.of(), observer.seen);
    }

    @Test
    void anErrorEndsTheStreamOfAnObserverWithoutAnErrorAsInEtcd() {
        observe();
        queue.openWatches().getFirst().responses().fail(new KvException(ErrorCode.NO_LEADER));

        assertEquals(List.of(), queue.openWatches());
        assertEquals(List.of(END), observer.seen);
    }

    @Test
    void onlyWithheldDataKeepsItsCodeSoThatClientsTurnToAnotherMember() {
        List<StatusCode> codes = new ArrayList<>();
        for (KvException refusal
                : List.of(DataWithholding.refusal(), new KvException(ErrorCode.NO_LEADER))) {
            queue.holdNext((_, request) -> request instanceof RangeRequest);
            var reply = new AwaitedReply<LeaderResponse>();
            queue.elections().leader(queue.newCall(), LEADER_REQUEST, reply);
            queue.takeHeld().reply().fail(refusal);
            queue.runUntilIdle();
            assertTrue(reply.future().isDone());
            codes.add(assertThrows(KvException.class, reply::await).status());
        }
        assertEquals(List.of(StatusCode.UNAVAILABLE, StatusCode.UNKNOWN), codes);
    }

    @Test
    void withheldDataFailsTheStreamOfAnObserver() {
        observe();
        queue.openWatches().getFirst().responses().fail(DataWithholding.refusal());
        queue.runUntilIdle();

        assertEquals(List.of(DataWithholding.refusal().getMessage()), observer.seen);
    }

    private ServedCall observe() {
        ServedCall call = queue.newCall();
        queue.elections().observe(call, LEADER_REQUEST, observer);
        queue.runUntilIdle();
        return call;
    }

    /// The leader's value, or the error.
    private String leader() {
        ServedCall call = queue.call(queue.elections(), ElectionService::leader, LEADER_REQUEST);
        return call.message() instanceof LeaderResponse response
                ? response.getKv().getValue().toStringUtf8() : call.refusal();
    }

    private ServedCall campaign(long lease, String value) {
        return queue.call(queue.elections(), ElectionService::campaign, CampaignRequest.newBuilder()
                .setName(NAME).setLease(lease).setValue(text(value)).build());
    }

    private static LeaderKey key(ServedCall campaign) {
        assertEquals("", campaign.refusal());
        return ((CampaignResponse) campaign.message()).getLeader();
    }

    private ServedCall proclaim(LeaderKey leader, String value) {
        return queue.call(queue.elections(), ElectionService::proclaim,
                ProclaimRequest.newBuilder().setLeader(leader).setValue(text(value)).build());
    }

    private ServedCall resign(LeaderKey leader) {
        return queue.call(queue.elections(), ElectionService::resign,
                ResignRequest.newBuilder().setLeader(leader).build());
    }
}
