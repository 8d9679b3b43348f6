package kv.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.Client;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import kv.junit.ClientLink;
import kv.junit.KvdCluster;
import kv.junit.KvdMember;
import kv.testing.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CacheIT extends Testbed {

    private final BlockingQueue<List<String>> calls = new LinkedBlockingQueue<>();
    private final Consumer<List<Cache.Change>> recorder = changes -> calls.add(changes.stream()
            .map(change -> change.key() + "=" + change.after()
                    .map(entry -> entry.getValue().toString()).orElse("deleted"))
            .sorted().toList());

    @Test
    void reportsOnlyTheDifferencesAfterACompaction() throws Exception {
        put("c/kept", "1");
        put("c/gone", "1");
        try (Cache cache = Cache.open(client, "c/", LONG)) {
            cache.listen(recorder);
            assertEquals(List.of("c/gone=1", "c/kept=1"), calls.take());
            link.cut();
            deleteAll("c/gone");
            put("c/new", "1");
            long revision = put("outside", "1");
            kv.compact(revision).join();
            assertEquals(Optional.of("1"), cache.get("c/gone"));
            link.heal();
            assertEquals(List.of("c/gone=deleted", "c/new=1"), calls.take());
            assertEquals(revision, cache.view().revision());
            deleteAll("c/");
            assertEquals(List.of("c/kept=deleted", "c/new=deleted"), calls.take());
        }
    }

    @Test
    void listenersThatBlockOrThrowHarmNobody() throws Exception {
        var unblock = new CompletableFuture<Void>();
        put("c/a", "0");
        try (Cache cache = Cache.open(client, "", LONG)) {
            cache.listen(recorder.andThen(changes -> {
                unblock.join();
                throw new IllegalStateException("planned");
            }));
            assertEquals(List.of("c/a=0"), calls.take());
            put("c/brief", "1");
            deleteAll("c/brief");
            put("c/a", "1");
            put("c/a", "2");
            Polling.await(() -> cache.get("c/a").equals(Optional.of("2")));
            unblock.complete(null);
            assertEquals(List.of("c/a=2"), calls.take());
        }
    }

    @Test
    void loadsMoreThanFitsIntoOneResponse() throws Exception {
        for (int i = 0; i < 9; i++) {
            put("c/" + i, "x".repeat(1000));
        }
        try (Client narrow = Client.builder().endpoints(CLUSTER.clientUrls())
                        .maxInboundMessageSize(3000).build();
                Cache cache = Cache.open(narrow, "c/", LONG)) {
            assertEquals(9, cache.view().entries().size());
        }
    }

    /// A member builds each response, even one that the client then rejects.
    @Test
    void asksForNoOversizedResponseIfTheValuesAreAlike() throws Exception {
        for (int i = 0; i < 100; i++) {
            put("c/" + i, "x".repeat(50_000));
        }
        try (Cache cache = Cache.open(client, "c/", LONG)) {
            assertEquals(100, cache.view().entries().size());
            assertFalse(faults.statuses.contains(Status.Code.RESOURCE_EXHAUSTED));
        }
    }

    /// One of the members has each watch.
    @Test
    @Tag("long")
    void goesOnBesideEachSilentOrIsolatedMember() throws Exception {
        try (KvdCluster three = KvdCluster.of(3).start();
                ClientLink links = three.newLink();
                Client user = Client.builder().endpoints(links.clientUrls())
                        .header("hasleader", "true").build();
                Cache cache = Cache.open(user, "c/", LONG)) {
            var lock = new Lock(user, "lock", LONG);
            for (int round = 0; round < 6; round++) {
                KvdMember member = three.members().get(round % 3);
                if (round < 3) {
                    links.stall(member.clientUrl());
                } else {
                    member.isolate();
                }
                try (Hold hold = lock.acquire(LONG);
                        Client direct = Client.builder().endpoints(three.leader().clientUrl())
                                .build()) {
                    String key = "c/" + round;
                    direct.getKVClient().put(bytes(key), bytes("x")).join();
                    Polling.await(key, () -> cache.get(key).isPresent());
                    assertTrue(hold.isHeld());
                }
                links.heal();
                member.rejoin();
            }
        }
    }
}
