package kv.integration.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How much of RocksDB's space the quota leaves out for kept tombstones.
class TombstoneSpaceIT {

    private static final int KEY_COUNT = 100;
    private static final int RANDOM_BYTES_PER_NAME = 1_500;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final Random random = new Random(1);

    @Test
    void namesCountWithTheirCompressedSizeAlsoAfterARestart(@TempDir Path directory)
            throws IOException {
        try (ProcessMember member = ProcessMember.kvd(directory.resolve("data"))
                .with("--storage-engine=rocksdb").start()) {
            member.rpc().unary("etcdserverpb.KV/Txn", longKeys(), TxnResponse.getDefaultInstance());
            long deletion = member.rpc().unary("etcdserverpb.KV/DeleteRange",
                    DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build(),
                    DeleteRangeResponse.getDefaultInstance()).getHeader().getRevision();
            member.rpc().put("live", randomBytes(500_000));
            member.rpc().unary("etcdserverpb.KV/Compact",
                    CompactionRequest.newBuilder().setRevision(deletion).setPhysical(true).build(),
                    CompactionResponse.getDefaultInstance());
            assertOnlyTheRandomBytesAreExempt(member);

            member.stop();
            assertOnlyTheRandomBytesAreExempt(member.start());
        }
    }

    /// Names that end with zeros. The longer ones are stored in blob files, the others in tables.
    private TxnRequest longKeys() {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        for (int i = 0; i < KEY_COUNT; i++) {
            byte[] name = Arrays.copyOf(randomBytes(RANDOM_BYTES_PER_NAME), 3_000 * (1 + i % 2));
            puts.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFrom(name))));
        }
        return puts.build();
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private static void assertOnlyTheRandomBytesAreExempt(ProcessMember member) throws IOException {
        try (InputStream page = member.clientUrl().resolve("/kvd/integrity").toURL().openStream()) {
            double exemptBytes = JsonParser
                    .parseString(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                    .getAsJsonObject().get("keptTombstoneBytes").getAsLong();
            assertEquals(1, exemptBytes / (KEY_COUNT * RANDOM_BYTES_PER_NAME), 0.25);
        }
    }
}
