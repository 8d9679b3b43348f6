package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.integration.console.ConsoleClient;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Sets up two tenants with the commands of docs/quotas.md. Tenant A causes each risk of that
/// page's table in turn, and keeps what it has taken. Tenant B must be served after each.
///
/// The sizes are smaller than on the page, and the rate of requests is higher, to save time.
@Tag("long")
@Timeout(900)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class TwoTenantsIT {

    /// No other test listens on these addresses, where the tenants take thousands of ports.
    private static final String ADDRESS_A = "127.0.9.2";
    private static final String ADDRESS_B = "127.0.9.3";
    private static final String RATE_LIMIT = "user tenant-a is limited to";
    private static final int STORE_MEGABYTES = 64;
    private static final int MAX_KEYS = 9_000;
    private static final int LARGE_VALUE_BYTES = 1 << 17;
    private static final int FLOOD_THREADS = 64;
    /// Long keys fill the watchers' memory quickly. Both tenants watch the same length, so that the
    /// watcher of tenant B does not fit into a gap that was too small for tenant A.
    private static final String WATCHED_NAME = "w".repeat(4_000);

    @TempDir
    private Path folder;
    private ProcessMember member;

    @Test
    void aTenantIsServedWhateverTheOtherDoes() throws IOException, InterruptedException {
        try (var page = new PageCommands("docs/quotas.md", folder);
                var kvd = ProcessMember.kvd(folder.resolve("data"))) {
            String flags = page.replace("8GiB", STORE_MEGABYTES + "MiB").take("Bound the history");
            // The large share for watchers leaves room for fewer leases.
            member = kvd.start(List.of(flags.replace("kvd ", "").split(" ")),
                    "--memory-limit=128m", "--watcher-memory-percent=25", "--bcrypt-cost=4",
                    "--listen-admin-urls=http://127.0.0.1:0");
            addUsers();
            setQuotaAndRateLimit("tenant-a");
            setQuotaAndRateLimit("tenant-b");
            try (var tenantA = new TenantClient(member.clientUrl(), "tenant-a", ADDRESS_A);
                    var streamsOfA = new TenantClient(member.clientUrl(), "tenant-a", ADDRESS_A)) {
                storeTooMuch(tenantA);
                overwrite(tenantA);
                leakWatchers(tenantA);
                leakLeasesBesideConnections(tenantA);
                leakLeases(tenantA);
                leakStreams(streamsOfA);
                leakConnections(tenantA);
                readTooMuch(tenantA);
                assertRefusalsAreVisible();
            }
        }
    }

    private void addUsers() throws IOException {
        ExternalCommand etcdctl = member.etcdctl();
        for (String user : List.of("root", "tenant-a", "tenant-b")) {
            etcdctl.succeed("user", "add", user + ":" + TenantClient.PASSWORD);
            etcdctl.succeed("role", "add", user);
            etcdctl.succeed("user", "grant-role", user, user);
            etcdctl.succeed(
                    "role", "grant-permission", user, "readwrite", "--prefix", "/" + user + "/");
        }
        etcdctl.succeed("auth", "enable");
    }

    private void setQuotaAndRateLimit(String tenant) throws IOException {
        try (var page = new PageCommands("docs/quotas.md", folder)) {
            page.replace("tenant-a", tenant).replace("500MiB", "4MiB").replace("500000", MAX_KEYS)
                    .replace("16MiB", "4MiB").replace("--requests 1000", "--requests 20000");
            for (String heading : List.of(
                    "Set a quota", "Set a quota", "Set a quota", "Limit the rate")) {
                kvsh("root").succeed(List.of(page.take(heading).replace("kvsh ", "").split(" ")));
            }
        }
    }

    private ExternalCommand kvsh(String user) {
        return ExternalCommand.of(LinkedImage.BUILT.resolve("bin/kvsh"),
                "--endpoints", member.clientUrl(), "--command-timeout=1m", "--dial-timeout=1m",
                "--user", user + ":" + TenantClient.PASSWORD);
    }

    private void storeTooMuch(TenantClient tenantA) throws IOException, InterruptedException {
        tenantA.put("large", LARGE_VALUE_BYTES);
        String quota = "the quota of the prefix";
        assertRefusedAndOtherServed(quota, flood(2 * MAX_KEYS, i -> tenantA.put("key" + i, 1)));
        // Grows only keys that surely exist. Together, they would be larger than the store.
        int keys = MAX_KEYS - 500;
        assertRefusedAndOtherServed(quota,
                flood(4 * keys, i -> tenantA.put("key" + i % keys, 3_000 * (1 + i / keys))));
    }

    private void overwrite(TenantClient tenantA) throws IOException, InterruptedException {
        int putsPerQuarter = (STORE_MEGABYTES << 20) / LARGE_VALUE_BYTES / 4;
        for (int quarter = 0; quarter < 5; quarter++) {
            for (int i = 0; i < putsPerQuarter; i++) {
                assertEquals("", callWithinRate(() -> tenantA.put("large", LARGE_VALUE_BYTES)));
            }
            assertOtherTenantServed();
        }
    }

    private void leakWatchers(TenantClient tenantA) throws IOException, InterruptedException {
        TenantClient.Watch watch = tenantA.openWatch();
        String refusal = "";
        while (refusal.isEmpty() || refusal.contains(RATE_LIMIT)) {
            Await.pause(refusal.isEmpty() ? 0 : 50);
            refusal = watch.create(WATCHED_NAME);
        }
        assertRefusedAndOtherServed("too many watchers", refusal);
    }

    /// The long keys and the connections of tenant B take most of the memory for data.
    private void leakLeasesBesideConnections(TenantClient tenantA) throws IOException {
        try (var tenantB = new TenantClient(member.clientUrl(), "tenant-b", ADDRESS_B)) {
            assertEquals("", flood(850, i -> tenantB.put(i + WATCHED_NAME, 1)));
            for (int i = 0; i < 1_100; i++) {
                assertTrue(tenantB.connectIdle());
            }
            assertContains("too many leases", flood(1_000_000, _ -> tenantA.grantLease()));
            Await.pause(2_000); // the member adjusts its limit of connections once a second
            assertTrue(tenantB.connectIdle());
        }
        Await.until("the closed connections have returned their memory",
                () -> callWithinRate(tenantA::grantLease).isEmpty());
    }

    /// The long keys of tenant B take so much memory that the leases could take the room for the
    /// key history. The manual promises that room beside live data of 85 %.
    private void leakLeases(TenantClient tenantA) throws IOException, InterruptedException {
        try (var tenantB = new TenantClient(member.clientUrl(), "tenant-b", ADDRESS_B)) {
            String refusal = flood(1_000_000, _ -> tenantA.grantLease());
            double limitBytes = member.metric("kvd_data_limit_bytes");
            assertEquals(0.8, member.metric("kvd_data_needed_bytes") / limitBytes, 0.05);
            assertEquals("", flood(20_000, i -> tenantB.put("key" + i % 100, 1)));
            assertRefusedAndOtherServed("too many leases", refusal);
        }
    }

    /// A stream stays open although its watcher is refused.
    private void leakStreams(TenantClient tenantA) throws IOException, InterruptedException {
        String refusal = "";
        while (refusal.isEmpty() || refusal.contains("too many watchers")
                || refusal.contains(RATE_LIMIT)) {
            refusal = tenantA.openWatch().create("key");
        }
        assertRefusedAndOtherServed("REFUSED_STREAM", refusal);
    }

    private void leakConnections(TenantClient tenantA) throws IOException, InterruptedException {
        int count = 0;
        while (tenantA.connectIdle()) {
            count++;
        }
        assertTrue(count > 500, count + " connections");
        assertOtherTenantServed();
    }

    private void readTooMuch(TenantClient tenantA) throws IOException, InterruptedException {
        StatusRuntimeException refusal = assertThrows(StatusRuntimeException.class, () -> {
            for (int i = 0; i < 100; i++) {
                tenantA.readAllKeys();
            }
        });
        assertRefusedAndOtherServed(RATE_LIMIT, refusal.getMessage());
    }

    /// Makes numbered calls in parallel, and returns the first refusal; empty if there is none.
    private static String flood(int maxCalls, IntConsumer call) {
        var nextNumber = new AtomicInteger();
        var firstRefusal = new CompletableFuture<String>();
        Runnable caller = () -> {
            while (!firstRefusal.isDone() && nextNumber.get() < maxCalls) {
                int number = nextNumber.getAndIncrement();
                String refusal = callWithinRate(() -> call.accept(number));
                if (!refusal.isEmpty()) {
                    firstRefusal.complete(refusal);
                }
            }
        };
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < FLOOD_THREADS; i++) {
                callers.execute(caller);
            }
        }
        return firstRefusal.getNow("");
    }

    /// Repeats a call until it passes the rate limit, and returns any other refusal.
    private static String callWithinRate(Runnable call) {
        while (true) {
            try {
                call.run();
                return "";
            } catch (StatusRuntimeException refusal) {
                if (!refusal.getMessage().contains(RATE_LIMIT)) {
                    return refusal.getMessage();
                }
                Await.pause(50);
            }
        }
    }

    private void assertRefusedAndOtherServed(String expected, String refusal)
            throws IOException, InterruptedException {
        assertContains(expected, refusal);
        assertOtherTenantServed();
    }

    private void assertOtherTenantServed() throws IOException, InterruptedException {
        try (var tenantB = new TenantClient(member.clientUrl(), "tenant-b", ADDRESS_B)) {
            TenantClient.Watch watch = tenantB.openWatch();
            assertEquals("", watch.create(WATCHED_NAME));
            tenantB.put(WATCHED_NAME, LARGE_VALUE_BYTES);
            assertEquals(1, watch.next().getEventsCount());
            tenantB.grantLease();
        }
    }

    private void assertRefusalsAreVisible() throws IOException {
        member.process().awaitLine("address " + ADDRESS_A);
        // The exit code depends on whether the port is still full for tenant A.
        String ofRoot = kvsh("root").run("status").output();
        String ofTenant = kvsh("tenant-b").run("status").output();
        String ofConsole = consoleStatus("root");
        String metrics = member.metrics();
        Map.of("watchers", "user tenant-a", "leases", "user tenant-a",
                "streams", "connection " + ADDRESS_A, "connections", "address " + ADDRESS_A)
                .forEach((resource, holder) -> {
                    String warning = resource + " for lack of room in the last ten minutes.";
                    assertContains(warning, ofTenant);
                    assertContains(warning + " The largest holder was " + holder, ofRoot);
                    assertContains(warning + " The largest holder was " + holder, ofConsole);
                    assertTrue(metrics.lines().anyMatch(line -> line.matches(
                            "kvd_client_capacity_refused_total.*" + resource + ".* [1-9].*")));
                });
        assertFalse((ofTenant + consoleStatus("tenant-b")).contains("largest holder"));
    }

    private String consoleStatus(String user) throws IOException {
        try (var http = HttpClient.newHttpClient()) {
            var console = new ConsoleClient(http, member.consoleUrl(), "");
            console.change("login",
                    "{'name':'%s','password':'%s'}".formatted(user, TenantClient.PASSWORD));
            return console.get("status").body();
        }
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), () -> "no \"" + expected + "\" in: " + actual);
    }
}
