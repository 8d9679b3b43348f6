package kv.integration.deploy;

import static kv.integration.deploy.ChartCluster.UPGRADE;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.LinkedImage;
import kv.integration.program.IsolatedNetwork;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades an installation of the last release's chart under writes, with TLS and users. Its
/// members run the image in `-Dkvd.released=PATH`.
@Tag("long")
@Tag("helm")
@Tag("released")
class ChartUpgradeIT {

    @BeforeAll
    static void requirePrograms() throws IOException {
        ChartCluster.requirePrograms();
        // Pods ask for the image on their own threads, where a refusal would not end the test.
        LinkedImage.released();
    }

    /// Right after a release, the image is older than this chart, so no value may need a new flag.
    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheReleasedChartAndRollsBack(@TempDir Path directory) throws Exception {
        try (var cluster = new ChartCluster(directory)) {
            cluster.shell("helm install kvd \"$1\" --set \"$2\"").succeed(RenderedChart.RELEASED,
                    ChartCluster.VALUES + ",image=released,join.certSecret=admin");
            cluster.awaitMembers(3, 0);
            cluster.startWritesAsUser();
            cluster.runUnderWrites("the new chart and image", UPGRADE + "image=kvd", 3, 0);
            cluster.runUnderWrites("a lost volume",
                    "kubectl delete pvc/data-kvd-0 pod/kvd-0", 3, 0);
            cluster.runUnderWrites("the way back", "helm rollback kvd 1", 3, 0);
            cluster.runUnderWrites("the new chart, and 3 to 1",
                    UPGRADE + "image=kvd,members=1", 1, 0);
            cluster.requireAllWrites();
            cluster.requireEmptyVolumeWaits(); // although clusterState is still new
        }
    }
}
