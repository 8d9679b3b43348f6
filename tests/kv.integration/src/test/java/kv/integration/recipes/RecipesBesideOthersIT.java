package kv.integration.recipes;

import static kv.integration.recipes.Operator.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import kv.harness.Await;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.junit.ClientLink;
import kv.recipes.Cache;
import kv.recipes.Election;
import kv.recipes.Hold;
import kv.recipes.Lock;
import kv.recipes.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The recipes beside etcd's own clients and services, and through restores that their leases
/// outlast. The server is kvd, or the etcd in `-Dkvd.etcd`.
@Tag("long")
@Tag("faults")
@Tag("newer-etcd")
@Timeout(300)
class RecipesBesideOthersIT {

    private static final Duration LONG = Duration.ofMinutes(10);

    private Servers.Processes server;
    private ClientLink link;
    private Client client;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = Servers.Processes.start(
                ServerProgram.givenEtcd().orElse(ServerProgram.KVD), 1, folder);
        link = ClientLink.to(server.urls());
        client = Client.builder().endpoints(link.clientUrls()).build();
    }

    @AfterEach
    void stop() {
        try (var _ = server; var _ = link) {
            client.close();
        }
    }

    private Future<Hold> queue(Lock lock, int keys) throws IOException {
        var waiting = new FutureTask<>(() -> lock.acquire(LONG));
        Thread.startVirtualThread(waiting);
        awaitKeys("name", keys);
        return waiting;
    }

    private void awaitKeys(String name, int count) throws IOException {
        Await.until(name + " has " + count + " keys", () -> count == client.getKVClient()
                .get(bytes(name + "/"), GetOption.builder().isPrefix(true).build()).join()
                .getCount());
    }

    @Test
    void aLockTakesTurnsWithEtcdctlAndTheLockService() throws Exception {
        var lock = new Lock(client, "name", LONG);
        Hold first = lock.acquire(LONG);
        try (RunningProcess etcdctl = server.etcdctl().start("lock", "name");
                Session session = Session.open(client, LONG)) {
            awaitKeys("name", 2);
            var service = client.getLockClient().lock(bytes("name"), session.leaseId());
            awaitKeys("name", 3);
            Future<Hold> last = queue(lock, 4);
            assertFalse(etcdctl.log().contains("name/"));
            first.close();
            etcdctl.awaitLine("name/");
            assertFalse(service.isDone() || last.isDone());
            etcdctl.stop();
            ByteSequence key = service.join().getKey();
            assertFalse(last.isDone());
            client.getLockClient().unlock(key).join();
            try (Hold hold = last.get()) {
                assertEquals("name/" + Long.toHexString(hold.leaseId()), hold.key());
            }
        }
    }

    @Test
    void anElectionTakesTurnsWithEtcdctl() throws Exception {
        try (RunningProcess first = server.etcdctl().start("elect", "name", "go-first")) {
            first.awaitLine("go-first");
            Election election = Election.stand(client, "name", "java", LONG, _ -> { });
            try (election;
                    RunningProcess last = server.etcdctl().start("elect", "name", "go-last");
                    RunningProcess observer = server.etcdctl().start("elect", "-l", "name")) {
                awaitKeys("name", 3);
                assertEquals(Optional.of("go-first"), Election.leader(client, "name", LONG));
                assertEquals(Optional.empty(), election.leadership());
                first.stop();
                observer.awaitLine("java");
                Await.until("Java leads", () -> election.leadership().isPresent());
                assertFalse(last.log().contains("go-last"));
                election.close();
                last.awaitLine("go-last");
            }
        }
    }

    @Test
    void aRestoreThatBringsBackTheFormerHolderFencesItsSuccessor() throws Exception {
        long lease = client.getLeaseClient().grant(LONG.toSeconds()).join().getID();
        ByteSequence first = client.getLockClient().lock(bytes("name"), lease).join().getKey();
        Future<Hold> waiting = queue(new Lock(client, "name", LONG), 2);
        server.saveSnapshot();
        client.getLockClient().unlock(first).join();
        try (Hold second = waiting.get()) {
            second.put("job", "done");
            server.restore(Servers.Processes.BUMP);
            awaitKeys("name", 2);
            assertFalse(client.getKVClient().txn().If(second.guard()).commit().join()
                    .isSucceeded());
            assertTrue(second.awaitEnd(LONG));
        }
    }

    /// Saves a snapshot during one hold, and returns the next hold, which has the same lease. A
    /// lock gives up its lease after a slow request, so this may take several tries.
    private Hold holdWithTheSavedLease(Lock lock) throws Exception {
        while (true) {
            Hold saved = lock.acquire(LONG);
            server.saveSnapshot();
            saved.close();
            Hold next = lock.acquire(LONG);
            if (next.leaseId() == saved.leaseId()) {
                return next;
            }
            next.close();
        }
    }

    @Test
    void aReleasedKeyThatARestoreBringsBackGoesAgain() throws Exception {
        try (Hold second = holdWithTheSavedLease(new Lock(client, "name", LONG))) {
            server.restore(Servers.Processes.BUMP);
            assertTrue(second.awaitEnd(LONG));
        }
        awaitKeys("name", 0);
    }

    /// The restored cluster passes the cache's revision before the cache is back.
    @Test
    void aCacheFollowsARestoreThatMayLowerTheRevision() throws Exception {
        server.etcdctl().succeed("put", "c/a", "saved");
        server.saveSnapshot();
        server.etcdctl().succeed("put", "c/a", "undone");
        try (Cache cache = Cache.open(client, "c/", LONG)) {
            link.cut();
            server.restore(List.of());
            server.etcdctl().succeed("put", "c/b", "new");
            server.etcdctl().succeed("put", "other", "x");
            link.heal();
            Await.until("the cache has the new key", () -> cache.get("c/b").isPresent());
            assertEquals(Optional.of("saved"), cache.get("c/a"));
        }
    }
}
