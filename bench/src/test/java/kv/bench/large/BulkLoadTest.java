package kv.bench.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.bench.load.KeySpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkLoadTest {

    /// The defaults of `--max-request-bytes` and `--max-txn-ops`.
    private static final int MAX_REQUEST_BYTES = 3 << 19;
    private static final int MAX_TXN_OPS = 128;

    @ParameterizedTest
    @CsvSource({"250, 0", "250, 256", "250, 16384", "3, 1100000"})
    void putsEachKeyOnceInTransactionsThatAServerAccepts(int keys, int valueBytes) {
        KeySpace space = new KeySpace(keys, 64, valueBytes);
        List<ByteString> put = new ArrayList<>();
        for (int number = 0; number < BulkLoad.transactions(space); number++) {
            TxnRequest txn = BulkLoad.transaction(space, number, key -> 0, new SplittableRandom(1));
            assertTrue(txn.getSerializedSize() <= MAX_REQUEST_BYTES);
            assertTrue(txn.getSuccessCount() <= MAX_TXN_OPS);
            txn.getSuccessList().forEach(operation -> put.add(operation.getRequestPut().getKey()));
        }
        assertEquals(IntStream.range(0, keys).mapToObj(space::key).toList(), put);
    }
}
