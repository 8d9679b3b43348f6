package kv.client.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeySpace;
import org.junit.jupiter.api.Test;

/// Each prefix had 30 keys before revision 8.
class PrefixDeletionTest implements KeySpace {

    private static final Instant NOW = Instant.parse("2026-03-01T14:00:00Z");

    private long keysNow;
    private boolean compacted;
    private List<KeyValue> sampleBefore = List.of();

    @Override
    public RangeResponse range(RangeRequest request) {
        if (compacted && request.getRevision() != 0) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        return RangeResponse.newBuilder().setCount(request.getRevision() == 7 ? 30 : keysNow)
                .addAllKvs(request.getRevision() == 7 ? sampleBefore : List.of()).build();
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        throw new UnsupportedOperationException();
    }

    private static AuditEntry entry(String keys, long count, long secondsAgo) {
        return new AuditEntry(NOW.minusSeconds(secondsAgo), "m1", "ann", "10.0.0.7:4", "",
                "KV/DeleteRange", List.of(keys), count, "", 8, "ok");
    }

    private Optional<PrefixDeletion> find(AuditEntry... entries) {
        return PrefixDeletion.find(new AuditTrail(List.of(entries), 0, 1, List.of()), this, NOW);
    }

    @Test
    void namesTheLargestDeletionUntilItsKeysAreBack() {
        AuditEntry[] trail = {entry("/tmp/*", 12, 1), entry("/app/*", 30, 60)};
        String sentence = "In the last hour, ann from 10.0.0.7:4 has deleted 30 keys"
                + " (/app/*, revision 8).";
        assertEquals("/app/", find(trail).orElseThrow().prefix());
        assertEquals(sentence, find(trail).orElseThrow().sentence());
        keysNow = 20;
        assertEquals(sentence + " Still missing: 10.", find(trail).orElseThrow().sentence());
        keysNow = 30;
        assertEquals(Optional.empty(), find(trail));
    }

    @Test
    void doesNotMissTheKeysOfLocks() {
        keysNow = 29;
        sampleBefore = List.of(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("/app/lock/1"))
                .setLease(1).build());
        assertEquals(Optional.empty(), find(entry("/app/*", 30, 1)));
    }

    @Test
    void leavesOutWhatIsSmallOldOrNoPrefix() {
        assertEquals(Optional.empty(), find(entry("/a/*", 9, 1), entry("/b/*", 30, 3601),
                entry("a .. f", 30, 1), entry("\\xff*", 30, 1)));
    }

    @Test
    void leavesOutWhatCanNoLongerBeUndone() {
        compacted = true;
        assertEquals(Optional.empty(), find(entry("/app/*", 30, 1)));
    }
}
