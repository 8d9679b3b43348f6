package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.integration.program.KubeApiServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two kube-apiservers share three members, each with its own prefix and user. One fills its quota
/// and recovers with kubectl alone, while the other keeps writing.
@Tag("long")
@Tag("kubernetes")
@Timeout(900)
class KubernetesQuotasIT {

    private static final String REFUSAL = "the quota of the prefix \"/tenant-a/\" is exceeded";
    private static final int MAX_OBJECTS = 12;
    private static final String OBJECT = """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"text": "%s"},
             "metadata": {"name": "%s", "finalizers": [%s]}}""";

    @AutoClose
    private final ReservedPorts ports = new ReservedPorts();
    private final List<URI> tlsUrls = new ArrayList<>();
    @TempDir
    private Path folder;
    private PemCertificate authority;
    private ExternalCommand root;
    private ExternalCommand tenant;
    private ExternalCommand neighbour;
    private int neighbourWriteCount;

    @Test
    void aFullTenantRecoversAndHarmsNoOther() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.ofThree(folder, "--bcrypt-cost=4")) {
            startWithUsers(cluster);
            try (KubeApiServer first = startApiServer("tenant-a");
                    KubeApiServer second = startApiServer("tenant-b")) {
                first.awaitReady();
                second.awaitReady();
                tenant = first.kubectl().with("--namespace=kube-public");
                neighbour = second.kubectl().with("--namespace=kube-public");
                fill();
                assertTrue(root.succeed("status").contains("Healthy"));
                recover();

                fill();
                killLeader(cluster);
                writeAsNeighbour();
                assertRefused(create(tenant, "after-the-crash", ""));
                // Far above the quota, even the deletion timestamp needs the allowance.
                root.succeed("quota", "set", "/tenant-a/", "--bytes=1MiB");
                recover();
                fill();
            }
        }
    }

    /// kube-apiserver has no password, so each member gets a second port for client certificates.
    private void startWithUsers(ProcessCluster cluster) throws IOException {
        authority = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        PemCertificate own = authority.issue("member.pem", "/O=kvd", "IP:127.0.0.1");
        List<String> plainUrls = new ArrayList<>();
        for (ProcessMember member : cluster.members()) {
            tlsUrls.add(reserveTlsUrl());
            plainUrls.add(member.clientUrl().toString());
            member.with("--listen-client-urls", member.clientUrl() + "," + tlsUrls.getLast(),
                    "--cert-file", own.file(), "--key-file", own.keyFile(),
                    "--trusted-ca-file", authority.file(), "--client-cert-auth");
        }
        cluster.start().awaitLeader();
        root = LinkedImage.BUILT.kvsh().with("--endpoints", String.join(",", plainUrls),
                "--user=root:secret", "--command-timeout=1m", "--dial-timeout=1m");
        String tenantSetup = """
                user add NAME --no-password
                role add NAME
                role grant-permission NAME readwrite /NAME/ --prefix
                user grant-role NAME NAME
                """;
        root.withInput(tenantSetup.replace("NAME", "tenant-a")
                + tenantSetup.replace("NAME", "tenant-b") + """
                quota set /tenant-a/ --bytes 2MiB
                quota set /tenant-b/ --bytes 100MiB
                user add root:secret
                auth enable
                """).succeed();
    }

    private URI reserveTlsUrl() throws IOException {
        return URI.create("https://" + ports.reserveUrl().getAuthority());
    }

    private KubeApiServer startApiServer(String name) throws IOException {
        PemCertificate user = authority.issue(name + ".pem", "/CN=" + name, "IP:127.0.0.1");
        return new KubeApiServer(folder.resolve(name), reserveTlsUrl(), "https://issuer.invalid",
                tlsUrls.get(0), "--etcd-servers=" + tlsUrls.get(1) + "," + tlsUrls.get(2),
                "--etcd-prefix=/" + name, "--etcd-compaction-interval=0",
                "--etcd-cafile=" + authority.file(), "--etcd-certfile=" + user.file(),
                "--etcd-keyfile=" + user.keyFile());
    }

    private static void killLeader(ProcessCluster cluster) throws IOException {
        Await.until("the leader is killed", () -> {
            for (ProcessMember member : cluster.members()) {
                if (member.metric("etcd_server_is_leader") == 1) {
                    member.kill();
                    return true;
                }
            }
            return false;
        });
    }

    private void fill() throws IOException {
        CommandResult result = create(tenant, "held", "\"example.com/hold\"");
        result.requireSuccess();
        for (int i = 0; i < MAX_OBJECTS && result.exitCode() == 0; i++) {
            result = create(tenant, "filler-" + i, "");
            writeAsNeighbour();
        }
        assertRefused(result);
    }

    private void recover() throws IOException {
        tenant.succeed("delete", "configmap", "held", "--wait=false");
        assertTrue(tenant.succeed("get", "configmap", "held", "-o=jsonpath={.metadata}")
                .contains("deletionTimestamp"));
        // The finalizer's controller would make this change.
        tenant.succeed("patch", "configmap", "held", "--type=merge",
                "--patch={\"metadata\": {\"finalizers\": null}}");
        tenant.succeed("delete", "configmaps", "--all");
        writeAsNeighbour();
        Await.until("the tenant can write", () -> create(tenant, "again", "").exitCode() == 0);
    }

    private void writeAsNeighbour() throws IOException {
        neighbourWriteCount++;
        create(neighbour, "object-" + neighbourWriteCount, "").requireSuccess();
    }

    private static CommandResult create(ExternalCommand kubectl, String name, String finalizers)
            throws IOException {
        return kubectl.withInput(OBJECT.formatted("x".repeat(300_000), name, finalizers))
                .run("create", "--validate=false", "--filename=-");
    }

    private static void assertRefused(CommandResult result) {
        assertTrue(result.err().contains(REFUSAL), result.output());
    }
}
