package kv.member.service;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest.FilterType;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.api.spi.authentication.Identity;
import kv.api.spi.protocol.ProtocolLimits;
import kv.member.call.StreamLogin;
import kv.member.call.TrackedCall;
import kv.member.call.traffic.OpenWatches;
import kv.member.call.traffic.TrafficCounts;
import kv.member.loop.Clock;
import kv.store.memory.MemberMemory;
import kv.store.mvcc.ReadView;
import kv.store.range.Interval;
import kv.store.watch.ReadRights;
import kv.store.watch.WatchFeed;
import kv.store.watch.WatchHub;
import kv.store.watch.WatchLimits;
import kv.store.watch.WatchOptions;
import kv.store.watch.WatchStream;
import kv.store.watch.event.PrevReader;

/// `etcdserverpb.Watch`: decodes requests and passes them to the watch hub of the connection's
/// event loop, which owns the watchers. Any event loop.
public final class MemberWatch implements WatchService {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final WatchFeed feed;
    private final ServiceContext context;
    private final WatchHub.Shared shared;
    private final boolean reportsToAll;
    private final OpenWatches open = new OpenWatches();
    private final Map<Executor, WatchHub> hubs = new ConcurrentHashMap<>();

    /// @param reportsToAll `--watch-progress-notify-all`
    public MemberWatch(WatchFeed feed, ServiceContext context, Clock clock, WatchLimits limits,
            boolean reportsToAll) {
        this.reportsToAll = reportsToAll;
        this.feed = feed;
        this.context = context;
        ReadPool pool = context.pool();
        // A stream's live watchers wait for its catch-up from the ring, so that must not wait for
        // the scans of other clients.
        shared = new WatchHub.Shared(pool.threads(ReadLane.WATCH),
                new PrevReader(pool.threads(ReadLane.SHORT)),
                new PrevReader(pool.threads(ReadLane.PREVIOUS)), clock::nowNs,
                (loop, delayNs, task) -> schedule(clock, loop, delayNs, task), limits);
    }

    /// Netty's event loops have timers, which end with the loop. The event loop of a plugin or a
    /// simulation may be a plain executor.
    private static void schedule(Clock clock, Executor loop, long delayNs, Runnable task) {
        if (loop instanceof ScheduledExecutorService timers) {
            // The future of a scheduled task would hide an exception from the log.
            timers.schedule(() -> loop.execute(task), delayNs, TimeUnit.NANOSECONDS);
        } else {
            clock.after(TimeUnit.NANOSECONDS.toMillis(delayNs) + 1, () -> loop.execute(task));
        }
    }

    /// Creates the limits of a server.
    ///
    /// @param maxRequestBytes `--max-request-bytes`; larger responses are split if the client
    ///        allows it
    /// @param progressNs `--watch-progress-notify-interval`
    public static WatchLimits limits(int maxRequestBytes, long progressNs, MemberMemory memory) {
        return new WatchLimits(
                maxRequestBytes + ProtocolLimits.GRPC_OVERHEAD_BYTES, progressNs, memory);
    }

    @Override
    public RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply) {
        WatchHub hub = hubs.computeIfAbsent(
                call.loop(), loop -> new WatchHub(feed, loop, shared));
        TrackedCall tracked = TrackedCall.of(call);
        var login = new StreamLogin(context.view());
        WatchStream stream = hub.open(reply, tracked::maySendEvents, context.holder(call),
                call.internal() ? () -> ReadRights.UNRESTRICTED : login::rights);
        Runnable closed = call.internal() ? () -> { } : open.add(call, context.user(call), stream);
        call.onCancel(() -> {
            closed.run();
            stream.close();
        });
        return new Requests(tracked, login, stream, context, reportsToAll);
    }

    /// See [OpenWatches#countWatchers()].
    public TrafficCounts count() {
        return open.countWatchers();
    }

    /// Handles the requests of one client stream in order. Events continue after the client has
    /// closed its sending side.
    private record Requests(TrackedCall call, StreamLogin login, WatchStream stream,
            ServiceContext context, boolean reportsToAll) implements RequestSink<WatchRequest> {

        @Override
        public void next(WatchRequest request) {
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> stream.progress();
                case REQUESTUNION_NOT_SET -> {
                    // other requests are ignored, as in etcd
                }
            }
        }

        private void create(WatchCreateRequest request) {
            ByteString key = request.getKey().isEmpty() ? ZERO : request.getKey();
            try {
                call.checkLimits();
                if (request.getStartRevision() >= 0) {
                    admit(key, request.getRangeEnd());
                }
            } catch (KvException refusal) {
                stream.refuse(WatchStream.reason(refusal));
                return;
            }
            List<FilterType> filters = request.getFiltersList();
            stream.create(request.getWatchId(), new WatchOptions(
                    Interval.of(key, request.getRangeEnd()), request.getStartRevision(),
                    !filters.contains(FilterType.NOPUT), !filters.contains(FilterType.NODELETE),
                    request.getPrevKv(), request.getProgressNotify(), request.getFragment(),
                    reportsToAll || request.getProgressNotify()));
        }

        private void admit(ByteString key, ByteString rangeEnd) {
            ReadView now = context.view().get();
            Identity caller = context.callers().identify(call);
            now.access(caller).read(key, rangeEnd);
            if (stream.size() == 0) {
                login.begin(caller, now.users());
            } else {
                login.follow(now.users());
            }
        }

        /// Whether to read more requests. False while the client does not accept the responses.
        @Override
        public boolean takesMore() {
            return stream.hasRoom();
        }

        @Override
        public void halfClosed() {
            // nothing to do: events are still sent
        }

        @Override
        public boolean outlivesRequests() {
            return true;
        }
    }
}
