package kv.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import kv.bundle.KvdServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class KvdClusterIT {

    @Test
    void theOthersGoOnWithoutAnIsolatedLeaderWhichCatchesUpLater() {
        try (KvdCluster cluster = KvdCluster.of(3).start()) {
            KvdMember first = cluster.leader();
            String status = new JsonGatewayClient(cluster, first).post("maintenance/status", "{}");
            assertTrue(status.matches("(?s).*'member_id':('\\d+').*'leader':\\1.*"), status);

            first.isolate();
            KvdMember second = cluster.leader();
            assertNotSame(first, second);
            new JsonGatewayClient(cluster, second).put("a");
            assertFalse(new JsonGatewayClient(cluster, first).hasKey("a", true));

            URI address = first.clientUrl();
            first.stop();
            assertFalse(first.isRunning());
            assertThrows(UncheckedIOException.class,
                    () -> new JsonGatewayClient(cluster, first).put("b"));
            first.restart();
            first.rejoin();
            assertEquals(address, first.clientUrl());
            assertTrue(new JsonGatewayClient(cluster, first).hasKey("a", false));
        }
    }

    @Test
    @Tag("slow")
    void keepsItsDataWhileAllMembersAreStopped() {
        try (KvdCluster cluster = KvdCluster.builder().members(3).rootPassword("x").rocksDb()
                .build().start()) {
            for (KvdMember member : cluster.members()) {
                assertTrue(new JsonGatewayClient(cluster, member).put("a")
                        .contains("user name is empty"));
            }
            new JsonGatewayClient(cluster, cluster.leader()).logIn("root", "x").put("a");
            cluster.members().forEach(KvdMember::stop);
            Exception none = assertThrows(IllegalStateException.class, cluster::leader);
            assertTrue(none.getMessage().contains("majority"), none.getMessage());
            cluster.members().forEach(KvdMember::restart);
            KvdMember leader = cluster.leader();
            assertTrue(new JsonGatewayClient(cluster, leader).logIn("root", "x")
                    .hasKey("a", false));
            assertTrue(leader.log().toString().contains("rocksdb ("), leader.log()::toString);
        }
    }

    @Test
    void servesUsersOverTls() throws IOException {
        Path certificate;
        try (KvdCluster cluster = KvdCluster.builder().tls().user("ann", "secret", "a/")
                .user("bob", "secret", "").build().start()) {
            certificate = cluster.certificate();
            assertEquals("https", cluster.clientUrls().getFirst().getScheme());
            var anybody = new JsonGatewayClient(cluster, cluster.leader());
            assertTrue(anybody.put("a/1").contains("user name is empty"));
            JsonGatewayClient ann = anybody.logIn("ann", "secret");
            ann.put("a/1");
            assertTrue(ann.put("a0").contains("permission denied"));
            assertTrue(anybody.logIn("bob", "secret").hasKey("a/1", false));
            assertTrue(anybody.logIn("root", "root").hasKey("a/1", false));
            refusesASecondHandshake(cluster);
        }
        assertFalse(Files.exists(certificate.getParent().getParent()));
    }

    /// Checks that TLS renegotiation is refused. An embedded server must refuse it without setting
    /// Java's process-wide system property.
    private static void refusesASecondHandshake(KvdCluster cluster) throws IOException {
        URI url = cluster.clientUrls().getFirst();
        try (var socket = (SSLSocket) cluster.sslContext().getSocketFactory()
                .createSocket(url.getHost(), url.getPort())) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setSoTimeout(10_000);
            socket.startHandshake();
            assertThrows(SSLException.class, () -> {
                socket.startHandshake();
                socket.getInputStream().read();
            });
        }
    }

    @Test
    void aFailedStartHasTheLogOfEachMember() {
        KvdCluster cluster =
                KvdCluster.builder().members(3).flag("storage-engine", "paper").build();
        Exception failure = assertThrows(RuntimeException.class, cluster::start);
        assertTrue(failure.getMessage().contains("\"paper\""), failure.getMessage());
        List<Throwable> logs = List.of(failure.getSuppressed());
        assertEquals(3, logs.size());
        assertTrue(logs.getFirst().getMessage().contains("--name=m1"), logs::toString);
        assertFalse(logs.getLast().getMessage().contains("--name=m1"), logs::toString);
        assertThrows(IllegalStateException.class, cluster::members);
    }

    @Test
    void theLogOfTheProgramsOwnServerIsNotTakenForThatOfAMember(@TempDir Path data) {
        String anyPort = "http://127.0.0.1:0";
        try (KvdCluster cluster = KvdCluster.of(1).start();
                KvdServer own = KvdServer.builder().flag("name", "own").flag("data-dir", data)
                        .flag("storage-engine", "heap").flag("listen-peer-urls", anyPort)
                        .flag("listen-client-urls", anyPort).flag("advertise-client-urls", anyPort)
                        .start()) {
            own.ready().join();
            assertFalse(cluster.leader().log().toString().contains("--name=own"));
        }
    }

    @Test
    void theMembersSeeOnlyTheJarsThatTheTestNames() throws ClassNotFoundException {
        String netty = "io.netty.buffer.ByteBuf";
        ClusterLoader loader = ClusterLoader.with(List.of());
        assertSame(loader.getParent(), loader.loadClass(netty).getClassLoader());
        assertThrows(ClassNotFoundException.class, () -> loader.loadClass(Test.class.getName()));

        ClusterLoader more = ClusterLoader.with(
                List.of(Test.class.getName(), KvdClusterIT.class.getName()));
        assertSame(more, more.loadClass(Tag.class.getName()).getClassLoader());
        assertSame(more, more.loadClass(JsonGatewayClient.class.getName()).getClassLoader());
        assertThrows(IllegalArgumentException.class,
                KvdCluster.builder().plugin("no.such.Plugin").build()::start);
    }
}
