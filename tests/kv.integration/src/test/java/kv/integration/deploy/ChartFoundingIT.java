package kv.integration.deploy;

import static kv.integration.deploy.ChartCluster.INSTALL;
import static kv.integration.deploy.ChartCluster.UPGRADE;
import static kv.integration.deploy.ChartCluster.firstGroup;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tests when a member with an empty volume may found a cluster, with Helm and with kubectl. A
/// single member is the hard case, because no other member reveals that a cluster exists.
@Tag("long")
@Tag("helm")
@Tag("kubernetes")
class ChartFoundingIT {

    private static final String KUBECTL = "With kubectl or kustomize";
    private static final String DELETE_ALL = "helm uninstall kvd; kubectl delete pvc --all";

    private ChartCluster cluster;

    @BeforeAll
    static void requirePrograms() {
        ChartCluster.requirePrograms();
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void foundsOnlyOnce(@TempDir Path directory) throws Exception {
        try (var started = new ChartCluster(directory)) {
            cluster = started;
            mendFailedInstallation();
            continueKeptVolumes();
            cluster.succeed(DELETE_ALL);
            rollBackToTheFounding();
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void foundsOnlyOnceWithKubectl(@TempDir Path directory) throws Exception {
        try (var started = new ChartCluster(directory)) {
            cluster = started;
            applyRenderings(directory);
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void aParentFoundsWhenItEnablesTheChartAndKeepsItsName(@TempDir Path directory)
            throws Exception {
        Path parent = Files.createDirectories(directory.resolve("shop/charts")).getParent();
        Files.writeString(parent.resolve("Chart.yaml"), """
                {apiVersion: v2, name: shop, version: 1.0.0,
                 dependencies: [{name: kvd, version: 1.x, condition: kvd.enabled}]}""");
        ExternalCommand.of("cp", "-r", RenderedChart.CHART, parent.resolve("charts/kvd")).succeed();
        String release = " shop " + parent + " --set "
                + ("kvd." + ChartCluster.VALUES + ",members=1,fullnameOverride=kvd,")
                        .replace(",", ",kvd.");
        try (var started = new ChartCluster(directory)) {
            cluster = started;
            cluster.succeed("helm install" + release + "enabled=false");
            cluster.succeed("helm upgrade" + release + "enabled=true");
            cluster.awaitMembers(1, 0);
            cluster.requireRefusal(
                    "helm upgrade" + release + "fullnameOverride=", "set fullnameOverride=kvd");
            requireRefusedName("helm template" + release + "fullnameOverride=new");
            cluster.succeed("helm upgrade" + release + "enabled=true");
            cluster.requireEmptyVolumeWaits();
        }
    }

    /// Requires that the hook Job refuses a changed name. Under Argo CD only the Job can do that,
    /// because the rendering cannot see the cluster.
    private void requireRefusedName(String rendering) throws IOException {
        cluster.succeed(rendering + " | sed -n '/^# Source.*hooks.yaml/,$p' | kubectl apply -f -"
                + "\nkubectl wait job/new-shrink --for condition=Failed --timeout 90s"
                + "\nkubectl logs job/new-shrink | grep 'Set fullnameOverride=kvd'");
    }

    private void mendFailedInstallation() throws IOException {
        cluster.requireRefusal(INSTALL + "image=mistyped --timeout 2s", "pre-install");
        failAfterPodsStart(UPGRADE + "image=kvd");
        cluster.requireRefusal(UPGRADE + "members=1", "finish it with members=3");
        String mend = UPGRADE + "'extraArgs={--log-level=info}'";
        try (RunningProcess helm = cluster.shell("exec " + mend).start()) {
            cluster.awaitLine(2, "serving peer traffic");
            cluster.succeed(firstGroup("(kubectl delete pod .*)",
                    cluster.succeed("kubectl logs job/kvd-shrink")));
            assertEquals(0, helm.awaitExit(), helm::log);
        }
        cluster.awaitMembers(3, 0);
    }

    private void failAfterPodsStart(String command) throws IOException {
        try (RunningProcess helm =
                cluster.shell("exec " + command + ",'extraArgs={--wrong}'").start()) {
            cluster.awaitLine(0, "-wrong");
            cluster.failFounding(helm);
        }
    }

    private void continueKeptVolumes() throws IOException {
        cluster.client(0).put("kept", "yes");
        cluster.succeed("helm uninstall kvd; kubectl delete pod --all;"
                + " kubectl delete pvc/data-kvd-2");
        cluster.requireRefusal(INSTALL + "members=1", "the kept volumes are of 3 members");
        cluster.succeed(INSTALL + "members=3");
        cluster.awaitMembers(3, 0);
        assertEquals("yes", cluster.client(2).get("kept"));
        assertFalse(cluster.pod(2).log().contains("founding is permitted"));
    }

    /// The first installation fails and is uninstalled, as Flux does before it tries again.
    private void rollBackToTheFounding() throws IOException {
        failAfterPodsStart(INSTALL + "members=1");
        cluster.succeed("helm uninstall kvd; kubectl delete pod --all");
        cluster.succeed(INSTALL + "members=1");
        cluster.awaitLine(0, "founding is permitted");
        cluster.requireEmptyVolumeWaits();
        cluster.succeed(UPGRADE + "clusterState=new");
        cluster.requireEmptyVolumeWaits();
        cluster.succeed("helm rollback kvd 1");
        cluster.requireEmptyVolumeWaits();
    }

    private void applyRenderings(Path directory) throws IOException {
        try (var page = new PageCommands("docs/reference/kubernetes.md", directory)) {
            page.replace("$NAMESPACE", "default").replace("--values values.yaml", "--set "
                    + ChartCluster.VALUES
                    + ",members=1,podSecurityContext.runAsUser=54321,clusterState=$STATE");
            cluster.succeed("STATE=new; " + page.take(KUBECTL));
            cluster.awaitMembers(1, 0);
            String hooks = page.take(KUBECTL) + "\n" + page.take(KUBECTL);
            cluster.succeed("STATE=new,members=3; " + hooks
                    + "\nkubectl wait job/kvd-shrink --for condition=Failed --timeout 90s"
                    + "\nkubectl logs job/kvd-shrink | grep 'a second cluster'");
            requireRefusedName("helm template kvd jlink/deploy/chart --set image=kvd,"
                    + "fullnameOverride=new");
            String change = String.join("\n", hooks, page.take(KUBECTL), page.take(KUBECTL));
            page.requireAllRun(KUBECTL);
            for (String state : List.of("existing", "new")) {
                cluster.succeed("STATE=" + state + "; " + change);
                cluster.requireEmptyVolumeWaits();
            }
        }
    }
}
