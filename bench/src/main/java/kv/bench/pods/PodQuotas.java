package kv.bench.pods;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Prefix quotas that cover all objects of the load, and are too high to refuse a write.
final class PodQuotas {
    /// The name of a pod goes on with a hexadecimal hash.
    private static final String POD_PREFIX = "/bench/pods/default/object-";
    private static final String LIMITS = "{\"bytes\":1000000000000,\"keys\":1000000000}";

    private PodQuotas() {
    }

    /// Defines 106 quotas for the pods, and one for the leases.
    static void define(PodTestbed testbed) throws InterruptedException {
        List<String> prefixes = new ArrayList<>(List.of("/bench/leases/"));
        for (int digit = 0; digit <= 9; digit++) {
            prefixes.add(POD_PREFIX + digit);
        }
        for (int digits = 0xa0; digits <= 0xff; digits++) {
            prefixes.add(POD_PREFIX + Integer.toHexString(digits));
        }
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        for (String prefix : prefixes) {
            puts.addSuccessBuilder().getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8("_kvd/quotas/" + prefix))
                    .setValue(ByteString.copyFromUtf8(LIMITS));
        }
        testbed.connections().callWithRetry(GrpcMethods.TXN, puts.build());
        testbed.progress().accept("  defined " + prefixes.size() + " quotas");
    }
}
