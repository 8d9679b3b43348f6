package kv.integration.upkeep;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the disk bounds of docs/reference/storage.md and docs/reference/monitoring.md that need a
/// whole member.
@Tag("long")
class DiskBoundsIT {

    private static final int MIB = 1 << 20;
    private static final int CATCH_UP_ENTRIES = 10;
    private static final long MAX_LOG_BYTES = (256L + CATCH_UP_ENTRIES) * MIB;
    private static final int QUOTA_BYTES = 150_000_000;
    private static final int VALUE_BYTES = 160_000;

    private final Random random = new Random(1);

    @TempDir
    Path directory;

    @Test
    void failedTransactionsDoNotTakeTheLogBeyondItsBound() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(directory)
                .start("--snapshot-catchup-entries=" + CATCH_UP_ENTRIES)) {
            failTransactions(member, 400);
            awaitSmallLog(member);
        }
    }

    @Test
    void restartsDoNotTakeTheLogBeyondItsBound() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(directory)
                .with("--snapshot-catchup-entries=" + CATCH_UP_ENTRIES)) {
            for (int run = 0; run < 6; run++) {
                failTransactions(member.start(), 55);
                // The engine is then up to date, so the next start has nothing to replay.
                member.stop();
            }
            awaitSmallLog(member.start());
        }
    }

    /// Checks the condition of the alert `etcdDatabaseQuotaLowSpace` after a restart, which reopens
    /// the engine.
    @Test
    void theFilesStayBelowEtcdsAlertWhileTheDataFits() throws IOException {
        try (ProcessMember member =
                ProcessMember.kvd(directory).with("--quota-backend-bytes=" + QUOTA_BYTES)) {
            member.start().stop();
            member.start();
            int keys = QUOTA_BYTES / 100 * 70 / VALUE_BYTES;
            for (int key = 0; key < keys; key++) {
                member.rpc().put("k" + key, noise(VALUE_BYTES));
            }
            // Each round turns a sixth of the old files into garbage, in the end a third of all.
            for (int round = 0; round < 3; round++) {
                for (int key = round; key < keys; key += 6) {
                    member.rpc().put("k" + key, noise(VALUE_BYTES));
                }
                member.rpc().unary("etcdserverpb.KV/Compact", CompactionRequest.newBuilder()
                        .setRevision(member.revision()).setPhysical(true).build(),
                        CompactionResponse.getDefaultInstance());
                Await.until("the history is freed", () -> member.metric(
                        "etcd_mvcc_db_total_size_in_use_in_bytes") < 0.72 * QUOTA_BYTES);
            }
            Await.until("the files are below 95 % of the quota",
                    () -> member.metric("etcd_mvcc_db_total_size_in_bytes") < 0.95 * QUOTA_BYTES);
            assertTrue(member.metrics().contains("kvd_auto_compaction_mode{mode=\"off\"} 1"));
        }
    }

    private void failTransactions(ProcessMember member, int count) {
        ByteString key = ByteString.copyFromUtf8("absent");
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setVersion(1))
                .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                        .setKey(key).setValue(ByteString.copyFrom(noise(MIB))))).build();
        for (int i = 0; i < count; i++) {
            assertFalse(member.rpc().unary("etcdserverpb.KV/Txn", request,
                    TxnResponse.getDefaultInstance()).getSucceeded());
        }
    }

    private static void awaitSmallLog(ProcessMember member) throws IOException {
        File log = member.directory().resolve("member/wal").toFile();
        Await.until("the log is within its bound", () ->
                Arrays.stream(log.listFiles()).mapToLong(File::length).sum() <= MAX_LOG_BYTES);
    }

    private byte[] noise(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        random.nextBytes(bytes);
        return bytes;
    }
}
