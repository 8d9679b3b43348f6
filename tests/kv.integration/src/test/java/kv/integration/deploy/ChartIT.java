package kv.integration.deploy;

import static kv.integration.deploy.ChartCluster.firstGroup;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks what the Helm chart renders without a cluster, as it does for Argo CD and kustomize.
@Tag("helm")
class ChartIT {

    @BeforeAll
    static void requireHelm() {
        ExternalProgram.require("helm", "helm, which Debian 12 lacks: see helm.sh");
    }

    @Test
    void passesLint() throws IOException {
        RenderedChart.helm("lint", "image=kvd").requireSuccess();
        RenderedChart.helm("lint", ChartCluster.VALUES).requireSuccess();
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
            snapshot.file=a.db                   | set snapshot.claimName
            snapshot.claimName=saved             | would begin empty
            snapshot.file=/a,backup.restore=--b  | clear snapshot.file or backup.restore
            auth.rootPasswordKey=a/b             | rootPasswordKey.*not match pattern
            """)
    void refusesWrongValues(String wrong, String reason) throws IOException {
        CommandResult refusal = RenderedChart.helm("template", "image=kvd," + wrong);

        assertNotEquals(0, refusal.exitCode());
        assertTrue(Pattern.compile(reason).matcher(refusal.output()).find(), refusal.output());
    }

    @Test
    void selectsItsOwnPods() throws IOException {
        RenderedChart release = RenderedChart.render("image=kvd");
        var labels = release.statefulSet().map("spec.template.metadata.labels");
        var selector = release.statefulSet().map("spec.selector.matchLabels");
        assertTrue(labels.entrySet().containsAll(selector.entrySet()));
        assertEquals(selector, release.object("Service", "kvd").map("spec.selector"));
        assertEquals(selector, release.object("Service", "kvd-peers").map("spec.selector"));
        assertEquals(selector,
                release.object("PodDisruptionBudget", "kvd").map("spec.selector.matchLabels"));
        assertEquals("kvd-peers", release.statefulSet().text("spec.serviceName"));
        assertEquals("None", release.object("Service", "kvd-peers").text("spec.clusterIP"));
        assertEquals("true",
                release.object("Service", "kvd-peers").text("spec.publishNotReadyAddresses"));
        assertFalse(release.objects().toString().contains("https"));
    }

    @Test
    void replicasAreNotAmongTheVoters() throws IOException {
        RenderedChart release = RenderedChart.render("image=kvd,replicas=2");
        ManifestPart replicas = release.object("StatefulSet", "kvd-replica");
        var labels = replicas.map("spec.template.metadata.labels").entrySet();
        assertFalse(labels.containsAll(
                release.statefulSet().map("spec.selector.matchLabels").entrySet()));
        assertTrue(labels.containsAll(
                release.object("Service", "kvd-replica").map("spec.selector").entrySet()));
    }

    @Test
    void keepsWhatCannotChangeInTheReleasedStatefulSet() throws IOException {
        ManifestPart present = RenderedChart.render("image=kvd").statefulSet();
        ManifestPart released =
                RenderedChart.render(RenderedChart.RELEASED, "image=kvd").statefulSet();
        for (String part : List.of("selector", "serviceName", "podManagementPolicy")) {
            assertEquals(released.at("spec." + part), present.at("spec." + part));
        }
        for (String part : List.of("metadata", "spec")) {
            assertEquals(claim(released).at(part), claim(present).at(part));
        }
        assertEquals("v1", claim(present).text("apiVersion"));
        assertEquals("PersistentVolumeClaim", claim(present).text("kind"));
    }

    private static ManifestPart claim(ManifestPart statefulSet) {
        return statefulSet.list("spec.volumeClaimTemplates").getFirst();
    }

    @Test
    void worksAsADependencyUnderTwoNames(@TempDir Path parent) throws IOException {
        Files.writeString(parent.resolve("Chart.yaml"), """
                {apiVersion: v2, name: shop, version: 1.0.0, dependencies: [
                  {name: kvd, version: "1.x", alias: one, condition: one.enabled},
                  {name: kvd, version: "1.x", alias: two, condition: two.enabled}]}""");
        ExternalCommand.of("cp", "-R", RenderedChart.CHART + "/.",
                Files.createDirectory(parent.resolve("charts")).resolve("kvd")).succeed();
        String values = "global.team=a,one.image=kvd,one.fullnameOverride=store,one.enabled=true,"
                + "two.image=kvd,two.nameOverride=locks,two.replicas=1,two.enabled=";
        RenderedChart both = RenderedChart.render(parent, values + true);
        List<String> names = both.objects().stream()
                .map(object -> object.text("kind") + "/" + object.text("metadata.name")).toList();

        assertEquals(names.stream().distinct().toList(), names);
        assertFalse(names.stream().anyMatch(name -> name.endsWith("/kvd")), names::toString);
        assertFalse(both.objects().toString().contains("kvd-peers"));
        assertNotEquals(both.object("Service", "store").map("spec.selector"),
                both.object("Service", "kvd-locks").map("spec.selector"));
        assertFalse(RenderedChart.render(parent, values + false).objects().toString()
                .contains("locks"));
    }

    /// Argo CD compares no hooks, kustomize refuses two objects with one name, and kubectl would
    /// apply the marker at once. Flux fails on a hook whose log Helm is to print.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clusterState=new                              | false | 1
            clusterState=new                              | true  | 0
            clusterState=existing                         | false | 0
            backup.url=s3://b,backup.restore=--to-index 5 | false | 1
            snapshot.file=/a.db                           | false | 1
            snapshot.file=/a.db,clusterState=existing     | false | 0
            """)
    void permitsInAnOrdinaryObject(String values, boolean upgrade, int permit) throws IOException {
        RenderedChart release =
                RenderedChart.render("image=kvd," + values, "--is-upgrade=" + upgrade);
        List<String> names = release.objects().stream()
                .map(object -> object.text("kind") + "/" + object.text("metadata.name")).toList();

        assertFalse(release.objects().toString().contains("hook-output-log-policy"));
        assertEquals(names.stream().distinct().toList(), names);
        assertFalse(release.object("ConfigMap", "kvd").has("metadata.annotations"));
        assertEquals(permit, release.object("ConfigMap", "kvd").number("data.KVD_PERMIT"));
        assertEquals(permit == 0, names.contains("ConfigMap/kvd-founded"));
        assertTrue(release.object("Job", "kvd-shrink").map("metadata.annotations")
                .get("helm.sh/hook").contains("pre-rollback"));
    }

