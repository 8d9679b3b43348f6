package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.HashResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.member.cluster.RemovedMember;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.assembly.Host;
import kv.store.file.BrokenStore;
import kv.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KvdTest {

    private static final String ANY_PORT = "http://127.0.0.1:0";

    @TempDir
    Path temp;

    private Kvd.Builder member(String directory) {
        return Kvd.builder().flag("data-dir", temp.resolve(directory))
                .flag("storage-engine", "heap")
                .flag("listen-client-urls", ANY_PORT).flag("advertise-client-urls", ANY_PORT)
                .flag("listen-peer-urls", ANY_PORT).flag("initial-advertise-peer-urls", ANY_PORT)
                .flag("initial-cluster", "default=" + ANY_PORT);
    }

    private static String health(Kvd server) throws IOException {
        URI url = server.clientUrls().getFirst().resolve("/health");
        try (InputStream in = url.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static ServerSocket occupiedPort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void servesUntilItIsClosedAndStartsAgainInTheSameJvm() throws IOException {
        for (int life = 0; life < 2; life++) {
            Kvd server = member("a").start();
            try (server) {
                server.ready().join();
                assertTrue(health(server).contains("\"true\""));
                assertFalse(server.stopped().isDone());
            }
            assertTrue(server.stopped().isDone());
            server.stopped().join();
            assertThrows(IOException.class, () -> health(server));
        }
    }

    @Test
    void servesCallsWithoutAConnectionUntilItIsClosed() {
        Kvd server = member("a").start();
        try (server) {
            server.ready().join();
            assertTrue(server.isLeader());
            var reply = new AwaitedReply<PutResponse>();
            server.services().find(KvService.class).orElseThrow().put(ClientCall.unlimited(),
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build(), reply);
            assertEquals(2, reply.await().getHeader().getRevision());
        }
        assertFalse(server.isLeader());
        assertThrows(IllegalStateException.class, server::services);
    }

    @Test
    void servicesThatAProgramHasKeptRefuseCallsAfterTheStop() {
        MaintenanceService maintenance;
        try (Kvd server = member("a").start()) {
            server.ready().join();
            maintenance = server.services().find(MaintenanceService.class).orElseThrow();
        }
        var reply = new AwaitedReply<HashResponse>();
        reply.future().orTimeout(30, TimeUnit.SECONDS);

        maintenance.hash(ClientCall.unlimited(), HashRequest.getDefaultInstance(), reply);

        assertEquals(Optional.of(ErrorCode.STOPPED),
                assertThrows(KvException.class, reply::await).code());
    }

    @Test
    void aCallThatWaitsForALockEndsAtTheStop() {
        var waiting = new AwaitedReply<LockResponse>();
        try (Kvd server = member("a").start()) {
            server.ready().join();
            LockService locks = server.services().find(LockService.class).orElseThrow();
            LockRequest request =
                    LockRequest.newBuilder().setName(ByteString.copyFromUtf8("a")).build();
            var held = new AwaitedReply<LockResponse>();
            locks.lock(ClientCall.unlimited(), request, held);
            held.await();
            locks.lock(ClientCall.unlimited(), request, waiting);
            // Each of these takes as many writes as the waiting call needs to queue up.
            for (String name : List.of("b", "c")) {
                var other = new AwaitedReply<LockResponse>();
                locks.lock(ClientCall.unlimited(),
                        request.toBuilder().setName(ByteString.copyFromUtf8(name)).build(), other);
                other.await();
            }
        }
        waiting.future().orTimeout(30, TimeUnit.SECONDS);

        assertEquals(Optional.of(ErrorCode.STOPPED),
                assertThrows(KvException.class, waiting::await).code());
    }

    @Test
    void aWriteEndsIfTheLogFails() {
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        try (Kvd server = member("a").start()) {
            server.ready().join();
            KvService keys = server.services().find(KvService.class).orElseThrow();
            var reply = new AwaitedReply<PutResponse>();
            reply.future().orTimeout(30, TimeUnit.SECONDS);
            // An interrupt closes the log's file at the next write.
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("kvd-raft"))
                    .filter(thread -> !earlier.contains(thread)).forEach(Thread::interrupt);

            keys.put(ClientCall.unlimited(),
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build(), reply);

            assertThrows(CompletionException.class, server.stopped()::join);
            assertEquals(Optional.of(ErrorCode.STOPPED),
                    assertThrows(KvException.class, reply::await).code());
        }
    }

    @Test
    void twoServersRunSideBySide() throws IOException {
        try (Kvd first = member("a").start()) {
            try (Kvd second = member("b").start()) {
                second.ready().join();
                assertNotEquals(first.clientUrls(), second.clientUrls());
            }
            first.ready().join();
            assertTrue(health(first).contains("\"true\""));
        }
    }

    @Test
    void startsWithoutAQuorumAndCancelsTheWaitWhenItIsClosed() throws IOException {
        try (ServerSocket silent = occupiedPort()) {
            Kvd server = member("a").flag("election-timeout", 500).flag("initial-cluster",
                    "default=" + ANY_PORT + ",b=http://127.0.0.1:" + silent.getLocalPort()).start();
            assertFalse(server.ready().isDone());
            server.close();
            assertThrows(CancellationException.class, () -> server.ready().join());
            server.stopped().join();
        }
    }

    @Test
    void stopsByItselfWhileACallbackOfReadyWaits() throws IOException {
        String first = FreePorts.freeUrl();
        String second = FreePorts.freeUrl();
        String both = "a=" + first + ",b=" + second;
        try (Kvd removed = peer("a", first, both).start()) {
            CompletableFuture<Void> waiting = removed.ready().thenRun(removed.stopped()::join);
            try (Kvd staying = peer("b", second, both).start()) {
                staying.ready().join();
                String id = post(removed, "/v3/maintenance/status", "{}")
                        .replaceAll("(?s).*\"member_id\":(\"\\d+\").*", "$1");
                post(staying, "/v3/cluster/member/remove", "{\"ID\":" + id + "}");
                Throwable failure = assertThrows(CompletionException.class, waiting::join);
                assertInstanceOf(RemovedMember.class, failure.getCause());
            }
        }
    }

    private Kvd.Builder peer(String name, String url, String cluster) {
        return member(name).flag("name", name).flag("initial-cluster", cluster)
                .flag("listen-peer-urls", url).flag("initial-advertise-peer-urls", url)
                .flag("strict-reconfig-check", false);
    }

    private static String post(Kvd server, String path, String json) throws IOException {
        URLConnection call = server.clientUrls().getFirst().resolve(path).toURL().openConnection();
        call.setDoOutput(true);
        call.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
        try (InputStream in = call.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void refusesAnOccupiedPortWithTheNextStep() throws IOException {
        try (ServerSocket occupied = occupiedPort()) {
            Kvd.Builder builder = member("a")
                    .flag("listen-client-urls", "http://127.0.0.1:" + occupied.getLocalPort());
            StartException refusal = assertThrows(StartException.class, builder::start);
            assertTrue(refusal.reason().contains("address already in use"), refusal.reason());
            assertTrue(refusal.nextStep().orElseThrow().contains("--listen-client-urls"));
        }
    }

    @Test
    void stopsByItselfIfTheLastStepIsRefused() {
        try (Kvd server = member("a").start(new Host() {
            @Override
            public void onServing(URI client, Optional<URI> console,
                    Supplier<CompletableFuture<Void>> probe) {
                throw new IllegalStateException("planted");
            }
        })) {
            Throwable failure = assertThrows(CompletionException.class, server.ready()::join);
            assertInstanceOf(StartException.class, failure.getCause());
            assertThrows(CompletionException.class, server.stopped()::join);
            member("a").start().close(); // the directory is no longer locked
        }
    }

    @Test
    void anUnknownFlagIsAnIllegalArgument() {
        Exception failure = assertThrows(
                IllegalArgumentException.class, member("a").flag("nmae", "x")::start);
        assertTrue(failure.getMessage().contains("not defined: -nmae"), failure.getMessage());
    }

    @Test
    void aStopDuringTheStartIsNoFailure() {
        Kvd server = member("a").start(new Host() {
            @Override
            public void onConfigured(ServerConfig config, Runnable stop) {
                stop.run();
            }
        });
        assertEquals(Future.State.SUCCESS, server.stopped().state());
        assertFalse(Files.exists(temp.resolve("a")));
    }

    @Test
    void anInterruptHarmsNoStartOrStopAndIsKept() {
        Thread.currentThread().interrupt();
        try (Kvd server = member("a").flag("listen-metrics-urls", ANY_PORT).start()) {
            server.ready().join();
            assertTrue(Thread.currentThread().isInterrupted());
        }
        assertTrue(Thread.interrupted());
    }

    @Test
    void givesItsAdviceOnceAndAfterOneFullStop() {
        BrokenStore broken = BrokenStore.syncing(Path.of("log"), new IOException("no disk"));
        RefusedStart refusal = RefusedStart.because("failed", broken).advise(broken.nextStep());
        assertEquals("failed: fsync of log failed: no disk. Next: " + broken.nextStep(),
                new StartException(refusal).getMessage());
    }
}
