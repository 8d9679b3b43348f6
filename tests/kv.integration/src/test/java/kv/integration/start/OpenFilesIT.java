package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a member whose limit of open files is lower than its clients and its engine would need.
@Tag("long")
class OpenFilesIT {

    private static final int MAX_OPEN_FILES = 200;

    @TempDir
    Path temp;
    private final List<SocketChannel> leaked = new ArrayList<>();
    private final Random random = new Random(1);
    private int keyCount;

    private ProcessMember limitedMember() throws IOException {
        return ProcessMember.kvd(temp.resolve("data")).launchedBy(command -> command.wrappedBy(
                "sh", "-c", "ulimit -n " + MAX_OPEN_FILES + " && exec \"$@\"", "sh"));
    }

    /// Opens idle connections without waiting for them, because the kernel's accept queue may be
    /// full.
    private void leak(URI url) throws IOException {
        for (int i = 0; i < MAX_OPEN_FILES; i++) {
            leaked.add(SocketChannel.open());
            leaked.getLast().configureBlocking(false);
            leaked.getLast().connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), url.getPort()));
        }
    }

    @AfterEach
    void closeLeaked() throws IOException {
        for (SocketChannel connection : leaked) {
            connection.close();
        }
    }

    /// Writes until the engine has more files than the member may open. Each compaction makes the
    /// engine sync, which ends a table file that is too large to be merged.
    private void grow(ProcessMember member) throws IOException {
        byte[] incompressible = new byte[3000];
        Await.until("the engine has more files than the member may open", () -> {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int i = 0; i < 100; i++) {
                random.nextBytes(incompressible);
                puts.addSuccessBuilder().getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + keyCount++))
                        .setValue(ByteString.copyFrom(incompressible));
            }
            long revision = member.rpc().unary("etcdserverpb.KV/Txn", puts.build(),
                    TxnResponse.getDefaultInstance()).getHeader().getRevision();
            member.rpc().unary("etcdserverpb.KV/Compact",
                    CompactionRequest.newBuilder().setRevision(revision).build(),
                    CompactionResponse.getDefaultInstance());
            try (Stream<Path> files = Files.list(member.directory().resolve("member/rocksdb"))) {
                return files.filter(file -> file.toString().endsWith(".sst")).count()
                        > MAX_OPEN_FILES;
            }
        });
    }

    /// Sorting by value makes the member read every value.
    private void assertReadsAll(ProcessMember member) {
        assertEquals(keyCount, member.rpc().unary("etcdserverpb.KV/Range", RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"))
                .setSortTarget(RangeRequest.SortTarget.VALUE).setLimit(1)
                .build(), RangeResponse.getDefaultInstance()).getCount());
    }

    private static String page(URI url) throws IOException {
        try (InputStream page = url.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean responds(URI metrics) {
        try {
            return page(metrics.resolve("/livez")).contains("ok");
        } catch (IOException closedAtOnce) {
            return false;
        }
    }

    @Test
    void outlivesIdleConnectionsWhileItsStoreGrowsAndStartsAgain() throws IOException {
        try (ReservedPorts ports = new ReservedPorts(); ProcessMember member = limitedMember()) {
            URI metrics = ports.reserveUrl();
            URI console = ports.reserveUrl();
            member.start("--listen-metrics-urls", metrics, "--listen-admin-urls", console);
            member.awaitLeader();
            leak(member.clientUrl());
            Await.until("the client port is full", () -> page(metrics.resolve("/metrics")).lines()
                    .anyMatch(line -> line.matches("kvd_.*_full_seconds_total.*client.* [1-9].*")));
            assertTrue(page(member.peerUrl().resolve("/version")).contains("etcdserver"));
            for (URI other : List.of(member.peerUrl(), metrics, console)) {
                leak(other);
            }
            grow(member);
            assertReadsAll(member);
            for (String port : List.of("client", "peer", "console")) {
                Await.until(port + " is logged", () -> member.log().lines()
                        .anyMatch(line -> line.matches(".*the " + port + " .*is full.*")));
            }
            Await.until("the metrics port has room again", () -> responds(metrics));
            member.stop();
            assertFalse(member.log().contains("Too many open files"), member.log());
            assertReadsAll(member.start());
        }
    }
}
