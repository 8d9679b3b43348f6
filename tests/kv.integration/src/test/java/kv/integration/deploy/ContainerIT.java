package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.harness.PemCertificate;
import kv.harness.PemCertificate.Algorithm;
import kv.harness.ProcessMember;
import kv.integration.program.IsolatedNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs the container as `docker run`, the Compose file and kubeadm's static pod do.
@Tag("long")
@ExtendWith(IsolatedNetwork.class)
class ContainerIT {

    private static final String PKI = "/etc/kubernetes/pki/etcd";
    private static final String CONNECTION = " --endpoints=https://127.0.0.1:2379 --cacert " + PKI
            + "/ca.crt --cert=" + PKI + "/server.crt --key " + PKI + "/server.key ";

    @Test
    void servesOtherHostsWithoutSettings(@TempDir Path directory) throws IOException {
        try (var node = new ContainerHost(directory)) {
            Path volume = directory.resolve("volume");
            var server = node.start("kvd",
                    ContainerSpec.of("kvd").mounting("/var/lib/kvd", volume));
            node.awaitProbe(server, server.address(), "2379", "/readyz");
            assertTrue(Files.exists(volume.resolve("default.etcd/member")));
        }
    }

    @Test
    void checksAndRecordsWithoutATemporaryFolder(@TempDir Path directory) throws IOException {
        try (var node = new ContainerHost(directory);
                var etcd = ProcessMember.etcd(directory.resolve("etcd"))) {
            etcd.start().stop();
            Set<String> before = Set.of(etcd.directory().toFile().list());
            ContainerSpec spec = ContainerSpec.of("kvd").mounting("/data", etcd.directory());
            node.run(spec.running("kvd check --data-dir /data")).requireSuccess();
            assertEquals(before, Set.of(etcd.directory().toFile().list()));

            var server = node.startOnHost(spec.running("kvd --data-dir /data --enable-pprof"));
            node.awaitProbe(server, "127.0.0.1", "2379", "/readyz");
            URI url = URI.create("http://127.0.0.1:2379/debug/pprof/profile?seconds=0");
            try (InputStream profile = url.toURL().openStream()) {
                assertTrue(new String(profile.readAllBytes()).startsWith("FLR"));
            }
        }
    }

    @Test
    void theComposeFileFormsACluster(@TempDir Path directory) throws IOException {
        ManifestPart services = ManifestPart.parse(Files.readString(
                ContainerSpec.JLINK.resolve("deploy/compose.yaml"))).getFirst().at("services");
        try (var node = new ContainerHost(directory)) {
            List<ContainerHost.Container> members = new ArrayList<>();
            for (String name : List.of("m3", "m1", "m2")) {
                ManifestPart service = services.at(name);
                String[] volume = service.texts("volumes").getFirst().split(":");
                members.add(node.start(name, ContainerSpec.of(service.text("image"))
                        .with(service.map("environment"))
                        .with(Map.of("KVD_JVM_OPTS", "-XX:MaxRAM=" + service.text("mem_limit")))
                        .mounting(volume[1], directory.resolve(volume[0]))));
            }
            for (ContainerHost.Container member : members) {
                node.awaitProbe(member, member.address(), "2379", "/readyz");
            }
            String check = String.join(" ", services.texts("m1.healthcheck.test"));
            String health = node.exec(members.getFirst(),
                    check.substring("CMD ".length()) + " --cluster").requireSuccess();
            assertEquals(3, health.lines().filter(line -> line.contains("is healthy")).count());
        }
    }

    @Test
    void kubeadmsPodIsBackedUpAndRestored(@TempDir Path directory) throws IOException {
        ManifestPart container;
        try (InputStream file = ContainerIT.class.getResourceAsStream("kubeadm-pod.yaml")) {
            container = ManifestPart.parse(new String(file.readAllBytes())).getFirst()
                    .list("spec.containers").getFirst();
        }
        ContainerSpec pod = ContainerSpec.of("etcd").running(container.texts("command"))
                .mounting("/var/lib/etcd", directory.resolve("data"))
                .mounting("/backup", directory.resolve("backup"))
                .mounting(PKI, directory.resolve("pki"));
        var authority = PemCertificate.authority(directory.resolve("pki/ca.crt"), Algorithm.EC);
        for (String name : List.of("server", "peer")) {
            authority.issue(name + ".crt", "/CN=" + name,
                    "IP:127.0.0.1,IP:" + ContainerHost.ADDRESS);
        }
        try (var node = new ContainerHost(directory)) {
            ContainerHost.Container server = start(node, pod, container);
            node.exec(server, "etcdctl" + CONNECTION + "put greeting hello").requireSuccess();
            node.exec(server, "etcdctl" + CONNECTION + "snapshot save /backup/db").requireSuccess();
            node.stop(server);

            pod = pod.mounting("/var/lib/etcd", directory.resolve("restored"));
            assertTrue(node.run(pod.running("etcdutl --write-out=table snapshot status /backup/db"))
                    .requireSuccess().contains("TOTAL KEYS"));
            node.run(pod.running("etcdctl --data-dir /var/lib/etcd" + CONNECTION
                    + "snapshot restore /backup/db")).requireSuccess();
            assertEquals("greeting\nhello\n", node.exec(start(node, pod, container),
                    "etcdctl" + CONNECTION + "get greeting").requireSuccess());
        }
    }

    private static ContainerHost.Container start(ContainerHost node, ContainerSpec pod,
            ManifestPart container) throws IOException {
        ContainerHost.Container server = node.startOnHost(pod);
        for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
            ManifestPart request = container.at(probe + ".httpGet");
            node.awaitProbe(server, request.text("host"), request.text("port"),
                    request.text("path"));
        }
        return server;
    }
}
