package kv.store.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import org.junit.jupiter.api.Test;

/// Tests streams whose rights change. The client may read a key while a role of that name exists,
/// and its login ends with a role `ended`.
class WatchAccessTest {

    private static final String DENIED =
            "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
    private static final int MANY = 20_000;

    private final WatchedStore world = new WatchedStore();
    private final TestClient client = new TestClient();
    private final WatchStream stream = world.hub().open(client, () -> true, "", this::rights);
    private List<String> roles = List.of();
    private ReadRights rights;
    private int checks;

    WatchAccessTest() {
        grant(world, "a");
        grant(world, "b");
    }

    private ReadRights rights() {
        List<String> now = world.store.view().users().roleNames().stream()
                .filter(name -> !name.equals("unrelated")).toList();
        if (!now.equals(roles)) {
            roles = now;
            rights = now.contains("ended") ? ReadRights.LOGIN_ENDED : new ReadRights(keys -> {
                checks++;
                return now.contains(new String(keys.from(), UTF_8));
            });
        }
        return rights;
    }

    private static void grant(WatchedStore store, String role) {
        store.apply(txn -> txn.userEdits().addRole(role));
        store.publish();
    }

    private static void revoke(WatchedStore store, String role) {
        store.apply(txn -> txn.userEdits().deleteRole(role));
        store.publish();
    }

    private void watch(long id, String key, long start) {
        stream.create(id, TestClient.options(key, "", start));
    }

    private void watchMany(String key) {
        for (int id = 1; id <= MANY; id++) {
            watch(id, key, 0);
        }
        world.run();
    }

    private List<Long> deniedIds() {
        return client.received.stream()
                .filter(response -> response.getCancelReason().equals(DENIED))
                .map(WatchResponse::getWatchId).toList();
    }

    @Test
    void aWriteInTheBatchOfTheWithdrawalIsNotDelivered() {
        watch(1, "a", 0);
        watch(2, "b", 0);
        world.put("a", "2");
        world.run();
        world.apply(txn -> txn.userEdits().deleteRole("a"));
        world.apply(txn -> txn.put(WatchedStore.put("a", "3", 0)));
        world.put("b", "4");
        world.run();

        assertEquals(List.of("a@2"), client.events(1));
        assertEquals(List.of("b@4"), client.events(2));
        assertEquals(List.of(1L), deniedIds());
        assertEquals(2, client.last().getHeader().getRevision());
        assertEquals(1, stream.size());
    }

    @Test
    void aQuietWatcherIsCanceled() {
        watch(1, "a", 0);
        watch(2, "a", 100);
        world.run();
        revoke(world, "a");
        world.run();

        assertEquals(List.of(1L, 2L), deniedIds());
    }

    @Test
    void aWithdrawalBetweenTheCheckAndTheFirstWatcherIsNoticed() {
        client.meanwhile = () -> revoke(world, "a");
        watch(1, "a", 0);
        world.run();

        assertEquals(List.of(1L), deniedIds());
    }

    @Test
    void aCatchUpWhoseScanHasBegunDeliversNothing() {
        world.put("a", "2");
        watch(1, "a", 2);
        runLoop();
        assertEquals(1, world.readTasks.size());
        revoke(world, "a");
        world.run();

        assertEquals(List.of(), client.events(1));
        assertEquals(List.of(1L), deniedIds());
    }

    private void runLoop() {
        while (!world.loopTasks.isEmpty()) {
            world.loopTasks.remove().run();
        }
    }

    @Test
    void aWatcherWhoseRightReturnsBeforeItsCancellationMissesNothing() {
        watch(1, "a", 0);
        watch(2, "b", 0);
        client.listen(0);
        revoke(world, "a");
        revoke(world, "b");
        world.run();
        grant(world, "b");
        world.run();
        client.listen(Integer.MAX_VALUE);
        world.run();
        world.put("a", "2");
        world.put("b", "3");
        world.run();

        assertEquals(List.of(1L), deniedIds());
        assertEquals(List.of("b@3"), client.events(2));
    }

    @Test
    void aWithdrawalInASnapshotEndsTheWatcher() {
        watch(1, "a", 0);
        watch(2, "b", 0);
        world.run();
        var ahead = new WatchedStore(1 << 20, new HeapEngine(HeapState.EMPTY));
        grant(ahead, "b");
        ahead.put("a", "2");
        ahead.put("b", "3");
        ahead.settle();
        world.replaceBy(ahead);
        world.run();

        assertEquals(List.of(), client.events(1));
        assertEquals(List.of("b@3"), client.events(2));
        assertEquals(List.of(1L), deniedIds());
    }

    @Test
    void theUsersOfASnapshotAreAnnouncedBeforeAReaderSeesThem() {
        var engine = new HeapEngine(HeapState.EMPTY);
        var ahead = new WatchedStore(1 << 20, engine);
        List.of("a", "b", "c").forEach(role -> grant(ahead, role));
        ahead.settle();
        world.store.replaceBy(world.store.prepare(engine, Optional.empty()), users -> {
            checks++;
            assertEquals(3, users.roleNames().size());
            assertEquals(2, world.store.view().users().roleNames().size());
        });

        assertEquals(1, checks);
    }

    @Test
    void anEndedLoginEndsTheStreamAlsoIfItsClientDoesNotRead() {
        watch(1, "a", 0);
        client.listen(0);
        grant(world, "ended");
        world.put("a", "2");
        world.run();

        assertEquals(StatusCode.UNAVAILABLE, client.failure.status());
        assertEquals(1, client.received.size());
    }

    @Test
    void aChangeForOthersChecksNoWatcher() {
        watchMany("a");
        grant(world, "unrelated");
        world.put("a", "2");
        world.run();

        assertEquals(0, checks);
        assertEquals(List.of("a@2"), client.events(MANY));
    }

    @Test
    void eventsAreCheckedOnlyDuringAReview() {
        watchMany("a");
        revoke(world, "b");
        world.run();
        assertEquals(MANY, checks);
        world.put("a", "2");
        world.run();

        assertEquals(MANY, checks);
        assertNull(client.failure);
    }

    @Test
    void manyWatchersAreCanceledInSlices() {
        watchMany("a");
        revoke(world, "a");
        while (!world.loopTasks.isEmpty()) {
            checks = 0;
            world.loopTasks.remove().run();
            assertTrue(checks <= MANY / 4, checks + " checks in one turn");
        }

        assertEquals(MANY, deniedIds().size());
    }

    @Test
    void aReviewSurvivesTheCancellationOfItsNextWatcher() {
        watchMany("a");
        revoke(world, "a");
        world.loopTasks.remove().run();
        for (int id = 1; id < MANY; id++) {
            stream.cancel(id);
        }
        world.run();

        assertEquals(MANY, deniedIds().getLast());
        assertEquals(0, stream.size());
    }
}