    @Test
    void passesTheBackupWithItsSecrets() throws IOException {
        String set = RenderedChart.render(
                "image=kvd,backup.url=s3://b/c?region=r,backup.keySecret=k,"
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
            RenderedChart release = RenderedChart.render(values + index);
            String token =
                    release.object("ConfigMap", "kvd").text("data.ETCD_INITIAL_CLUSTER_TOKEN");
            assertTrue(tokens.add(token));
            List<String> flags = release.initContainers().getFirst().texts("args");
            assertEquals(List.of("--initial-cluster-token=" + token, "--storage-engine=mapdb",
                    "--to-index", index), flags.subList(flags.size() - 4, flags.size()));
        }
    }

    @Test
    void onlyVotersRestoreASnapshotAndNoneFounds() throws IOException {
        String values = "image=kvd,replicas=1,backup.url=s3://b,backup.keySecret=k,"
                + "snapshot.claimName=saved,snapshot.flags=--skip-hash-check,snapshot.file=";
        RenderedChart release = RenderedChart.render(values + "a.db");
        Map<String, String> permits = release.object("ConfigMap", "kvd").map("data");
        String token = permits.get("KVD_PERMIT_RESTORE");
        List<String> words = release.initContainers().getFirst().texts("args");

        assertEquals("", permits.get("KVD_PERMIT_FOUNDERS"));
        assertEquals(List.of("restore", token, "snapshot", "/snapshot/a.db", "--once"),
                words.subList(0, 5));
        assertEquals(List.of("--initial-cluster-token=" + token, "--skip-hash-check"),
                words.subList(words.size() - 2, words.size()));
        assertFalse(release.object("StatefulSet", "kvd-replica").toString().contains("=saved"));
        assertFalse(RenderedChart.render(values + "b.db").objects().toString().contains(token));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            join.user=me                         | root | /etc/kvd/login/word     | born
            join.user=me,join.passwordSecret=own | me   | /etc/kvd/login/password | own
            """)
    void joinsAndHooksUseRootsPasswordUnlessJoinHasOne(
            String join, String user, String file, String secret) throws IOException {
        RenderedChart release = RenderedChart.render(
                "image=kvd,auth.rootPasswordSecret=born,auth.rootPasswordKey=word," + join);

        assertTrue(release.container().texts("args")
                .contains("--root-password-file=/etc/kvd/root/word"));
        for (ManifestPart owner
                : List.of(release.statefulSet(), release.object("Job", "kvd-shrink"))) {
            ManifestPart pod = owner.at("spec.template.spec");
            ManifestPart container = pod.list("containers").getFirst();
            assertEquals(user, container.named("env", "ETCD_JOIN_USER").text("value"));
            assertEquals(file, container.named("env", "ETCD_JOIN_PASSWORD_FILE").text("value"));
            assertEquals(secret, pod.named("volumes", "login").text("secret.secretName"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas=1                                        | false
            auth.rootPasswordSecret=a                         | true
            tls.clientSecret=a                                | true
            auth.rootPasswordSecret=a,tls.peerSecret=b        | false
            """)
    void aPolicyGuardsThePlainPeerPortOfAProtectedCluster(String values, boolean expected)
            throws IOException {
        assertEquals(expected, RenderedChart.render("image=kvd," + values).objects().stream()
                .anyMatch(object -> object.text("kind").equals("NetworkPolicy")));
    }

