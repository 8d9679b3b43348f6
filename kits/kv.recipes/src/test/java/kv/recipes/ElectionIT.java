package kv.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import kv.junit.KvdCluster;
import kv.testing.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ElectionIT extends Testbed {

    private final BlockingQueue<String> news = new LinkedBlockingQueue<>();

    private Election.Listener reporter(String name) {
        return new Election.Listener() {
            @Override
            public void onElected(Hold leadership) {
                news.add(name + " leads");
            }

            @Override
            public void onDeposed() {
                news.add(name + " stops");
            }
        };
    }

    @Test
    void aDeposedLeaderStandsAgainAndAClosingOneStopsBeforeTheNextLeads() throws Exception {
        assertEquals(Optional.empty(), Election.leader(other, "vote", LONG));
        try (Election a = Election.stand(client, "vote", "a", LONG, reporter("a"))) {
            assertEquals("a leads", news.take());
            try (Election b = Election.stand(other, "vote", "b", LONG, reporter("b"))) {
                assertEquals(Optional.empty(), b.leadership());
                CLUSTER.endLease(a.leadership().orElseThrow().leaseId());
                assertEquals(List.of("a stops", "b leads"),
                        List.of(news.take(), news.take()).stream().sorted().toList());
                assertEquals(Optional.of("b"), Election.leader(other, "vote", LONG));
                awaitKeys("vote/", 2);
            }
            assertEquals(List.of("b stops", "a leads"), List.of(news.take(), news.take()));
        }
        assertEquals(List.of("a stops"), List.copyOf(news));
        awaitKeys("vote/", 0);
    }

    @Test
    void aListenerThatThrowsStepsDownAndOneThatBlocksDoesNotStandAgain() throws Exception {
        var turns = new AtomicInteger();
        var blocked = new CompletableFuture<Hold>();
        var unblock = new CompletableFuture<Void>();
        try (Election election = Election.stand(client, "vote", "a", LONG, hold -> {
            if (turns.incrementAndGet() == 1) {
                throw new IllegalStateException("planned");
            }
            blocked.complete(hold);
            unblock.join();
        })) {
            CLUSTER.endLease(blocked.join().leaseId());
            assertTrue(blocked.join().awaitEnd(LONG));
            assertEquals(List.of(), keys("vote/"));
            unblock.complete(null);
            Polling.await(() -> election.leadership().isPresent() && turns.get() == 3);
        }
    }

    @Test
    void aRegistrationReturnsButLeavesTheKeyOfAnotherWriter() throws Exception {
        put("worker", "last run");
        Registration registration = Registration.open(client, "worker", "a", LONG);
        assertEquals(List.of("a"), values("worker"));
        CLUSTER.endLease(keys("worker").getFirst().getLease());
        awaitKeys("worker", 1);
        deleteAll("worker");
        awaitKeys("worker", 1);
        put("worker", "b");
        registration.close();
        assertEquals(List.of("b"), values("worker"));

        Registration.open(client, "worker", "c", LONG).close();
        awaitKeys("worker", 0);
    }

    @Test
    @Tag("long")
    void aRegistrationStaysIfItsUserMayOnlyWrite() throws Exception {
        try (KvdCluster guarded = KvdCluster.builder().members(1).rootPassword("pw")
                        .user("app", "pw", "app/").build().start();
                Client root = logIn(guarded, "root");
                Client app = logIn(guarded, "app")) {
            root.getAuthClient().roleGrantPermission(bytes("app"), bytes("worker"),
                    ByteSequence.EMPTY, Permission.Type.WRITE).join();
            Registration registration = Registration.open(app, "worker", "a", SHORT_TTL);
            try (registration) {
                long revision = root.getKVClient().get(bytes("worker")).join().getKvs().getFirst()
                        .getModRevision();
                Polling.await(() -> faults.statuses.contains(Status.Code.PERMISSION_DENIED));
                faults.statuses.clear();
                Polling.await(() -> faults.statuses.contains(Status.Code.PERMISSION_DENIED));
                assertEquals(revision,
                        root.getKVClient().get(bytes("worker")).join().getHeader().getRevision());
            }
        }
    }

    private Client logIn(KvdCluster cluster, String user) {
        return Client.builder().endpoints(cluster.clientUrls()).user(bytes(user))
                .password(bytes("pw")).interceptor(faults).build();
    }

    @Test
    @Tag("long")
    void bothReturnAfterACutThatOutlastsTheTtl() throws Exception {
        Registration registration = Registration.open(client, "worker", "a", SHORT_TTL);
        Election election = Election.stand(client, "vote", "a", SHORT_TTL, reporter("a"));
        try (registration; election) {
            assertEquals("a leads", news.take());
            link.cut();
            assertEquals("a stops", news.take());
            awaitKeys("worker", 0);
            link.heal();
            assertEquals("a leads", news.take());
            awaitKeys("worker", 1);
        }
    }
}
