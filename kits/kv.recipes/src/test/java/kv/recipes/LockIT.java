package kv.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.common.exception.EtcdException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import kv.junit.KvdCluster;
import kv.testing.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class LockIT extends Testbed {

    private final Lock lock = new Lock(client, "lock", LONG);
    private final Lock rival = new Lock(other, "lock", LONG);

    /// More threads than watch the whole queue.
    @Test
    void threadsOfOneOrTwoObjectsTakeTurnsWithRisingTokens() throws Exception {
        var inside = new AtomicInteger();
        List<Long> tokens = new ArrayList<>();
        List<Future<?>> threads = new ArrayList<>();
        Hold first = rival.acquire(LONG);
        for (int i = 0; i < 24; i++) {
            Lock mine = i % 2 == 0 ? lock : new Lock(client, "lock", LONG);
            threads.add(inBackground(() -> takeTurn(mine, inside, tokens)
                    && takeTurn(mine, inside, tokens)));
        }
        awaitKeys("lock/", 25);
        first.close();
        for (Future<?> thread : threads) {
            thread.get();
        }
        assertEquals(48, tokens.size());
        assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
        awaitKeys("lock/", 0);
    }

    private static boolean takeTurn(Lock mine, AtomicInteger inside, List<Long> tokens)
            throws Exception {
        try (Hold hold = mine.acquire(LONG)) {
            assertEquals(1, inside.incrementAndGet());
            hold.put("job", "done");
            tokens.add(hold.token());
            return inside.decrementAndGet() == 0;
        }
    }

    @Test
    void aTimeoutATryAndAnInterruptLeaveNoKey() throws Exception {
        try (Hold hold = rival.acquire(LONG)) {
            assertEquals(Optional.empty(), lock.tryAcquire());
            assertThrows(TimeoutException.class, () -> lock.acquire(Duration.ofMillis(100)));
            assertTrue(assertThrows(TimeoutException.class, () -> lock.acquire(Duration.ZERO))
                    .getMessage().contains("use tryAcquire()"));
            awaitKeys("lock/", 1);
            var waiting = new FutureTask<>(() -> lock.acquire(LONG));
            Thread thread = Thread.ofVirtual().start(waiting);
            awaitKeys("lock/", 2);
            thread.interrupt();
            assertInstanceOf(InterruptedException.class,
                    assertThrows(ExecutionException.class, waiting::get).getCause());
            awaitKeys("lock/", 1);
            assertTrue(hold.isHeld());
        }
        lock.tryAcquire().orElseThrow().close();
    }

    @Test
    void aKeyWhoseCreationArrivesAfterTheReleaseIsRefused() throws Exception {
        RequestFaults.Fault late = faults.delayNext("Txn");
        lock.acquire(LONG).close();
        late.deliver();
        assertEquals(List.of(), keys("lock/"));
    }

    @Test
    void aDeletionThatArrivesLateSparesTheNextHold() throws Exception {
        Hold first = lock.acquire(LONG);
        RequestFaults.Fault late = faults.delayNext("DeleteRange");
        first.close();
        try (Hold second = lock.acquire(LONG)) {
            late.deliver();
            first.close();
            second.put("job", "done");
        }
    }

    @Test
    void aLostAnswerCostsNeitherTheLockNorASecondKey() throws Exception {
        faults.loseNextAnswer("Txn");
        try (Hold hold = lock.acquire(LONG)) {
            assertEquals(List.of(hold.token()),
                    keys("lock/").stream().map(key -> key.getCreateRevision()).toList());
            faults.loseNextAnswer("Txn");
            assertThrows(UnknownOutcomeException.class, () -> hold.put("job", "done"));
            assertEquals(1, keys("job").getFirst().getVersion());
        }
    }

    @Test
    void aWaiterWhoseKeyIsDeletedWithTheHoldersQueuesAgain() throws Exception {
        Hold first = rival.acquire(LONG);
        Future<Hold> waiting = inBackground(() -> lock.acquire(LONG));
        awaitKeys("lock/", 2);
        deleteAll("lock/");
        try (first; Hold second = waiting.get()) {
            assertTrue(second.token() > first.token() + 2);
            second.put("job", "done");
            assertTrue(first.awaitEnd(LONG));
            assertThrows(HoldLostException.class, () -> first.put("job", "again"));
        }
    }

    @Test
    void theClusterRefusesALateWriteOfAFormerHolder() throws Exception {
        try (Hold first = lock.acquire(LONG)) {
            RequestFaults.Fault late = faults.delayNext("Txn");
            Future<?> write = inBackground(
                    () -> assertThrows(HoldLostException.class, () -> first.put("job", "first")));
            late.caught().join();
            CLUSTER.endLease(first.leaseId());
            try (Hold second = rival.acquire(LONG)) {
                second.put("job", "second");
            }
            late.deliver();
            write.get();
            assertEquals(List.of("second"), values("job"));
        }
    }

    @Test
    @Tag("long")
    void aStalledHolderLearnsOfItsLossBeforeTheNextOneIsGranted() throws Exception {
        try (Hold first = new Lock(client, "lock", Duration.ofSeconds(4)).acquire(LONG)) {
            var lost = new CompletableFuture<Void>();
            first.onLoss(() -> lost.complete(null));
            assertFalse(first.awaitEnd(Duration.ofSeconds(6)));
            link.stall();
            rival.acquire(LONG).close();
            assertTrue(lost.isDone());
            link.heal();
            assertFalse(first.isHeld());
        }
    }

    /// The renewal is sent after three seconds, and answered after six.
    @Test
    @Tag("long")
    void aSessionCountsItsTimeFromTheSendingOfARenewal() throws Exception {
        try (Session session = Session.open(client, Duration.ofSeconds(9))) {
            link.stall();
            assertFalse(session.awaitEnd(Duration.ofSeconds(6)));
            faults.dropAll("LeaseKeepAlive");
            link.heal();
            assertFalse(session.awaitEnd(Duration.ofSeconds(3)));
            assertTrue(session.awaitEnd(Duration.ofSeconds(3)));
            assertFalse(session.isAlive());
        }
    }

    @Test
    @Tag("long")
    void aRefusalIsThrownAndALoginOutlastsARestart() throws Exception {
        try (var cluster = KvdCluster.builder().user("ann", "secret", "a/").rocksDb().build();
                Client ann = Client.builder().endpoints(cluster.start().clientUrls())
                        .user(bytes("ann")).password(bytes("secret")).build()) {
            for (var refused : List.<Executable>of(
                    () -> new Lock(ann, "b", LONG).acquire(LONG),
                    () -> Election.stand(ann, "b", "", LONG, hold -> { }),
                    () -> Registration.open(ann, "b", "", LONG), () -> Cache.open(ann, "b", LONG),
                    () -> Update.text(ann, "b", LONG, old -> ""))) {
                assertEquals("etcdserver: permission denied",
                        assertThrows(EtcdException.class, refused).getMessage());
            }
            Duration ttl = Duration.ofSeconds(12);
            try (Session session = Session.open(ann, ttl)) {
                cluster.leader().restart();
                assertFalse(session.awaitEnd(ttl));
                cluster.endLease(session.leaseId());
                Polling.await(() -> !session.isAlive());
            }
        }
    }
}