    @Test
    void thePolicyAdmitsOnlyMembersToThePeerPort() throws IOException {
        ManifestPart policy = RenderedChart.render("image=kvd,auth.rootPasswordSecret=a,"
                + "networkPolicy.clients[0].ipBlock.cidr=10.0.0.0/8")
                .object("NetworkPolicy", "kvd");
        List<ManifestPart> rules = policy.list("spec.ingress");
        assertEquals(List.of(policy.at("spec.podSelector")), rules.getFirst().list("from").stream()
                .map(source -> source.at("podSelector")).toList());
        assertEquals(List.of("1", "2379", "2381"),
                rules.getLast().list("ports").stream().map(port -> port.text("port")).toList());
        assertEquals("2378", rules.getLast().list("ports").getFirst().text("endPort"));
        assertTrue(rules.getLast().list("from").toString().matches(".*kvd-hook.*10.0.0.0/8.*"));
    }

    @Test
    void aCertificateForJoinsOutranksRootsPassword() throws IOException {
        RenderedChart release = RenderedChart.render(
                ChartCluster.VALUES + ",auth.rootPasswordSecret=born,join.certSecret=admin");
        assertFalse(release.objects().toString().contains("/etc/kvd/login"));
    }

    @Test
    void mountsTheTokenOfTheAccountOnlyIfAsked() throws IOException {
        String mounts = "automountServiceAccountToken=true";
        assertFalse(RenderedChart.render("image=kvd").statefulSet().toString().contains(mounts));
        assertTrue(RenderedChart.render("image=kvd," + mounts).statefulSet().toString()
                .contains(mounts));
    }

    @Test
    void aChangeOfTheSizesOrTheStateRestartsNoPod() throws IOException {
        String values = "image=kvd,backup.url=s3://b,backup.restore=--to-index 5";
        assertEquals(RenderedChart.render(values).statefulSet().at("spec.template"),
                RenderedChart.render(values + ",members=5,replicas=2,clusterState=existing")
                        .statefulSet().at("spec.template"));
    }

