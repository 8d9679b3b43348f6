package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Cluster;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Maintenance;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.watch.WatchEvent;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.harness.ProcessMember;
import kv.integration.wire.StreamQueue;
import kv.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the image with jetcd, a Java client for etcd: each of its clients, over TLS and with
/// authentication on. The user `ann` may use the keys from `a` to before `x`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@SuppressWarnings("try") // watchers are open for as long as the block runs
class JetcdIT {

    private ProcessMember server;
    private Path certificate;
    private Client root;
    private Client client;
    private KV kv;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = ProcessMember.kvd(directory).start("--auto-tls", "--bcrypt-cost=4",
                "--listen-client-urls=https://127.0.0.1:0," + FreePorts.freeUrl());
        certificate = directory.resolve("fixtures/client/cert.pem");
        try (Client plain = Client.builder().endpoints(url("http")).build()) {
            Auth auth = plain.getAuthClient();
            addUser(auth, "root");
            addUser(auth, "ann");
            auth.authEnable().join();
        }
        root = logIn("root");
        client = logIn("ann");
        kv = client.getKVClient();
    }

    private URI url(String scheme) throws IOException {
        return server.process().listeners("client").stream()
                .filter(url -> url.getScheme().equals(scheme)).findFirst().orElseThrow();
    }

    private static void addUser(Auth auth, String name) {
        auth.userAdd(bytes(name), bytes("secret")).join();
        auth.roleAdd(bytes(name)).join();
        auth.roleGrantPermission(bytes(name), bytes("a"), bytes("x"), Permission.Type.READWRITE)
                .join();
        auth.userGrantRole(bytes(name), bytes(name)).join();
    }

    private Client logIn(String user) throws IOException {
        return Client.builder().endpoints(url("https")).user(bytes(user)).password(bytes("secret"))
                .sslContext(tls -> tls.trustManager(certificate.toFile())).build();
    }

    @AfterAll
    void stop() {
        client.close();
        root.close();
        server.close();
    }

    @Test
    void putsGetsAndDeletes() {
        long created = kv.put(bytes("kv/a"), bytes("1")).join().getHeader().getRevision();
        kv.put(bytes("kv/b"), bytes("2")).join();
        assertEquals("1", text(kv.put(bytes("kv/a"), bytes("3"),
                PutOption.builder().withPrevKV().build()).join().getPrevKv().getValue()));
        assertEquals(List.of("3", "2"), kv.get(bytes("kv/"),
                GetOption.builder().isPrefix(true).build()).join().getKvs().stream()
                .map(found -> text(found.getValue())).toList());
        assertEquals("1", text(kv.get(bytes("kv/a"),
                GetOption.builder().withRevision(created).build()).join()
                .getKvs().getFirst().getValue()));
        assertEquals(2, kv.delete(bytes("kv/"),
                DeleteOption.builder().isPrefix(true).build()).join().getDeleted());
    }

    @Test
    void comparesAndSwaps() {
        kv.put(bytes("txn/a"), bytes("1")).join();
        TxnResponse first = swap("txn/a", "1", "2");
        TxnResponse second = swap("txn/a", "1", "3");
        assertTrue(first.isSucceeded());
        assertFalse(second.isSucceeded());
        assertEquals("2", text(second.getGetResponses().getFirst().getKvs().getFirst()
                .getValue()));
    }

    private TxnResponse swap(String key, String from, String to) {
        return kv.txn()
                .If(new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.value(bytes(from))))
                .Then(Op.put(bytes(key), bytes(to), PutOption.DEFAULT))
                .Else(Op.get(bytes(key), GetOption.DEFAULT))
                .commit().join();
    }

    @Test
    void watchesPastAndNewEvents() throws IOException {
        long from = kv.put(bytes("watch/a"), bytes("1")).join().getHeader().getRevision();
        kv.delete(bytes("watch/a")).join();
        var events = new StreamQueue<WatchEvent>();
        WatchOption option = WatchOption.builder().withRevision(from).isPrefix(true)
                .withPrevKV(true).build();
        try (Watch.Watcher watcher = client.getWatchClient().watch(bytes("watch/"), option,
                answer -> answer.getEvents().forEach(events::onNext), events::onError)) {
            assertEquals("PUT 1", shown(events.take()));
            assertEquals("DELETE 1", shown(events.take()));
            kv.put(bytes("watch/b"), bytes("2")).join();
            kv.put(bytes("elsewhere"), bytes("3")).join();
            kv.put(bytes("watch/c"), bytes("4")).join();
            assertEquals("PUT 2", shown(events.take()));
            assertEquals("PUT 4", shown(events.take()));
        }
    }

    private static String shown(WatchEvent event) {
        return event.getEventType() + " " + text(event.getEventType() == WatchEvent.EventType.PUT
                ? event.getKeyValue().getValue() : event.getPrevKV().getValue());
    }

    @Test
    void renewsAndRevokesALease() throws IOException {
        Lease leases = client.getLeaseClient();
        long id = leases.grant(60).join().getID();
        kv.put(bytes("lease/a"), bytes("1"), PutOption.builder().withLeaseId(id).build()).join();
        var answers = new StreamQueue<LeaseKeepAliveResponse>();
        try (CloseableClient renewal = leases.keepAlive(id, answers)) {
            assertEquals(60, answers.take().getTTL());
        }
        assertEquals("lease/a", text(leases.timeToLive(id,
                LeaseOption.builder().withAttachedKeys().build()).join().getKeys().getFirst()));
        leases.revoke(id).join();
        assertEquals(0, kv.get(bytes("lease/a")).join().getCount());
    }

    @Test
    void anExpiredLeaseDeletesItsKeys() throws IOException {
        long id = client.getLeaseClient().grant(2).join().getID();
        var events = new StreamQueue<WatchEvent>();
        // From a revision, because jetcd may send the put before it has created the watcher.
        WatchOption fromStart = WatchOption.builder().withRevision(1).build();
        try (Watch.Watcher watcher = client.getWatchClient().watch(bytes("expiry/a"), fromStart,
                answer -> answer.getEvents().forEach(events::onNext), events::onError)) {
            kv.put(bytes("expiry/a"), bytes("1"),
                    PutOption.builder().withLeaseId(id).build()).join();
            assertEquals(WatchEvent.EventType.PUT, events.take().getEventType());
            WatchEvent last = events.take();
            assertEquals(WatchEvent.EventType.DELETE, last.getEventType());
        }
    }

    @Test
    void locksOneAfterTheOther() {
        Lock locks = client.getLockClient();
        ByteSequence held = locks.lock(bytes("lock"), lease()).join().getKey();
        var waiting = locks.lock(bytes("lock"), lease());
        assertEquals(1, kv.get(held).join().getCount());
        assertFalse(waiting.isDone());
        locks.unlock(held).join();
        assertNotEquals(held, waiting.join().getKey());
    }

    @Test
    void electsTheNextCandidateWhenTheLeaderResigns() {
        Election election = client.getElectionClient();
        ByteSequence name = bytes("election");
        LeaderKey leader = election.campaign(name, lease(), bytes("1")).join().getLeader();
        var next = election.campaign(name, lease(), bytes("next"));
        election.proclaim(leader, bytes("2")).join();
        assertEquals("2", text(election.leader(name).join().getKv().getValue()));
        election.resign(leader).join();
        next.join();
        assertEquals("next", text(election.leader(name).join().getKv().getValue()));
    }

    private long lease() {
        return client.getLeaseClient().grant(600).join().getID();
    }

    @Test
    void managesUsers() throws IOException {
        Auth auth = root.getAuthClient();
        addUser(auth, "bob");
        assertEquals(List.of("bob"), auth.userGet(bytes("bob")).join().getRoles());
        assertEquals(1, auth.roleGet(bytes("bob")).join().getPermissions().size());
        try (Client bob = logIn("bob")) {
            bob.getKVClient().put(bytes("a"), bytes("1")).join();
            assertDenied(bob.getKVClient().put(bytes("x"), bytes("1")));
            assertDenied(bob.getAuthClient().userList());
            auth.roleRevokePermission(bytes("bob"), bytes("a"), bytes("x")).join();
            assertDenied(bob.getKVClient().get(bytes("a")));
        }
        auth.userChangePassword(bytes("bob"), bytes("other")).join();
        auth.userRevokeRole(bytes("bob"), bytes("bob")).join();
        auth.userDelete(bytes("bob")).join();
        auth.roleDelete(bytes("bob")).join();
        assertEquals(List.of("ann", "root"), auth.userList().join().getUsers());
        assertEquals(List.of("ann", "root"), auth.roleList().join().getRoles());
    }

    @Test
    void managesMembers() {
        Cluster cluster = root.getClusterClient();
        long id = cluster.addMember(List.of(URI.create("unix://absent:1")), true).join()
                .getMember().getId();
        cluster.updateMember(id, List.of(URI.create("unix://absent:2"))).join();
        assertEquals(2, client.getClusterClient().listMember().join().getMembers().size());
        assertDenied(client.getClusterClient().removeMember(id));
        assertEquals(1, cluster.removeMember(id).join().getMembers().size());
    }

    @Test
    void maintainsTheMember() throws IOException {
        Maintenance maintenance = root.getMaintenanceClient();
        String member = url("https").toString();
        var status = maintenance.statusMember(member).join();
        assertEquals(status.getHeader().getMemberId(), status.getLeader());
        assertEquals(List.of(), maintenance.listAlarms().join().getAlarms());
        assertNotEquals(0, maintenance.hashKV(member, 0).join().getHash());
        maintenance.defragmentMember(member).join();
        assertTrue(maintenance.snapshot(OutputStream.nullOutputStream()).join() > 0);
        assertDenied(client.getMaintenanceClient().defragmentMember(member));
    }

    private static void assertDenied(CompletableFuture<?> call) {
        String refusal = assertThrows(CompletionException.class, call::join).getMessage();
        assertTrue(refusal.contains("permission denied"), refusal);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private static String text(ByteSequence bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
