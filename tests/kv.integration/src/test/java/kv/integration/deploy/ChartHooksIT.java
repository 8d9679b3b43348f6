package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Command;
import kv.harness.Member;
import kv.harness.Ports;
import kv.harness.Running;
import kv.integration.program.KubeApiServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs helm against a kube-apiserver, for the order of the hooks and for what the templates look
/// up. No pod runs there, so the test ends the Jobs and creates the claims.
@Tag("long")
@Tag("helm")
@Tag("kubernetes")
class ChartHooksIT {

    private static final String NOW = "2026-01-31T08:00:00Z";
    private static final String SUCCEEDED = """
            {status: {startTime: "%1$s", completionTime: "%1$s", succeeded: 1, conditions: [
              {type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]}}
            """.formatted(NOW);
    private static final String FAILED = """
            {status: {startTime: "%s", failed: 1, conditions: [
              {type: FailureTarget, status: "True"}, {type: Failed, status: "True"}]}}
            """.formatted(NOW);
    /// Without the first line, kubectl would take the text for JSON.
    private static final String CLAIM = """
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-kvd-%d},
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            """;

    @AutoClose
    private final Ports ports = new Ports();
    @AutoClose
    private Member store;
    @AutoClose
    private KubeApiServer api;
    @AutoClose
    private Running helm;

    @BeforeEach
    void startServers(@TempDir Path directory) throws IOException {
        ChartIT.requireHelm();
        store = Member.kvd(directory.resolve("store")).launch();
        URI url = URI.create("https://127.0.0.1:" + ports.reserve());
        api = new KubeApiServer(directory.resolve("api"), url, url.toString(), store.clientUrl());
        api.awaitReady();
    }

    @Test
    void foundsAndRestoresOnceAndRemovesBeforePodsGo() throws IOException {
        found();
        shrink();
        reinstall();
        restore();
        upgradeTheReleasedChart();
    }

    /// The installation fails, and an upgrade ends the founding.
    private void found() throws IOException {
        start("install", "--set=image=kvd");
        awaitJob("founded");
        assertEquals("3", size());
        endJob("founded", FAILED);
        assertNotEquals(0, helm.awaitEnd());
        start("upgrade", "--set=image=kvd,members=5,replicas=1");
        endJob("shrink", SUCCEEDED);
        awaitJob("founded");
        assertEquals(3, plan("FOUNDERS").split(",").length);
        finish("founded");
        assertEquals("", plan("FOUNDERS"));
        for (int ordinal = 0; ordinal < 5; ordinal++) {
            api.kubectl().reading(CLAIM.formatted(ordinal)).succeed("create", "--filename=-");
        }
    }

    private void shrink() throws IOException {
        start("upgrade", "--reuse-values", "--set=members=3");
        endJob("shrink", FAILED);
        assertNotEquals(0, helm.awaitEnd());
        assertEquals(List.of("3", "5"), List.of(plan("MEMBERS"), size()));
        api.kubectl().succeed("delete", "job/kvd-shrink", "--cascade=background");
        helm = helm().start("rollback", "kvd", "1");
        awaitJob("shrink");
        assertEquals(List.of("", "5"), List.of(plan("FOUNDERS"), size()));
        finish("shrink");
        assertEquals("3", size());
    }

    private void reinstall() throws IOException {
        helm().succeed("uninstall", "kvd");
        assertTrue(helm().run("install", "kvd", Release.CHART, "--set=image=kvd,members=1")
                .output().contains("the kept volumes are of 3 members"));
        helm().succeed("install", "kvd", Release.CHART, "--set=image=kvd,members=5");
        assertEquals("", plan("FOUNDERS"));
    }

    private void restore() throws IOException {
        String setting = "--set=backup.url=s3://b,backup.restore=--to-index 5";
        requireRefusal(setting, "to keep the present data, clear backup.restore");
        api.kubectl().succeed("delete", "statefulset/kvd");
        start("upgrade", "--reuse-values", setting); // no Job shrinks the cluster that is gone
        endJob("founded", FAILED);
        assertNotEquals(0, helm.awaitEnd());
        assertFalse(plan("RESTORE").isEmpty());
        requireRefusal(setting + ",members=7", "a restore has not ended");
        start("upgrade", "--reuse-values", setting);
        endJob("shrink", SUCCEEDED);
        finish("founded");
        api.kubectl().succeed("delete", "configmap/kvd-plan"); // as with an earlier chart
        for (int upgrade = 0; upgrade < 2; upgrade++) {
            start("upgrade", "--reuse-values");
            finish("shrink");
            assertEquals("", plan("RESTORE"));
        }
    }

    private void requireRefusal(String setting, String reason) throws IOException {
        String output =
                helm().run("upgrade", "kvd", Release.CHART, "--reuse-values", setting).output();
        assertTrue(output.contains(reason), output);
    }

    private void upgradeTheReleasedChart() throws IOException {
        helm().succeed("uninstall", "kvd");
        api.kubectl().succeed("delete", "configmap/kvd-plan");
        helm().succeed("install", "kvd", Release.FIRST_CHART, "--set", ChartCluster.VALUES);
        final String uid = get("statefulset/kvd", ".metadata.uid");
        start("upgrade", "--reuse-values");
        finish("shrink");
        assertEquals(uid, get("statefulset/kvd", ".metadata.uid"));
        assertEquals("", plan("FOUNDERS"));
        assertEquals("existing", get("configmap/kvd", ".data.ETCD_INITIAL_CLUSTER_STATE"));
    }

    private Command helm() {
        return Command.of("helm").unset("(?i).*_proxy").set("KUBECONFIG", api.config())
                .set("HOME", api.config().getParent());
    }

    private void start(String command, String... flags) throws IOException {
        helm = helm().start(command, "kvd", Release.CHART, List.of(flags));
    }

    private void awaitJob(String name) throws IOException {
        helm.await("the Job " + name + " runs", () -> api.kubectl().run("get", "job/kvd-" + name,
                "--output=jsonpath={.metadata.name}{.status.failed}").out().equals("kvd-" + name));
    }

    private void endJob(String name, String status) throws IOException {
        awaitJob(name);
        api.kubectl().succeed("patch", "job/kvd-" + name, "--subresource=status", "--type=merge",
                "--patch", "# YAML\n" + status);
    }

    private void finish(String job) throws IOException {
        endJob(job, SUCCEEDED);
        assertEquals(0, helm.awaitEnd(), helm::log);
    }

    private String size() throws IOException {
        return get("statefulset/kvd", ".spec.replicas");
    }

    private String plan(String entry) throws IOException {
        return get("configmap/kvd-plan", ".data.KVD_" + entry);
    }

    private String get(String object, String path) throws IOException {
        return api.kubectl().succeed("get", object, "--output=jsonpath={" + path + "}");
    }
}
