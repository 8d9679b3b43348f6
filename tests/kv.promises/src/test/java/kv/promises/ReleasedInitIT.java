package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `kvd init` must renew and extend the folder that a released version wrote, and a member must
/// start with the configuration file in that folder.
@Tag("long")
@Timeout(180)
class ReleasedInitIT {

    @TempDir
    private Path folder;

    @Test
    void renewedMemberServesRenewedAndNewUsers() throws IOException {
        Path cluster = Released.unpack("init/a5dbaf4e", folder.resolve("kvd-cluster"));
        Path certificate = cluster.resolve("members/m1/server.pem");
        String recorded = Files.readString(certificate);
        ExternalCommand init = LinkedImage.BUILT.kvd().inDirectory(folder).with("init");
        init.succeed("renew");
        init.succeed("user", "reader");
        assertNotEquals(recorded, Files.readString(certificate));

        try (ReservedPorts ports = new ReservedPorts();
                RunningProcess member = start(cluster, ports)) {
            URI endpoint = member.awaitReady().listeners("client").getFirst();
            kvsh(cluster.resolve("users/app"), endpoint).succeed("put", "key", "value");
            assertEquals("key\nvalue\n",
                    kvsh(cluster.resolve("users/reader"), endpoint).succeed("get", "key"));
        }
    }

    /// The changes make this build write the list and the configuration anew, from the record.
    @Test
    void revocationAndSharedSettingsOutlastChanges() throws IOException {
        Path cluster = Released.unpack("init/72695def", folder.resolve("kvd-cluster"));
        ExternalCommand init = LinkedImage.BUILT.kvd().inDirectory(folder).with("init");
        init.succeed("renew");
        init.succeed("revoke", "app");
        init.succeed("set", "max-txn-ops=200");
        List<String> settings = Files.readAllLines(cluster.resolve("members/m1/kvd.yml"));
        assertTrue(settings.containsAll(List.of("auto-compaction-mode: \"space\"",
                "quota-backend-bytes: 123456789", "max-txn-ops: 200")), settings::toString);
        assertTrue(settings.stream().noneMatch(line -> line.startsWith("tls-provider")));

        try (ReservedPorts ports = new ReservedPorts();
                RunningProcess member = start(cluster, ports)) {
            URI endpoint = member.awaitReady().listeners("client").getFirst();
            kvsh(cluster.resolve("admin"), endpoint).succeed("put", "key", "value");
            try (var _ = kvsh(cluster.resolve("users/gone"), endpoint).start("get", "key")) {
                member.awaitLine(" revoked in ");
            }
        }
    }

    @Test
    void replicaAndTlsProviderOutlastChanges() throws IOException {
        Path cluster = Released.unpack("init/be833971", folder.resolve("kvd-cluster"));
        ExternalCommand init = LinkedImage.BUILT.kvd().inDirectory(folder).with("init");
        init.succeed("renew");
        init.succeed("set", "max-txn-ops=200");
        List<String> settings = Files.readAllLines(cluster.resolve("members/s1/kvd.yml"));
        assertTrue(settings.containsAll(List.of("replica: true", "tls-provider: \"boringssl\"",
                "quota-backend-bytes: 8589934592", "max-txn-ops: 200")), settings::toString);

        // With a replica, an empty m1 would wait to join its cluster, which does not exist here.
        Path file = cluster.resolve("members/m1/kvd.yml");
        Files.writeString(file, Files.readString(file).replaceAll("(?m)^join.*\n", ""));
        try (ReservedPorts ports = new ReservedPorts();
                RunningProcess member = start(cluster, ports)) {
            URI endpoint = member.awaitReady().listeners("client").getFirst();
            kvsh(cluster.resolve("users/app"), endpoint).succeed("put", "key", "value");
        }
    }

    /// The last change is valid only while this build computes the recorded checksum of the
    /// description. A new field in the description must not change that checksum.
    @Test
    void lastChangeIsUndone() throws IOException {
        Path cluster = Released.unpack("init/1be23404", folder.resolve("kvd-cluster"));
        Path file = cluster.resolve("members/m1/kvd.yml");
        String recorded = Files.readString(file);
        assertTrue(recorded.contains("max-txn-ops: 200\n"), recorded);

        LinkedImage.BUILT.kvd().inDirectory(folder).succeed("init", "undo", "set");
        List<String> settings = Files.readAllLines(file);
        assertTrue(settings.contains("max-txn-ops: 150"), settings::toString);
        assertTrue(settings.stream().noneMatch(line -> line.startsWith("max-event-loops")));
    }

    /// Starts m1 with its recorded configuration, but in the test's folder and on free ports.
    private RunningProcess start(Path cluster, ReservedPorts ports) throws IOException {
        Path file = cluster.resolve("members/m1/kvd.yml");
        Files.writeString(file, Files.readString(file)
                .replace(":2379\"", ":" + ports.reserve() + '"')
                .replace(":2380\"", ":" + ports.reserve() + '"')
                .replace(":2390\"", ":" + ports.reserve() + '"')
                .replace("/etc/kvd", cluster.resolve("members").toString())
                .replace("/var/lib/kvd", folder.toString()));
        return LinkedImage.BUILT.kvd().start("--config-file", file);
    }

    private static ExternalCommand kvsh(Path userFolder, URI endpoint) {
        return LinkedImage.BUILT.kvsh().wrappedBy("sh", userFolder.resolve("run"))
                .withEnv("ETCDCTL_ENDPOINTS", endpoint)
                .with("--dial-timeout=30s", "--command-timeout=30s");
    }
}
