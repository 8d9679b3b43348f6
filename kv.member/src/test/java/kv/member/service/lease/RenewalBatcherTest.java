package kv.member.service.lease;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import kv.api.KvException;
import kv.member.cluster.peer.LeaderChangeWaits;
import kv.member.cluster.peer.LeaseRenewalBatch;
import kv.member.cluster.peer.Network;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.member.service.lease.expiry.Renewal;
import kv.raft.model.SoftState;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The test plays the leader.
class RenewalBatcherTest {

    private final ArrayDeque<SentRequest> asked = new ArrayDeque<>();
    private final List<String> results = new ArrayList<>();
    private long term = 1;
    private long nowMs;
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final Clock clock = new Clock() {
        @Override
        public long nowNs() {
            return nowMs * 1_000_000;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            long dueMs = nowMs + delayMs;
            if (delayMs == 0) {
                task.run();
            } else {
                timers.add(() -> {
                    nowMs = dueMs;
                    task.run();
                });
            }
        }
    };
    private final LeaderChangeWaits changes = new LeaderChangeWaits(this::view, clock);
    private final LeaderRoutes routes = new LeaderRoutes(new Network() {
        @Override
        public PeerLinks links(PeerIdentity self, PeerEvents events) {
            throw new AssertionError("renewals use no links");
        }

        @Override
        public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
            asked.add(new SentRequest(request, new CompletableFuture<>()));
            return asked.getLast().answer();
        }
    }, changes, clock);

    private record SentRequest(PeerRequest request, CompletableFuture<PeerAnswer> answer) {

        long[] ids() {
            return LeaseRenewalBatch.decode(request.body()).orElseThrow();
        }

        void respond(long... ttls) {
            answer.complete(PeerAnswer.of(200, Map.of(), LeaseRenewalBatch.encode(ttls)));
        }

        void respond(int status, String text) {
            answer.complete(
                    PeerAnswer.of(status, Map.of(), text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private record RecordingOutcome(long id, List<String> results) implements Renewal.Outcome {

        @Override
        public void renewed(long ttlSeconds) {
            results.add(id + "=" + ttlSeconds);
        }

        @Override
        public void refused(KvException reason) {
            throw reason;
        }
    }

    private RaftView view() {
        return new RaftView(term, 1, SoftState.RoleKind.FOLLOWER);
    }

    private void renew(long... ids) {
        for (long id : ids) {
            routes.routeTo(view(), List.of("memory://lead")).batcher().forward(forwarded(id));
        }
    }

    private RenewalBatcher.ForwardedRenewal forwarded(long id) {
        return new RenewalBatcher.ForwardedRenewal(
                new Renewal(id, Runnable::run, new RecordingOutcome(id, results)),
                () -> results.add(id + " alone"), () -> results.add(id + " again"));
    }

    /// Later renewals need a new batch: the leader may have confirmed its leadership for the first
    /// batch before they arrived.
    @Test
    void renewalsThatArriveDuringARequestShareTheNextOne() {
        renew(1, 2, 3, 2, 4);
        assertEquals(1, asked.size());
        asked.remove().respond(10);
        assertEquals(List.of("1=10"), results);
        assertArrayEquals(new long[] {2, 3, 2, 4}, asked.element().ids());
        asked.remove().respond(20, 0, LeaseRenewalBatch.NO_RESULT_YET, 40);
        assertEquals(List.of("1=10", "2 alone", "2=20", "3=0", "4=40"), results);
        assertTrue(asked.isEmpty());
        renew(5);
        assertArrayEquals(new long[] {5}, asked.remove().ids());
    }

    @Test
    void batchesOverlapAfterAPause() {
        renew(1, 2, 3);
        assertEquals(1, timers.size());
        timers.remove().run();
        renew(4);
        timers.remove().run();
        assertEquals(List.of(1, 2, 1), asked.stream().map(one -> one.ids().length).toList());
        assertEquals(3 + 5, nowMs);

        asked.removeLast().respond(40);
        assertEquals(List.of("4=40"), results);
        assertTrue(timers.isEmpty());
    }

    @Test
    void aFullBatchDoesNotWait() {
        renew(LongStream.range(0, 2 + LeaseRenewalBatch.MAX_LEASES).toArray());
        assertEquals(List.of(1, LeaseRenewalBatch.MAX_LEASES),
                asked.stream().map(one -> one.ids().length).toList());
    }

    /// The 404 of etcd must not be taken for a lease that has expired.
    @ParameterizedTest
    @CsvSource({"404,404 page not found", "400,eight by", "200,sixteen bytes ..", "200,''"})
    void aLeaderThatKnowsNoBatchesGetsSingleRequestsForItsTerm(int status, String text) {
        renew(1, 2);
        asked.remove().respond(status, text);
        renew(3);
        assertEquals(List.of("1 alone", "2 alone", "3 alone"), results);
        assertTrue(asked.isEmpty());
        term++;
        renew(4);
        assertArrayEquals(new long[] {4}, asked.remove().ids());
    }

    @Test
    void afterAFailureAllWaitingRenewalsStartOver() {
        renew(1, 2);
        asked.remove().answer().completeExceptionally(new IOException("closed"));
        renew(3, 4);
        asked.remove().respond(500, "not a primary lessor");
        assertEquals(List.of("1 again", "2 again", "3 again", "4 again"), results);
        renew(5);
        assertArrayEquals(new long[] {5}, asked.remove().ids());
    }

    @Test
    void withANewLeaderAllRenewalsStartOverAndALateResponseIsDropped() {
        renew(1, 2);
        changes.onNewLeader();
        assertEquals(List.of(), results, "the leader is the same");
        term++;
        changes.onNewLeader();
        asked.remove().respond(10);
        assertEquals(List.of("1 again", "2 again"), results);
        assertTrue(asked.isEmpty());
    }

    @Test
    void aRenewalWhoseLeaderWasReplacedBeforeItLeftStartsOver() {
        RenewalBatcher batcher = routes.routeTo(view(), List.of("memory://lead")).batcher();
        term++;
        changes.onNewLeader();
        batcher.forward(forwarded(1));
        assertEquals(List.of("1 again"), results);
    }

    @Test
    void aLeaderThatHangsHoldsUpNoRenewalForTheNextOne() {
        renew(1);
        term++;
        renew(2);
        assertArrayEquals(new long[] {2}, asked.getLast().ids());
    }
}
