package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.harness.Outcome;
import kv.integration.program.OwnNetwork;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the Helm chart, and runs the commands that it renders.
@Tag("helm")
class ChartIT {

    private static final int WRITES_PER_STEP = 100;

    @BeforeAll
    static void requireHelm() {
        ExternalProgram.require("helm", "helm, which Debian 12 lacks: see helm.sh");
    }

    @Test
    void passesLint() throws IOException {
        Release.helm("lint", "image=kvd").succeeded();
        Release.helm("lint", ChartCluster.VALUES).succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image=                               | set image
            members=2                            | members.*must be one of
            memory=512k                          | memory.*not match pattern
            tls.secret=x                         | tls.*secret.*not allowed
            replicas=17                          | replicas.*16
            join.certSecret=root                 | join.certSecret needs tls.clientSecret
            backup.url=bucket                    | backup.url.*not match pattern
            backup.url=file:///var/backups/kvd   | set backup.claimName
            backup.restore=--to-index 5          | a restore needs backup.url
            backup.url=s3://b,backup.restore=now | backup.restore.*not match pattern
            """)
    void refusesWrongValues(String wrong, String reason) throws IOException {
        Outcome refusal = Release.helm("template", "image=kvd," + wrong);

        assertNotEquals(0, refusal.exitCode());
        assertTrue(Pattern.compile(reason).matcher(refusal.output()).find(), refusal.output());
    }

    @Test
    void selectsItsOwnPods() throws IOException {
        Release release = Release.render("image=kvd");
        var labels = release.statefulSet().map("spec.template.metadata.labels");
        var selector = release.statefulSet().map("spec.selector.matchLabels");
        assertTrue(labels.entrySet().containsAll(selector.entrySet()));
        assertEquals(selector, release.object("Service", "kvd").map("spec.selector"));
        assertEquals(selector, release.object("Service", "kvd-peers").map("spec.selector"));
        assertEquals(selector,
                release.object("PodDisruptionBudget", "kvd").map("spec.selector.matchLabels"));
        assertFalse(release.objects().toString().contains("https"));
    }

    @Test
    void replicasAreNotAmongTheVoters() throws IOException {
        Release release = Release.render("image=kvd,replicas=2");
        Manifest replicas = release.object("StatefulSet", "kvd-replica");
        var labels = replicas.map("spec.template.metadata.labels").entrySet();
        assertFalse(labels.containsAll(
                release.statefulSet().map("spec.selector.matchLabels").entrySet()));
        assertTrue(labels.containsAll(
                release.object("Service", "kvd-replica").map("spec.selector").entrySet()));
    }

    @Test
    void keepsWhatCannotChangeInTheReleasedStatefulSet() throws IOException {
        Manifest present = Release.render("image=kvd").statefulSet();
        for (Path chart : List.of(Release.FIRST_CHART, Release.PREVIOUS_CHART)) {
            Manifest released = Release.render(chart, "image=kvd").statefulSet();
            for (String part : List.of(
                    "selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates")) {
                assertEquals(released.at("spec." + part), present.at("spec." + part));
            }
        }
    }

    @Test
    void onlyAnInstallationFounds() throws IOException {
        Release install = Release.render("image=kvd");
        assertTrue(founds(install.hooks("pre-install")));
        assertFalse(founds(install.hooks("post-install")));
        assertFalse(founds(install.hooks("pre-rollback")));
        assertFalse(founds(Release.render("image=kvd", "--is-upgrade").objects()));
        assertFalse(founds(Release.render("image=kvd,clusterState=existing").objects()));
    }

    private static boolean founds(List<Manifest> objects) {
        return objects.stream().anyMatch(object -> object.at("data.KVD_FOUNDERS").value() != null);
    }

    @Test
    void passesTheBackupWithItsSecrets() throws IOException {
        String set = Release.render("image=kvd,backup.url=s3://b/c?region=r,backup.keySecret=k,"
                + "backup.credentialsSecret=aws,backup.claimName=nfs,serviceAccountName=me")
                .statefulSet().toString();
        for (String part : List.of("--backup-url=s3://b/c?region=r", "secretRef={name=aws}",
                "--backup-key-file=/etc/kvd/backup/key", "mountPath=/etc/kvd/backup",
                "secretName=k", "claimName=nfs", "serviceAccountName=me")) {
            assertTrue(set.contains(part), part + " in " + set);
        }
    }

    @Test
    void eachRestoreHasItsOwnTokenAndTheMembersEngine() throws IOException {
        String values = "image=kvd,extraArgs={--storage-engine=mapdb,--log-level=warn},"
                + "backup.url=s3://b,backup.restore=--to-index ";
        Set<String> tokens = new HashSet<>();
        for (String index : List.of("5", "6")) {
            Release release = Release.render(values + index);
            String token =
                    release.object("ConfigMap", "kvd").text("data.ETCD_INITIAL_CLUSTER_TOKEN");
            assertTrue(tokens.add(token));
            List<String> flags = release.initContainers().getFirst().texts("args");
            assertEquals(List.of("--initial-cluster-token=" + token, "--storage-engine=mapdb",
                    "--to-index", index), flags.subList(flags.size() - 4, flags.size()));
        }
    }

    @Test
    void mountsTheTokenOfTheAccountOnlyIfAsked() throws IOException {
        String mounts = "automountServiceAccountToken=true";
        assertFalse(Release.render("image=kvd").statefulSet().toString().contains(mounts));
        assertTrue(Release.render("image=kvd," + mounts).statefulSet().toString().contains(mounts));
    }

    @Test
    void aChangeOfTheSizesOrTheStateRestartsNoPod() throws IOException {
        String values = "image=kvd,backup.url=s3://b,backup.restore=--to-index 5";
        assertEquals(Release.render(values).statefulSet().at("spec.template"),
                Release.render(values + ",members=5,replicas=2,clusterState=existing")
                        .statefulSet().at("spec.template"));
    }

    /// With `-Dkvd.chart.server=PATH`, that etcd runs in kvd's place.
    @Test
    @Tag("long")
    @ExtendWith(OwnNetwork.class)
    void losesNoWriteWhenPodsAreReplaced(@TempDir Path directory) throws IOException {
        try (var node = new Node(directory)) {
            String server = System.getProperty("kvd.chart.server", "kvd");
            if (!server.equals("kvd")) {
                node.replaceServer(Path.of(server));
            }
            var cluster = new ChartCluster(node, directory);
            cluster.install("members=3");
            try (var writer = new SteadyWriter(directory.resolve("client"))) {
                startOneByOne(cluster, writer);
                writer.start();
                awaitWrites(writer);
                long from = System.nanoTime();
                restartInTurn(node, cluster, writer);
                writer.stop();
                System.out.printf("%s: longest gap %d ms; %d of %d writes acknowledged%n", server,
                        writer.longestGap(from).toMillis(), writer.acknowledged().size(),
                        writer.sent());
                if (server.equals("kvd")) { // etcd cannot join by itself
                    cluster.delete("kvd-2");
                    cluster.loseVolume(2);
                    cluster.start(2);
                    writer.add(cluster.awaitReady(2));
                }
                for (int ordinal = 0; ordinal < 3; ordinal++) {
                    Set<String> lost = new HashSet<>(writer.acknowledged());
                    lost.removeAll(writer.keys(cluster.pod(ordinal)));
                    assertEquals(Set.of(), lost);
                }
            }
        }
    }

    /// The first pod finds no other name, and the last one finds a running cluster.
    private static void startOneByOne(ChartCluster cluster, SteadyWriter writer)
            throws IOException {
        cluster.start(2);
        cluster.await("kvd-2", "startupProbe");
        cluster.await("kvd-2", "livenessProbe");
        cluster.start(0);
        writer.add(cluster.awaitReady(0));
        writer.add(cluster.awaitReady(2));
        cluster.start(1);
        writer.add(cluster.awaitReady(1));
        cluster.finish();
    }

    private static void restartInTurn(Node node, ChartCluster cluster, SteadyWriter writer)
            throws IOException {
        for (int ordinal = 2; ordinal >= 0; ordinal--) {
            writer.remove(cluster.pod(ordinal));
            node.stop(cluster.pod(ordinal));
            cluster.start(ordinal);
            writer.add(cluster.awaitReady(ordinal));
        }
        awaitWrites(writer);
    }

    private static void awaitWrites(SteadyWriter writer) throws IOException {
        int enough = writer.acknowledged().size() + WRITES_PER_STEP;
        Await.until("writes are acknowledged", () -> writer.acknowledged().size() >= enough);
    }
}
