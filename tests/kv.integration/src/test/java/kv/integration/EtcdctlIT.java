package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.text.EtcdReleases;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Runs Debian's unmodified `etcdctl` against the image. One server handles all commands in order.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdctlIT {

    @TempDir
    private static Path directory;
    @AutoClose
    private static ProcessMember server;
    private static ExternalCommand etcdctl;

    @BeforeAll
    static void start() throws IOException {
        server = ProcessMember.kvd(directory).start();
        etcdctl = ServerProgram.etcdctl(server.clientUrl().getAuthority());
    }

    @Test
    @Order(1)
    void putsAndGets() throws IOException {
        assertEquals("OK\n", run("put", "foo", "bar"));
        assertEquals("foo\nbar\n", run("get", "foo"));
        assertEquals("bar\n", run("get", "foo", "--print-value-only"));
        assertEquals("foo\nbar\n", run("get", "foo", "--user=root:nobody-asks"));
        assertEquals("OK\nfoo\nbar\n", run("put", "foo", "baz", "--prev-kv"));
        assertEquals("OK\n", run("put", "foo1", "one"));
        assertEquals("OK\n", run("put", "foo2", "two"));
    }

    @Test
    @Order(2)
    void getsRanges() throws IOException {
        assertEquals("foo\nbaz\nfoo1\none\nfoo2\ntwo\n", run("get", "--prefix", "foo"));
        assertEquals("foo1\none\n", run("get", "foo1", "foo2"));
        assertEquals("foo2\ntwo\nfoo1\none\nfoo\nbaz\n",
                run("get", "--prefix", "foo", "--order=DESCEND", "--sort-by=KEY"));
        assertEquals("foo\nbaz\n", run("get", "--prefix", "foo", "--limit=1"));
        assertEquals("foo\n\nfoo1\n\nfoo2\n\n", run("get", "--prefix", "foo", "--keys-only"));
        assertEquals("foo\nbar\n", run("get", "foo", "--rev=2"));
        assertEquals("foo1\none\nfoo2\ntwo\n", run("get", "--from-key", "foo1"));
        assertEquals("foo\nbaz\n", run("get", "foo", "--consistency=s"));
        assertTrue(run("get", "foo", "-w", "json").contains("\"value\":\"YmF6\""));
    }

    @Test
    @Order(3)
    void deletes() throws IOException {
        assertEquals("1\nfoo2\ntwo\n", run("del", "foo2", "--prev-kv"));
        assertEquals("0\n", run("del", "nothing"));
    }

    @Test
    @Order(4)
    void runsTransactions() throws IOException {
        assertEquals("SUCCESS\n\nOK\n",
                runWith("value(\"foo\") = \"baz\"\n\nput foo won\n\nput foo lost\n\n", "txn"));
        assertEquals("FAILURE\n\nfoo\nwon\n",
                runWith("value(\"foo\") = \"baz\"\n\nput foo again\n\nget foo\n\n", "txn"));
    }

    @Test
    @Order(5)
    void compacts() throws IOException {
        assertEquals("compacted revision 5\n", run("compaction", "5", "--physical"));
        CommandResult old = etcdctl.run("get", "foo", "--rev=3");
        assertEquals(1, old.exitCode());
        assertTrue(old.err().contains("required revision has been compacted"), old.err());
    }

    @Test
    @Order(6)
    void reportsItsStatus() throws IOException {
        assertTrue(run("endpoint", "status").contains(", " + EtcdReleases.NEWEST + ", "));
        CommandResult health = etcdctl.run("endpoint", "health");
        assertTrue(health.output().contains("is healthy"), health.toString());
        assertTrue(run("endpoint", "hashkv").startsWith(
                server.clientUrl().getAuthority() + ", "));
        assertTrue(run("member", "list").contains(", started, default, "));
        assertTrue(run("defrag").contains("Finished defragmenting etcd member"));
        assertEquals("", run("alarm", "list"));
    }

    @Test
    @Order(7)
    void keepsLeases() throws IOException {
        String granted = run("lease", "grant", "600");
        assertTrue(granted.endsWith("granted with TTL(600s)\n"), granted);
        String id = granted.split(" ")[1];
        assertEquals("OK\n", run("put", "leased", "value", "--lease=" + id));
        String ttl = run("lease", "timetolive", id, "--keys");
        assertTrue(ttl.contains("attached keys([leased])"), ttl);
        assertEquals("found 1 leases\n" + id + "\n", run("lease", "list"));
        assertEquals("lease " + id + " keepalived with TTL(600)\n",
                run("lease", "keep-alive", "--once", id));
        assertEquals("lease " + id + " revoked\n", run("lease", "revoke", id));
        assertEquals("", run("get", "leased"));
        assertEquals("lease " + id + " already expired\n", run("lease", "timetolive", id));
        assertEquals("lease " + id + " expired or revoked.\n", run("lease", "keep-alive", id));
    }

    @Test
    @Order(8)
    void aLeaseExpires() throws IOException {
        String id = run("lease", "grant", "2").split(" ")[1];
        run("put", "passing", "value", "--lease=" + id);
        assertEquals("passing\nvalue\n", run("get", "passing"));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!run("get", "passing").isEmpty()) {
            assertTrue(System.nanoTime() < end, "the lease has not expired");
        }
        assertEquals("found 0 leases\n", run("lease", "list"));
    }

    @Test
    @Order(9)
    void watchesFromARevision() throws IOException {
        String first = run("put", "seen", "first", "-w", "json");
        run("put", "seen", "second");
        CommandResult outcome = etcdctl.run("watch", "seen", "--prev-kv",
                "--rev=" + first.replaceAll(".*\"revision\":(\\d+).*\\s", "$1"), "--", "sh", "-c",
                "test \"$ETCD_WATCH_VALUE\" != '\"second\"'");
        assertTrue(outcome.out().startsWith("PUT\nseen\nfirst\n"), outcome.toString());
        assertTrue(outcome.err().contains("error (exit status 1)"), outcome.toString());
    }

    @Test
    @Order(10)
    void servesUnixSockets(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("kvd.sock");
        try (ProcessMember other = ProcessMember.kvd(directory.resolve("data"))) {
            other.start("--listen-client-urls=" + other.clientUrl() + ",unix://" + socket);
            ExternalCommand through = ServerProgram.etcdctl("unix://" + socket);
            assertEquals(new CommandResult(0, "OK\n", ""), through.run("put", "socket", "file"));
            assertEquals("socket\nfile\n", other.etcdctl().succeed("get", "socket"));
        }
        assertFalse(Files.exists(socket));
    }

    private static String run(String... arguments) throws IOException {
        return runWith("", arguments);
    }

    private static String runWith(String input, String... arguments) throws IOException {
        CommandResult outcome = etcdctl.withInput(input).run(List.of(arguments));
        assertEquals(0, outcome.exitCode(), outcome.toString());
        return outcome.out();
    }
}
