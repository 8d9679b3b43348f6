package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import kv.api.text.SizeText;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.ServerProgram;
import kv.integration.program.KubeApiServer;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Fills three members from kube-apiserver until their uncompressed data exceeds the quota, and
/// goes back to etcd in each way of docs/moving.md.
@Tag("long")
@Tag("kubernetes")
@Timeout(900)
class GoingBackIT {

    private static final long QUOTA_BYTES = 32 << 20;
    private static final int OBJECT_COUNT = 60;
    private static final int LINES_PER_OBJECT = 10_000;
    private static final String SIZE_METRIC = "kvd_snapshot_estimated_size_bytes";
    private static final String PAGE_CLUSTER =
            "m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380,m3=http://10.0.0.3:2380";

    @TempDir
    Path folder;

    private final ReservedPorts ports = new ReservedPorts();
    private final List<PageCommands> pages = new ArrayList<>();
    private ServerProgram etcd;
    private ProcessCluster cluster;
    private KubeApiServer api;
    private long etcdQuotaBytes;

    @BeforeEach
    void fillAndSizeEtcd() throws IOException {
        etcd = ServerProgram.givenEtcd()
                .orElseGet(() -> Assumptions.abort("needs -Dkvd.etcd, with its tools beside it"));
        cluster = ProcessCluster.ofThree(folder, "--auto-compaction-mode=space",
                "--quota-backend-bytes=" + QUOTA_BYTES).start();
        fill(startApiServer());
        api.close();
        sizeEtcd();
    }

    @AfterEach
    void close() {
        Optional.ofNullable(api).ifPresent(KubeApiServer::close);
        pages.forEach(PageCommands::close);
        Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
        ports.close();
    }

    @Test
    void byConversion() throws IOException {
        for (ProcessMember member : cluster.members()) {
            PageCommands page = pageFor(member).replace("/var/lib/etcd", folder);
            member.stop();
            String size = page.run("Go back by conversion")
                    .replaceFirst("(?s).*\\((\\d+) bytes\\).*", "$1");
            assertEquals(Long.parseLong(size), etcdQuotaBytes / 2.0, etcdQuotaBytes / 10.0);
            page.run("Go back by conversion");
            configureEtcd(member, member.directory(), "existing");
            page.start("Go back by conversion");
            page.requireAllRun("Go back by conversion");
            awaitHealthy(member);
        }
        requireObjectsAndWrites();
    }

    @Test
    void byJoining() throws IOException {
        for (ProcessMember kvd : cluster.members()) {
            ProcessMember next = cluster.add(etcd);
            PageCommands page = pageFor(kvd).replace("m4", next.name())
                    .replace("http://10.0.0.4:2380", next.peerUrl())
                    .replace("8e9e05c52164694d", Long.toHexString(kvd.id()));
            String id = page.repeat("Go back by joining")
                    .replaceFirst("(?s).*Member +(\\S+) added.*", "$1");
            configureEtcd(next, next.directory(), "existing");
            page.start("Go back by joining");
            page.replace("2be1eb8f84b7f63e", id).repeat("Go back by joining");
            page.set("ETCDCTL_ENDPOINTS", next.clientUrl()).repeat("Go back by joining");
            page.requireAllRun("Go back by joining");
            cluster.remove(kvd);
            awaitHealthy(next);
        }
        requireObjectsAndWrites();
    }

    @Test
    void bySnapshot() throws IOException {
        pageFor(cluster.member(1)).run("Go back by snapshot");
        cluster.members().forEach(ProcessMember::stop);
        for (ProcessMember member : cluster.members()) {
            PageCommands page = page().replace(PAGE_CLUSTER, "$CLUSTER")
                    .set("CLUSTER", cluster.initialCluster())
                    .replace("m1", member.name()).replace("/var/lib/etcd", folder)
                    .replace("http://10.0.0.1:2380", member.peerUrl());
            page.take("Go back by snapshot");
            page.run("Go back by snapshot");
            configureEtcd(member, folder.resolve(member.name() + "-restored"), "new");
            page.start("Go back by snapshot");
            page.requireAllRun("Go back by snapshot");
        }
        awaitHealthy(cluster.member(1));
        requireObjectsAndWrites();
    }

