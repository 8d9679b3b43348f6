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

/// Upgrades installations of the released charts under writes, with TLS and users. Their members
/// run the image in `-Dkvd.released=PATH`.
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

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheFirstChart(@TempDir Path directory) throws Exception {
        try (var cluster = new ChartCluster(directory)) {
            install(cluster, RenderedChart.FIRST_CHART, "members=1");
            cluster.awaitMembers(1, 0);
            cluster.startWritesAsUser();
            cluster.runUnderWrites("the new chart", UPGRADE + "join.certSecret=admin", 1, 0);
            cluster.requireAllWrites();
            cluster.requireEmptyVolumeWaits();
        }
    }

    /// The second released chart has no record of the founding, and its hooks do not check the
    /// voters.
    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheSecondChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.SECOND_CHART, directory);
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheThirdChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.THIRD_CHART, directory);
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheFourthChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.FOURTH_CHART, directory);
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheFifthChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.FIFTH_CHART, directory);
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheSixthChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.SIXTH_CHART, directory);
    }

    /// Right after a release, the image is older than this chart, so no value may need a new flag.
    @Test
    @ExtendWith(IsolatedNetwork.class)
    void upgradesTheNewestChartAndRollsBack(@TempDir Path directory) throws Exception {
        upgradeAndRollBack(RenderedChart.NEWEST_CHART, directory);
    }

    private static void upgradeAndRollBack(Path chart, Path directory) throws Exception {
        try (var cluster = new ChartCluster(directory)) {
            install(cluster, chart, "join.certSecret=admin");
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

    private static void install(ChartCluster cluster, Path chart, String values)
            throws IOException {
        cluster.shell("helm install kvd \"$1\" --set \"$2\"")
                .succeed(chart, ChartCluster.VALUES + ",image=released," + values);
    }
}
