package kv.plugin.proxy.grpc.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchCancelRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest.FilterType;
import kv.api.pb.etcdserverpb.WatchProgressRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.proxy.grpc.Received;
import kv.plugin.proxy.grpc.SilentLog;
import kv.plugin.proxy.grpc.keys.Namespace;
import kv.plugin.proxy.grpc.member.Members;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedWatchTest {

    private final FakeCluster cluster = new FakeCluster();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final SharedWatch watch = new SharedWatch(thread, new Members(
            _ -> Services.none().with(WatchService.class, cluster), List.of("a", "b"),
            new SilentLog()), new Namespace(ByteString.EMPTY), MetricRegistry.none());

    /// A client with one watch stream.
    private final class Client {

        private final ClientCall call = ClientCall.unlimited();
        private final Received<WatchResponse> received = new Received<>();
        private final RequestSink<WatchRequest> requests = watch.watch(call, received);

        Client watches(WatchCreateRequest.Builder request) {
            requests.next(WatchRequest.newBuilder().setCreateRequest(
                    request.setKey(ByteString.copyFromUtf8("k"))).build());
            return this;
        }

        /// Waits until the client's watch has started.
        Client begun() {
            assertTrue(next().getCreated());
            return this;
        }

        WatchResponse next() {
            return assertInstanceOf(WatchResponse.class, received.take());
        }

        /// Returns the next values, which may arrive in any number of responses.
        List<String> values(int count) {
            List<String> values = new ArrayList<>();
            while (values.size() < count) {
                next().getEventsList().forEach(
                        event -> values.add(event.getKv().getValue().toStringUtf8()));
            }
            return values;
        }
    }

    private static WatchCreateRequest.Builder from(long revision) {
        return WatchCreateRequest.newBuilder().setStartRevision(revision);
    }

    /// Waits until all tasks have run that were started so far.
    private void settle() throws Exception {
        thread.submit(() -> { }).get();
    }

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void clientsShareAWatch() throws Exception {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            clients.add(new Client().watches(from(0)).begun());
        }
        settle();
        assertEquals(1, cluster.watches());
        cluster.put("1");
        for (Client client : clients) {
            assertEquals(List.of("1"), client.values(1));
        }
    }

    @Test
    void aClientCanBeginInThePast() throws Exception {
        Client first = new Client().watches(from(0)).begun();
        cluster.put("1");
        cluster.put("2");
        assertEquals(List.of("1", "2"), first.values(2));
        assertEquals(List.of("2"), new Client().watches(from(3)).begun().values(1));
        settle();
        assertEquals(1, cluster.watches());
        assertEquals(List.of("1", "2"), new Client().watches(from(1)).begun().values(2));
        assertEquals(2, cluster.watches());
    }

    @Test
    void aMemberChecksEveryNewWatcher() {
        Client first = new Client().watches(from(0)).begun();
        cluster.put("1");
        assertEquals(List.of("1"), first.values(1));
        cluster.forgetTokens();
        for (long start : List.of(0L, 2L, 3L)) {
            assertEquals("invalid auth token",
                    new Client().watches(from(start)).next().getCancelReason());
        }
    }

    @Test
    void aClientMustReconnectIfTheNextMemberRefusesItsToken() {
        Client client = new Client().watches(from(0)).begun();
        cluster.forgetTokens();
        cluster.fail();
        assertEquals(StatusCode.UNAVAILABLE,
                assertInstanceOf(KvException.class, client.received.take()).status());
    }

    @Test
    void continuesAtAnotherMemberWithoutALostEvent() {
        Client client = new Client().watches(from(0)).begun();
        cluster.put("1");
        assertEquals(List.of("1"), client.values(1));
        cluster.fail();
        cluster.put("2");
        cluster.put("3");
        assertEquals(List.of("2", "3"), client.values(2));
    }

    @Test
    void aQuietWatchSurvivesACompactionAndTheLossOfItsMember() {
        final Client plain = new Client().watches(from(0)).begun();
        Client asking = new Client().watches(from(0).setProgressNotify(true)).begun();
        cluster.compact();
        assertEquals(11, asking.next().getHeader().getRevision());
        cluster.fail();
        cluster.put("1");
        assertEquals(1, plain.next().getEventsCount());
    }

    @Test
    void aSlowClientContinuesAboveACompactionWithoutQueuedProgress() throws Exception {
        Client slow = new Client().watches(from(0).setProgressNotify(true)).begun();
        slow.received.read(false);
        cluster.compact();
        cluster.put("1");
        settle();
        slow.received.read(true);
        assertEquals(1, slow.next().getEventsCount());
    }

    @Test
    void aSlowClientMissesNothing() throws Exception {
        Client fast = new Client().watches(from(0)).begun();
        Client slow = new Client().watches(from(0)).begun();
        settle();
        slow.received.read(false);
        for (int i = 0; i < 5; i++) {
            cluster.put("" + i);
        }
        assertEquals(List.of("0", "1", "2", "3", "4"), fast.values(5));
        settle();
        assertEquals(0, slow.received.waiting());
        slow.received.read(true);
        assertEquals(List.of("0", "1", "2", "3", "4"), slow.values(5));
    }

    @Test
    void sendsOnlyWhatTheClientWants() {
        Client client = new Client().watches(from(0).addFilters(FilterType.NOPUT)).begun();
        client.watches(from(0).setWatchId(7)).begun();
        cluster.put("1");
        WatchResponse response = client.next();
        assertEquals(7, response.getWatchId());
        assertEquals(0, client.received.waiting());
    }

    @Test
    void confirmsProgressAfterAllEvents() {
        Client client = new Client().watches(from(0)).begun();
        cluster.put("1");
        client.requests.next(WatchRequest.newBuilder().setProgressRequest(
                WatchProgressRequest.getDefaultInstance()).build());
        assertEquals(List.of("1"), client.values(1));
        WatchResponse progress = client.next();
        assertEquals(-1, progress.getWatchId());
        assertEquals(2, progress.getHeader().getRevision());
    }

    @Test
    void endsTheWatchOfTheLastClient() throws Exception {
        Client one = new Client().watches(from(0)).begun();
        Client two = new Client().watches(from(0)).begun();
        one.requests.next(WatchRequest.newBuilder().setCancelRequest(
                WatchCancelRequest.newBuilder().setWatchId(0)).build());
        assertTrue(one.next().getCanceled());
        assertEquals(1, cluster.watches());
        two.call.cancel();
        settle();
        assertEquals(0, cluster.watches());
    }
}
