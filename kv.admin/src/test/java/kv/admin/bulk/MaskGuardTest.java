package kv.admin.bulk;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.client.copy.TreeCopy;
import org.junit.jupiter.api.Test;

class MaskGuardTest {

    @Test
    void stopsThePutOfAMaskedKeyThatAppearsDuringARename() {
        var guard = new MaskGuard(Masks.of(List.of("/prod/*.key")),
                new TreeCopy(copyFromUtf8("/prod/"), copyFromUtf8("/a/"), false, true));
        TxnRequest put = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(copyFromUtf8("/a/tls.key")))).build();
        // There is no cluster, because the request must not reach one.
        assertThrows(Refusal.class, () -> new ObservedKeys(null, guard).txn(put));
    }
}
