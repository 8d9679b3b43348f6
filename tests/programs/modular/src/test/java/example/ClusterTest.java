package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.junit.KvdCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests `KvdCluster` in a modular program. Maven runs this test inside the module, with
/// `kv.bundle` on the module path and `kv.junit` on the class path.
class ClusterTest {

    @RegisterExtension
    final KvdCluster cluster = KvdCluster.builder().rocksDb().build();

    @Test
    void serves() throws Exception {
        assertTrue(ThreeMembers.post(cluster.leader().clientUrl(), "kv/put", ThreeMembers.request())
                .contains("revision"));
    }
}