    /// Writes each object twice. The current versions alone exceed the quota.
    private void fill(ExternalCommand kubectl) throws IOException {
        var random = new Random(1);
        Path manifests = Files.createDirectory(folder.resolve("manifests"));
        for (String verb : List.of("create", "replace")) {
            for (int n = 0; n < OBJECT_COUNT; n++) {
                String lines = random.ints(LINES_PER_OBJECT, 0, 10).mapToObj(step ->
                                "    - {source: namespace, target: pod, action: replace, step: "
                                        + step + "}\n").collect(Collectors.joining());
                Files.writeString(manifests.resolve(n + ".yaml"), "apiVersion: v1\n"
                        + "kind: ConfigMap\nmetadata: {name: rules" + n + "}\n"
                        + "data:\n  rules.yaml: |\n" + lines);
            }
            kubectl.succeed(verb, "-f", manifests);
        }
    }

    private void sizeEtcd() throws IOException {
        ProcessMember first = cluster.member(1);
        for (ProcessMember member : cluster.members()) {
            member.stop();
            member.start("--auto-compaction-mode=periodic", "--auto-compaction-retention=1h");
        }
        PageCommands page = pageFor(first);
        page.run("Size etcd first");
        Await.until("the history is gone", () -> first.metric(SIZE_METRIC) < QUOTA_BYTES * 3 / 2);
        String size = page.run("Size etcd first")
                .replaceFirst("(?s).*\nm1 [^\n]* (\\S+ MiB)\n.*", "$1");
        page.requireAllRun("Size etcd first");
        etcdQuotaBytes = 2 * SizeText.parse(size).orElseThrow();
        assertTrue(etcdQuotaBytes / 2 > QUOTA_BYTES, size);
    }

    private PageCommands page() throws IOException {
        pages.add(new PageCommands("docs/moving.md", folder));
        return pages.getLast().replace("etcd --config-file", etcd.path() + " --config-file")
                .replace("etcdctl", etcd.path().resolveSibling("etcdctl"))
                .replace("etcdutl", etcd.path().resolveSibling("etcdutl"));
    }

    private PageCommands pageFor(ProcessMember member) throws IOException {
        return page().set("ETCDCTL_ENDPOINTS", member.clientUrl())
                .replace("/m1", "/" + member.name()).replace("m1.yml", member.name() + ".yml");
    }

    private void configureEtcd(ProcessMember member, Path data, String state) throws IOException {
        Files.writeString(folder.resolve(member.name() + ".yml"), """
                name: %1$s
                data-dir: %2$s
                listen-client-urls: %3$s
                advertise-client-urls: %3$s
                listen-peer-urls: %4$s
                initial-advertise-peer-urls: %4$s
                initial-cluster: %5$s
                initial-cluster-state: %6$s
                quota-backend-bytes: %7$d
                auto-compaction-mode: periodic
                auto-compaction-retention: 1h
                """.formatted(member.name(), data, member.clientUrl(), member.peerUrl(),
                cluster.initialCluster(), state, etcdQuotaBytes));
    }

    private void awaitHealthy(ProcessMember member) throws IOException {
        Await.until("all members are healthy", () -> ExternalCommand
                .of(etcd.path().resolveSibling("etcdctl"), "--endpoints", member.clientUrl())
                .run("endpoint", "health", "--cluster").exitCode() == 0);
    }

    private ExternalCommand startApiServer() throws IOException {
        URI url = URI.create("https://" + ports.reserveUrl().getAuthority());
        api = new KubeApiServer(folder.resolve("api" + url.getPort()), url,
                "https://issuer.invalid", cluster.members().getFirst().clientUrl());
        api.awaitReady();
        return api.kubectl().with("--namespace=kube-public");
    }

    private void requireObjectsAndWrites() throws IOException {
        ExternalCommand kubectl = startApiServer();
        kubectl.succeed("create", "configmap", "after");
        assertEquals(OBJECT_COUNT + 1,
                kubectl.succeed("get", "configmaps", "--no-headers").lines().count());
        for (ProcessMember member : cluster.members()) {
            assertEquals(0, member.metric(SIZE_METRIC), member.name() + " runs etcd");
            member.etcdctl().succeed("put", "after", member.name());
        }
    }
}
