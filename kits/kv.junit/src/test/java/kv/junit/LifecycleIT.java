package kv.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs small test classes with the extension, and checks their results.
@Timeout(90)
class LifecycleIT {

    static class Shared {

        @RegisterExtension
        static final KvdCluster CLUSTER = KvdCluster.of(1);

        @Test
        void writesAndFails() {
            new JsonGatewayClient(CLUSTER, CLUSTER.leader()).put("a");
            fail("planted");
        }

        @Nested
        class Later {
            @Test
            void reads() {
                assertTrue(new JsonGatewayClient(CLUSTER, CLUSTER.leader()).hasKey("a", false));
            }
        }
    }

    static class Fresh {

        @RegisterExtension
        final KvdCluster cluster = KvdCluster.of(1);

        @RepeatedTest(2)
        void findsNothingAndWrites() {
            var client = new JsonGatewayClient(cluster, cluster.leader());
            assertFalse(client.hasKey("a", false));
            client.put("a");
        }
    }

    private static TestExecutionSummary run(Class<?> tests) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests)).build(), listener);
        return listener.getSummary();
    }

    @Test
    void aStaticClusterServesTheWholeClassAndAFailedTestShowsItsLog() {
        TestExecutionSummary summary = run(Shared.class);
        assertEquals(1, summary.getTestsSucceededCount());
        assertEquals(1, summary.getTotalFailureCount());
        String logs = List.of(summary.getFailures().getFirst().getException().getSuppressed())
                .toString();
        assertTrue(logs.contains("the log of m1"), logs);
        assertTrue(logs.contains("through raft {\"local-member-id\":"), logs);
        assertThrows(IllegalStateException.class, Shared.CLUSTER::members);
    }

    /// Simulates two test classes that inherit one static cluster field, and run in parallel.
    @Test
    void aClusterRunsUntilItsLastUserHasEnded() {
        try (KvdCluster cluster = KvdCluster.of(1)) {
            cluster.beforeAll(context("first"));
            cluster.beforeAll(context("second"));
            cluster.afterAll(context("first"));
            assertTrue(cluster.leader().isRunning());
            cluster.afterAll(context("second"));
            assertThrows(IllegalStateException.class, cluster::members);
        }
    }

    private static ExtensionContext context(String id) {
        return (ExtensionContext) Proxy.newProxyInstance(ExtensionContext.class.getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (proxy, method, given) ->
                        method.getName().equals("getUniqueId") ? id : Optional.empty());
    }

    @Test
    void anInstanceFieldGivesEachTestAnEmptyCluster() {
        assertEquals(2, run(Fresh.class).getTestsSucceededCount());
    }
}
