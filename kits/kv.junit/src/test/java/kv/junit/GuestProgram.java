package kv.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kv.bundle.KvdServer;
import kv.bundle.StartException;

/// The programs of [GuestIT]. Each ends with an exception if kvd misbehaves.
final class GuestProgram {

    private GuestProgram() {
    }

    public static void main(String[] arguments) {
        switch (arguments[0]) {
            case "fill" -> fill(List.of(arguments).subList(1, arguments.length));
            case "pinned" -> CompletableFuture
                    .runAsync(GuestProgram::useCluster, Thread::startVirtualThread).join();
            case "interrupted" -> useClusterUnderInterrupts();
            case "windows" -> startOnWindows();
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    /// Starts clusters of these sizes, each when those before it are full.
    private static void fill(List<String> sizes) {
        if (sizes.isEmpty()) {
            return;
        }
        try (KvdCluster cluster = KvdCluster.of(Integer.parseInt(sizes.getFirst())).start()) {
            var client = new JsonGatewayClient(cluster, cluster.leader());
            String put = "{'key':'YQ==','value':'" + "abcd".repeat(66_000) + "'}";
            int count = 0;
            while (!client.post("kv/put", put).contains("space exceeded")) {
                count++;
            }
            System.out.println(cluster.members() + " took " + count + " values");
            assertEquals(count > 0, client.hasKey("a", true));
            fill(sizes.subList(1, sizes.size()));
        }
    }

    /// On Java 21, the monitor pins a virtual thread to its carrier.
    private static synchronized void useCluster() {
        try (KvdCluster cluster =
                KvdCluster.builder().members(3).tls().rootPassword("secret").build().start()) {
            cluster.leader().restart();
            var client = new JsonGatewayClient(cluster, cluster.leader()).logIn("root", "secret");
            client.put("a");
            assertTrue(client.hasKey("a", false));
        }
    }

    private static void useClusterUnderInterrupts() {
        Thread caller = Thread.currentThread();
        caller.interrupt();
        KvdCluster cluster = KvdCluster.builder().tls().rootPassword("secret")
                .flag("unsafe-no-fsync", false).build();
        try (cluster; var timer = Executors.newSingleThreadScheduledExecutor()) {
            cluster.start().leader().stop();
            assertTrue(Thread.interrupted());
            timer.scheduleWithFixedDelay(caller::interrupt, 0, 1, TimeUnit.MILLISECONDS);
            KvdMember member = cluster.members().getFirst();
            member.restart();
            member.stop();
            assertFalse(member.log().toString().contains("Interrupt"), member.log()::toString);
        }
    }

    private static void startOnWindows() {
        System.setProperty("os.name", "Windows 11");
        assertEquals(
                "kvd cannot run on Windows 11: it needs Linux or macOS, so use WSL or a container",
                assertThrows(StartException.class, KvdServer.builder()::start).getMessage());
        assertEquals("kvd cannot run on Windows 11", assertThrows(RuntimeException.class,
                KvdCluster.builder().tls().build()::start).getMessage());
    }
}
