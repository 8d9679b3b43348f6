package kv.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WatchSessionTest {

    private static final KvException LOST =
            new KvException(StatusCode.UNAVAILABLE, "Connection reset by peer");

    private final List<Long> revisions = new ArrayList<>();
    private final List<Long> notifiedIds = new ArrayList<>();
    private final BlockingQueue<ReplyStream<WatchResponse>> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<WatchCreateRequest> created = new LinkedBlockingQueue<>();
    private final Connection connection = new Connection(options -> new Session());

    private final WatchSession.Listener listener = new WatchSession.Listener() {
        @Override
        public void events(WatchResponse answer) {
            answer.getEventsList().forEach(event -> revisions.add(event.getKv().getModRevision()));
        }

        @Override
        public void progress(WatchResponse answer) {
            notifiedIds.add(answer.getWatchId());
        }

        @Override
        public void canceled(WatchResponse answer) {
            // ignored: the test only looks at events
        }
    };

    /// A session whose watch streams the test controls.
    private final class Session implements ClientSession {

        @Override
        public Services services() {
            return Services.none().with(WatchService.class, this::watch);
        }

        private RequestSink<WatchRequest> watch(
                CallContext call, ReplyStream<WatchResponse> responses) {
            call.onCancel(() -> responses.fail(new KvException(StatusCode.CANCELED, "canceled")));
            streams.add(responses);
            return new RequestSink<>() {
                @Override
                public void next(WatchRequest request) {
                    created.add(request.getCreateRequest());
                }

                @Override
                public void halfClosed() {
                    // not used: a watch has no single response
                }
            };
        }

        @Override
        public Services servicesOf(String endpoint) {
            return services();
        }

        @Override
        public boolean awaitConnected() {
            return true;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    private WatchSession watch() {
        connection.target(ClientOptions.to(List.of("127.0.0.1:1")), Duration.ofSeconds(1));
        WatchSession session = new WatchSession(connection, listener);
        session.watch(WatchCreateRequest.getDefaultInstance());
        return session;
    }

    private static WatchResponse response(long headerRevision, long... events) {
        WatchResponse.Builder response = WatchResponse.newBuilder().setWatchId(1)
                .setHeader(ResponseHeader.newBuilder().setRevision(headerRevision))
                .setCreated(events.length == 0);
        for (long revision : events) {
            response.addEvents(Event.newBuilder().setKv(
                    KeyValue.newBuilder().setModRevision(revision)));
        }
        return response.build();
    }

    @Test
    void continuesOnAnotherServer() throws InterruptedException {
        try (WatchSession session = watch()) {
            assertEquals(0, created.take().getStartRevision());
            ReplyStream<WatchResponse> first = streams.take();
            first.next(response(4));
            first.fail(LOST);

            assertEquals(5, created.take().getStartRevision());
            ReplyStream<WatchResponse> second = streams.take();
            second.fail(LOST);
            ReplyStream<WatchResponse> third = streams.take();
            assertEquals(5, created.take().getStartRevision());
            third.next(response(9));
            third.next(response(9, 6, 7));
            third.complete();

            assertEquals(8, created.take().getStartRevision());
            streams.take().next(response(9, 9));
            connection.cancel();
            session.await();
        }
        assertEquals(List.of(6L, 7L, 9L), revisions);
    }

    @Test
    void resumesAfterProgressButPassesOnOnlyRequestedProgress() throws InterruptedException {
        try (WatchSession session = watch()) {
            assertTrue(created.take().getProgressNotify());
            session.watch(WatchCreateRequest.newBuilder()
                    .setProgressNotify(true).setStartRevision(50).build());
            assertTrue(created.isEmpty(), "one creation at a time");
            ReplyStream<WatchResponse> first = streams.take();
            // Like etcd's proxy, this server counts its own ids from 0.
            first.next(response(4).toBuilder().setWatchId(0).build());
            created.take();
            first.next(response(4));
            for (long id : List.of(0L, 1L, -1L)) {
                first.next(response(9).toBuilder().setCreated(false).setWatchId(id).build());
            }
            first.fail(LOST);
            assertEquals(10, created.take().getStartRevision());
            streams.take().next(response(9));
            assertEquals(50, created.take().getStartRevision());
        }
        assertEquals(List.of(2L, -1L), notifiedIds);
    }

    @Test
    void reportsAServerThatWasNeverReached() throws InterruptedException {
        try (WatchSession session = watch()) {
            streams.take().fail(LOST);
            assertEquals(LOST, assertThrows(CommandFailure.class, session::await).getCause());
        }
    }

    @Test
    void continuesAfterAProxyHasCanceledTheStream() throws InterruptedException {
        try (WatchSession _ = watch()) {
            created.take();
            for (StatusCode status : List.of(StatusCode.CANCELED, StatusCode.UNKNOWN)) {
                ReplyStream<WatchResponse> stream = streams.take();
                stream.next(response(4));
                stream.fail(new KvException(status, "context canceled"));
                assertEquals(5, created.take().getStartRevision());
            }
        }
    }
}
