package kv.store.mvcc;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.store.range.KeyReads;

/// Creates states of a store for the tests of other packages.
public final class RandomKeys {

    private RandomKeys() {
    }

    /// Puts random keys that begin with `k`, most of them several times. The values differ only in
    /// their first byte, and many are equal.
    public static KeyReads store(SplittableRandom random, int keys, int valueBytes) {
        var live = new LiveStore();
        for (int i = 0; i < 2 * keys; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + random.nextInt(keys)))
                    .setValue(ByteString.copyFromUtf8(random.nextInt(9) + "x".repeat(valueBytes)))
                    .build();
            live.apply(txn -> txn.put(put));
        }
        return live.view().reads();
    }
}