    @Test
    void leavesChoicesToThePlatform() throws IOException {
        RenderedChart release = RenderedChart.render("image=kvd,podSecurityContext.runAsUser=null,"
                + "podSecurityContext.runAsGroup=null,podSecurityContext.fsGroup=null,"
                + "securityContext=null,priorityClassName=high,podLabels.team=a,extraEnv[0].name=A,"
                + "topologySpreadConstraints[0].topologyKey=zone,podMonitor.enabled=true");
        for (ManifestPart owner
                : List.of(release.statefulSet(), release.object("Job", "kvd-shrink"))) {
            ManifestPart pod = owner.at("spec.template");
            assertEquals(Set.of("runAsNonRoot", "fsGroupChangePolicy", "seccompProfile"),
                    pod.map("spec.securityContext").keySet());
            assertEquals(Map.of(), pod.list("spec.containers").getFirst().map("securityContext"));
            assertEquals("high", pod.text("spec.priorityClassName"));
            assertEquals("a", pod.text("metadata.labels.team"));
        }
        assertEquals("A", release.container().list("env").getLast().text("name"));
        assertEquals("/tmp", release.container().named("volumeMounts", "tmp").text("mountPath"));
        assertEquals(release.statefulSet().at("spec.selector"), release.statefulSet()
                .list("spec.template.spec.topologySpreadConstraints").getFirst()
                .at("labelSelector"));
        assertEquals("2381", release.container().named("ports", release.object("PodMonitor", "kvd")
                .list("spec.podMetricsEndpoints").getFirst().text("port")).text("containerPort"));
    }

    /// `--reuse-values` replaces the chart's defaults with those of the installed chart.
    @Test
    void rendersTheSamePodsWithTheReleasedValues(@TempDir Path copy) throws IOException {
        ExternalCommand.of("cp", "-R", RenderedChart.CHART + "/.", copy).succeed();
        ExternalCommand.of("cp", RenderedChart.RELEASED.resolve("values.yaml"), copy).succeed();
        assertEquals(RenderedChart.render("image=kvd").statefulSet(),
                RenderedChart.render(copy, "image=kvd").statefulSet());
    }

    @Test
    void refusesReusedValuesThatLackTheSecurityContexts(@TempDir Path copy) throws IOException {
        ExternalCommand.of("cp", "-R", RenderedChart.CHART + "/.", copy).succeed();
        Files.writeString(copy.resolve("values.yaml"), """
                {members: 3, replicas: 0, clusterState: new, clusterDomain: local, memory: 2Gi,
                 cpu: 1, storage: {size: 8Gi}, tls: {clientSecret: "", peerSecret: ""}}""");
        String output = RenderedChart.helm("template", copy, "image=kvd").run().output();
        assertTrue(output.contains("upgrade once with --reset-then-reuse-values"), output);
    }

    /// Helm takes a key whose entries are all commented out as null.
    @Test
    void acceptsClearedSections() throws IOException {
        assertEquals(RenderedChart.render("image=kvd,securityContext=null").statefulSet(),
                RenderedChart.render("image=kvd,securityContext=null,auth=null,snapshot=null")
                        .statefulSet());
    }

    @Test
    void theManualsPluginIsThereBeforeTheRestore(@TempDir Path directory) throws IOException {
        Path values = Files.writeString(directory.resolve("values.yaml"),
                firstGroup("(?s)## Add a storage plugin.*?```yaml(.*?)```", Files.readString(
                        ContainerSpec.JLINK.resolveSibling("docs/reference/kubernetes.md"))));
        RenderedChart release = RenderedChart.render(
                "image=kvd,backup.url=s3://b,backup.restore=--to-index 5", "--values=" + values);

        assertEquals("plugins", release.initContainers().getFirst().text("name"));
        assertTrue(release.statefulSet().named("spec.template.spec.volumes", "plugins")
                .has("emptyDir"));
        for (ManifestPart user : List.of(release.initContainers().getLast(), release.container())) {
            assertTrue(user.texts("args").contains(
                    "--plugin-dir=" + user.named("volumeMounts", "plugins").text("mountPath")));
        }
    }
}
