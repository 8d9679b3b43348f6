package kv.daemon.damage;

import static kv.testing.FreePorts.freeUrl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MemberUpdateResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.api.service.WatchService;
import kv.api.spi.storage.StorageException;
import kv.daemon.damage.DirectoryOrigin.WrittenDirectory;
import kv.server.Kvd;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Damages a table file under a running member. Any operation that reads the damage must stop the
/// member, which reports the cause.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DamageWhileRunningTest {

    private static final String ENGINE = "rocksdb";

    /// A restored data directory. Its log has no entries for the keys, so a new member needs a
    /// snapshot.
    private static WrittenDirectory restored;

    @TempDir
    Path temp;
    private LocalServer server;
    private String peer;
    private Path table;

    @BeforeAll
    static void restore(@TempDir Path place) throws IOException {
        restored = DirectoryOrigin.RESTORED.write(place, ENGINE);
    }

    private void startAndDamage(String... flags) throws IOException {
        Path directory = DataDirectories.copy(restored.directory(), temp.resolve("data"));
        peer = freeUrl();
        server = new LocalServer(LocalServer.flags(directory, ENGINE)
                .flag("listen-peer-urls", peer).arguments(List.of(flags)));
        table = RefusedStartTest.largest(directory, ".sst");
        DataDirectories.flipBit(table, Files.size(table) / 2, 0);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void assertDamageReported() {
        LocalServer.Failure failure = server.failure();
        assertInstanceOf(StorageException.class, failure.cause());
        assertTrue(failure.cause().getMessage().contains(table.toString()), failure.toString());
        assertFalse(failure.healthy());
        assertTrue(failure.metrics().contains("\nkvd_storage_failed 1"), failure.metrics());
    }

    @Test
    void aRange() throws IOException {
        startAndDamage();
        assertThrows(KvException.class, server::keys);
        assertDamageReported();
    }

    @Test
    void aBackup() throws IOException {
        startAndDamage();
        assertEquals(StatusCode.DATA_LOSS, assertThrows(
                KvException.class, () -> server.backUp(temp.resolve("backup"))).status());
        assertDamageReported();
    }

    @Test
    void aWatchThatCatchesUp() throws IOException {
        startAndDamage();
        server.service(WatchService.class)
                .watch(ClientCall.unlimited(), new DiscardingStream())
                .next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setRangeEnd(ByteString.copyFromUtf8("c")).setStartRevision(2)).build());
        assertDamageReported();
    }

    @Test
    void aHash() throws IOException {
        startAndDamage();
        server.service(MaintenanceService.class).hashKv(
                ClientCall.unlimited(), HashKVRequest.getDefaultInstance(), new AwaitedReply<>());
        assertDamageReported();
    }

    @Test
    void theVerification() throws IOException {
        startAndDamage("--verify-files-interval=1s");
        assertDamageReported();
    }

    @Test
    void aCompactionThatComputesAHash() throws IOException {
        startAndDamage("--feature-gates=CompactHashCheck=true");
        server.service(KvService.class).compact(ClientCall.unlimited(),
                CompactionRequest.newBuilder().setRevision(restored.keys().size()).build(),
                new AwaitedReply<>());
        assertDamageReported();
    }

    /// RocksDB only rewrites files that overlap, so this uses MapDB. It checks a page when it first
    /// reads it, which a start with a saved key index has not done.
    @Test
    void aDefragmentation() throws IOException {
        Path directory = DirectoryOrigin.STOPPED.write(temp, "mapdb").directory();
        new LocalServer(directory, "mapdb").close(); // empties the journal
        table = RefusedStartTest.largest(directory, "pages-");
        DataDirectories.flipBit(table, DataDirectories.usedBytes(table) / 2, 0);
        server = new LocalServer(directory, "mapdb");
        server.service(MaintenanceService.class).defragment(ClientCall.unlimited(),
                DefragmentRequest.getDefaultInstance(), new AwaitedReply<>());
        assertDamageReported();
    }

    @Test
    void aSnapshotForANewMember() throws IOException {
        startAndDamage();
        String joining = freeUrl();
        ClusterService cluster = server.service(ClusterService.class);
        MemberAddResponse added = LocalServer.await(reply -> cluster.memberAdd(
                ClientCall.unlimited(),
                MemberAddRequest.newBuilder().addPeerURLs(joining).setIsLearner(true).build(),
                reply));
        LocalServer.<MemberUpdateResponse>await(reply -> cluster.memberUpdate(
                ClientCall.unlimited(), MemberUpdateRequest.newBuilder()
                        .setID(added.getHeader().getMemberId()).addPeerURLs(peer).build(), reply));
        try (Kvd _ = LocalServer.flags(temp.resolve("new"), "heap").flag("name", "new")
                .flag("listen-peer-urls", joining).flag("initial-advertise-peer-urls", joining)
                .flag("initial-cluster", "default=" + peer + ",new=" + joining)
                .flag("initial-cluster-state", "existing").start()) {
            assertDamageReported();
        }
        // RocksDB's own compaction meets the damage too, but only later.
        assertTrue(Arrays.stream(server.failure().cause().getStackTrace())
                .anyMatch(frame -> frame.getClassName().contains("SnapshotSender")));
    }

    private static final class DiscardingStream implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
        }

        @Override
        public void next(WatchResponse message) {
        }

        @Override
        public void complete() {
        }

        @Override
        public void fail(KvException refusal) {
            System.out.println("the watch has ended: " + refusal);
        }
    }
}
