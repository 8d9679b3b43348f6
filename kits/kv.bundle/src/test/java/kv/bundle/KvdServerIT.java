package kv.bundle;

import static kv.testing.FreePorts.freeUrl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.bundle.loader.BundleLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KvdServerIT {

    private static final String ANY_PORT = "http://127.0.0.1:0";

    @TempDir
    Path data;

    private KvdServer.Builder member(String name, String peerUrl) {
        return KvdServer.builder().flag("name", name).flag("data-dir", data.resolve(name))
                .flag("listen-client-urls", ANY_PORT).flag("advertise-client-urls", ANY_PORT)
                .flag("listen-peer-urls", peerUrl).flag("initial-advertise-peer-urls", peerUrl)
                .flag("initial-cluster", name + "=" + peerUrl).flag("unsafe-no-fsync", true)
                .flag("strict-reconfig-check", false);
    }

    private static String post(KvdServer server, String path, String json) throws Exception {
        URI url = server.clientUrls().getFirst().resolve("/v3/" + path);
        try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(HttpRequest.newBuilder(url)
                    .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))).build(),
                    HttpResponse.BodyHandlers.ofString()).body().replace('"', '\'');
        }
    }

    private static ServerSocket occupyPort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void returnsWithItsDataInRocksDb() throws Exception {
        KvdServer first = member("a", ANY_PORT).start();
        try (first) {
            first.ready().join();
            assertTrue(first.isLeader());
            post(first, "kv/put", "{'key':'YQ==','value':'Yg=='}");
            assertFalse(first.stopped().isDone());
        }
        first.stopped().join();
        assertTrue(data.resolve("a/member/rocksdb/CURRENT").toFile().exists());
        try (KvdServer second = member("a", ANY_PORT).start()) {
            second.ready().join();
            assertTrue(post(second, "kv/range", "{'key':'YQ=='}").contains("'value':'Yg=='"));
        }
    }

    @Test
    void aRefusalHasTheTypesOfTheApi() throws IOException {
        try (ServerSocket port = occupyPort()) {
            String url = "http://127.0.0.1:" + port.getLocalPort();
            StartException refusal = assertThrows(StartException.class, member("a", url)::start);
            assertEquals("cannot listen on " + url, refusal.summary());
            assertTrue(refusal.reason().contains("address already in use"), refusal.reason());
            assertTrue(refusal.nextStep().orElseThrow().contains("--listen-peer-urls"));
        }
        assertThrows(IllegalArgumentException.class,
                member("a", ANY_PORT).arguments(List.of("--no-such-flag"))::start);
        assertTrue(assertThrows(StartException.class,
                member("a", ANY_PORT).environment(Map.of("ETCD_MAX_TXN_OPS", "many"))::start)
                .reason().contains("ETCD_MAX_TXN_OPS"));
    }

    @Test
    void callbacksGetTheContextLoaderOfTheProgramAndARemovedMemberReportsItsEnd() throws Exception {
        String one = freeUrl();
        String two = freeUrl();
        String both = "a=" + one + ",b=" + two;
        try (KvdServer a = member("a", one).flag("initial-cluster", both).start()) {
            CompletableFuture<ClassLoader> ofCallback =
                    a.ready().thenApply(nothing -> Thread.currentThread().getContextClassLoader());
            try (KvdServer b = member("b", two).flag("initial-cluster", both).start()) {
                assertSame(Thread.currentThread().getContextClassLoader(), ofCallback.join());
                b.ready().join();
                KvdServer leader = a.isLeader() ? a : b;
                KvdServer follower = leader == a ? b : a;
                String id = post(follower, "maintenance/status", "{}")
                        .replaceFirst("(?s).*'member_id':('\\d+').*", "$1");
                String removed = post(leader, "cluster/member/remove", "{'ID':" + id + "}");
                assertTrue(removed.contains("'members'"), removed);
                Throwable cause =
                        assertThrows(CompletionException.class, follower.stopped()::join);
                assertTrue(cause.getMessage().contains("removed"), cause::toString);
            }
        }
    }

    /// Takes long, because a cluster refuses a change soon after a member has connected.
    @Test
    @Tag("long")
    void membersJoinAndReplaceOneWithoutItsDisk() throws Exception {
        String lostUrl = freeUrl();
        try (KvdServer a = member("a", freeUrl()).start()) {
            a.ready().join();
            post(a, "kv/put", "{'key':'YQ==','value':'Yg=='}");
            try (KvdServer b = joining("b", freeUrl(), a).start()) {
                awaitVoter(b);
                try (KvdServer c = joining("c", lostUrl, a).start()) {
                    awaitVoter(c);
                }
                Files.move(data.resolve("c"), data.resolve("lost"));
                try (KvdServer c = joining("c", lostUrl, a).flag("join-replace", true).start()) {
                    awaitVoter(c);
                    assertEquals(4, post(c, "cluster/member/list", "{}").split("'ID'").length);
                }
            }
        }
    }

    private KvdServer.Builder joining(String name, String peerUrl, KvdServer existing) {
        return KvdServer.builder().flag("name", name).flag("data-dir", data.resolve(name))
                .flag("listen-client-urls", ANY_PORT).flag("advertise-client-urls", ANY_PORT)
                .flag("listen-peer-urls", peerUrl).flag("initial-advertise-peer-urls", peerUrl)
                .flag("unsafe-no-fsync", true).flag("join", existing.clientUrls().getFirst());
    }

    /// A learner would refuse the read.
    private static void awaitVoter(KvdServer server) throws Exception {
        server.ready().join();
        while (!post(server, "kv/range", "{'key':'YQ=='}").contains("'value':'Yg=='")) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50)); // the test has a timeout
        }
    }

    @Test
    void aServerThatIsClosedWithoutAMajorityNeverBecomesReady() throws IOException {
        String own = freeUrl();
        try (ServerSocket silent = occupyPort()) {
            KvdServer server = member("a", own).flag("storage-engine", "heap").flag(
                    "initial-cluster", "a=" + own + ",b=http://127.0.0.1:" + silent.getLocalPort())
                    .start();
            server.close();
            assertInstanceOf(CancellationException.class,
                    server.ready().handle((nothing, failure) -> failure).join());
        }
    }

    @Test
    void theLoaderSeesNoClassOfTheProgram() throws Exception {
        ClassLoader loader = BundledObject.serverClass().type().getClassLoader();
        assertInstanceOf(BundleLoader.class, loader);
        assertNotSame(Class.forName("io.netty.buffer.ByteBuf"),
                loader.loadClass("io.netty.buffer.ByteBuf"));
        assertThrows(ClassNotFoundException.class, () -> loader.loadClass(Test.class.getName()));
    }
}
