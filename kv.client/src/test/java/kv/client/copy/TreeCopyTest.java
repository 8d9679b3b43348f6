package kv.client.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeySpace;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;

class TreeCopyTest {

    private static final CopyOptions DEFAULT = new CopyOptions(false, false, 128);

    private final MemoryKeys keys = new MemoryKeys();
    private final List<String> outcomes = new ArrayList<>();

    private static TreeCopy tree(String from, String to, boolean move) {
        return new TreeCopy(ByteString.copyFromUtf8(from), ByteString.copyFromUtf8(to), false,
                move);
    }

    private void run(TreeCopy copy, CopyOptions options) {
        copy.run(keys, options, (outcome, key) ->
                outcomes.add(outcome + " " + key.toStringUtf8()));
    }

    @Test
    void copiesAndSkipsWhatIsDone() {
        keys.put("a/1=x", "a/2=y", "ab=z").put("b/1=x");
        run(tree("a/", "b/", false), DEFAULT);
        assertEquals(List.of("SAME b/1", "CREATED b/2"), outcomes);
        assertEquals(List.of("a/1=x", "a/2=y", "ab=z", "b/1=x", "b/2=y"), keys.texts());
    }

    @Test
    void movesManyKeysInTransactions() {
        keys.put(IntStream.range(1_000, 2_000).mapToObj(i -> "a/" + i + "=" + i)
                .toArray(String[]::new));
        run(tree("a/", "b/", true), DEFAULT);
        assertEquals(IntStream.range(1_000, 2_000).mapToObj(i -> "b/" + i + "=" + i).toList(),
                keys.texts());
        assertTrue(keys.revision() < 2 + 1_000 / 32, "revisions: " + keys.revision());
    }

    @Test
    void keepsOtherValuesUnlessTheyMayBeReplaced() {
        keys.put("a/1=x", "a/2=y", "b/1=other");
        run(tree("a/", "b/", true), DEFAULT);
        assertEquals(List.of("KEPT b/1", "CREATED b/2"), outcomes);
        assertEquals(List.of("a/1=x", "b/1=other", "b/2=y"), keys.texts());
        run(tree("a/", "b/", true), new CopyOptions(true, false, 128));
        assertEquals(List.of("b/1=x", "b/2=y"), keys.texts());
    }

    @Test
    void movesTheNewestValueOfAKeyThatChangesMeanwhile() {
        keys.put("a/1=old", "a/2=y");
        keys.beforeTransaction(() -> {
            if (keys.transactions() == 2) {
                keys.put("a/1=new");
            }
        });
        run(tree("a/", "b/", true), DEFAULT);
        assertEquals(List.of("b/1=new", "b/2=y"), keys.texts());
        assertEquals(List.of("CREATED b/1", "CREATED b/2"), outcomes);
    }

    @Test
    void givesUpIfAKeyNeverStaysTheSame() {
        keys.put("a/1=x");
        keys.beforeTransaction(() -> keys.put("a/1=" + keys.revision()));
        assertThrows(KvException.class, () -> run(tree("a/", "b/", true), DEFAULT));
        assertEquals(List.of(), outcomes);
    }

    @Test
    void aDryRunChangesNothing() {
        keys.put("a/1=x");
        run(tree("a/", "b/", true), new CopyOptions(false, true, 128));
        assertEquals(List.of("CREATED b/1"), outcomes);
        assertEquals(List.of("a/1=x"), keys.texts());
    }

    @Test
    void splitsLargeValues() {
        String large = "x".repeat(400_000);
        keys.put("a/1=" + large, "a/2=" + large, "a/3=" + large, "a/4=" + large);
        run(tree("a/", "b/", false), DEFAULT);
        assertEquals(4, keys.revision());
        assertEquals(8, keys.texts().size());
    }

    @Test
    void refusesToReadWhatItWrites() {
        keys.put("a/b/b/1=x", "c/d/1=x");
        assertEquals("a tree cannot be copied into itself", tree("a/", "a/b/", false)
                .obstacle(keys));
        assertEquals("a tree cannot be copied over itself", tree("a/b/", "a/", true)
                .obstacle(keys));
        assertEquals("", tree("c/d/", "c/", true).obstacle(keys));
        assertEquals("the new name is the old one", tree("a/", "a/", true).obstacle(keys));
    }

    private void renameDuringTheFirstTransaction() {
        keys.put("a/m=1", "a/z=job").beforeTransaction(() -> {
            keys.beforeTransaction(() -> { });
            keys.txn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a/z")))).build());
            keys.put("a/a=job");
        });
    }

    @Test
    void copiesTheKeysOfOneRevision() {
        renameDuringTheFirstTransaction();
        run(tree("a/", "b/", false), new CopyOptions(false, false, 2));
        assertEquals(List.of("a/a=job", "a/m=1", "b/m=1", "b/z=job"), keys.texts());
    }

    @Test
    void movesAKeyThatIsRenamedMeanwhile() {
        renameDuringTheFirstTransaction();
        run(tree("a/", "b/", true), new CopyOptions(false, false, 2));
        assertEquals(List.of("b/a=job", "b/m=1"), keys.texts());
    }

    @Test
    void reportsThatAMoveCannotCatchUp() {
        keys.put("a/1=x");
        assertEquals(StatusCode.ABORTED, assertThrows(KvException.class,
                () -> tree("a/", "b/", true).run(keys, DEFAULT,
                        (outcome, key) -> keys.put("a/" + keys.revision() + "=x"))).status());
    }

    /// Returns the keys behind a server that refuses transactions with a put of `b/2`.
    private KeySpace refusing(ErrorCode error) {
        return new KeySpace() {
            @Override
            public RangeResponse range(RangeRequest request) {
                return keys.range(request);
            }

            @Override
            public TxnResponse txn(TxnRequest request) {
                if (request.getSuccessList().stream().map(RequestOp::getRequestPut)
                        .anyMatch(put -> put.getKey().toStringUtf8().equals("b/2"))) {
                    throw new KvException(error);
                }
                return keys.txn(request);
            }
        };
    }

    @Test
    void aDryRunNeedsTheRightToWrite() {
        keys.put("a/1=x", "a/2=y");
        assertThrows(KvException.class, () -> tree("a/", "b/", false).run(
                refusing(ErrorCode.PERMISSION_DENIED), new CopyOptions(false, true, 128),
                (outcome, key) -> { }));
    }

    @Test
    void leavesOutOnlyTheKeyWhoseLeaseHasEnded() {
        keys.put("a/1=x", "a/2=y", "a/3=z");
        tree("a/", "b/", false).run(refusing(ErrorCode.LEASE_NOT_FOUND), DEFAULT,
                (outcome, key) -> outcomes.add(outcome.name()));
        assertEquals(List.of("CREATED", "EXPIRED", "CREATED"), outcomes);
    }

    @Test
    void replacesOnlyWhatAPreviewHasShown() {
        long preview = keys.put("a/1=x", "a/2=y", "b/1=seen", "b/2=seen", "b/3=unseen").revision();
        keys.put("b/2=newer", "a/3=z");
        run(tree("a/", "b/", true), new CopyOptions(preview, false, 128));
        assertEquals(List.of("a/2=y", "a/3=z", "b/1=x", "b/2=newer", "b/3=unseen"), keys.texts());
    }
}
