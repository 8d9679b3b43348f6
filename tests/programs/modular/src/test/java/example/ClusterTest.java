package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.junit.KvdCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Maven runs it in the module, with `kv.bundle` on the module path and `kv.junit` outside of it.
class ClusterTest {

    @RegisterExtension
    final KvdCluster cluster = KvdCluster.builder().rocksDb().build();

    @Test
    void serves() throws Exception {
        assertTrue(ThreeMembers.post(cluster.leader().clientUrl(), "kv/put", ThreeMembers.request())
                .contains("revision"));
    }
}
