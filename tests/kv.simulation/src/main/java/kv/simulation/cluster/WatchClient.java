package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.simulation.checker.WatchChecker;
import kv.simulation.world.SimulatedCall;

/// A client that watches one key or all keys from the first revision on. It changes between members
/// and sometimes stops reading.
final class WatchClient {

    /// A key that nobody writes. Its watcher sends no progress requests, so it depends on the
    /// notifications at compactions.
    static final ByteString QUIET_KEY = ByteString.copyFromUtf8("quiet");

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Cluster cluster;
    private final SplittableRandom random;
    private final ByteString only;
    private final WatchChecker checker;
    private Machine machine;
    private long life;
    private Stream stream;
    private boolean steady;

    /// @param only the watched key; if empty, all keys are watched
    WatchClient(Cluster cluster, String name, ByteString only) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.only = only;
        this.checker = new WatchChecker(
                cluster.world(), cluster.checkers().committedLog().model(), name,
                key -> only.isEmpty() || key.equals(only));
        look();
    }

    WatchChecker checker() {
        return checker;
    }

    /// From now on, the client keeps its connection and reads all responses.
    void settle() {
        steady = true;
    }

    private void look() {
        boolean lost = machine == null || !machine.up() || machine.life() != life
                || stream.ended;
        if (lost || !steady && random.nextInt(100) == 0) {
            connect();
        } else if (!only.equals(QUIET_KEY) && random.nextInt(10) == 0) {
            stream.sink.next(WatchRequest.newBuilder().setProgressRequest(
                    kv.api.pb.etcdserverpb.WatchProgressRequest.getDefaultInstance()).build());
        }
        if (stream != null && !stream.ended && machine.up() && machine.life() == life) {
            stream.listen(steady || random.nextInt(3) > 0);
        }
        cluster.world().timeline().after(LOOK_NS + random.nextLong(LOOK_NS), this::look);
    }

    private void connect() {
        if (stream != null) {
            stream.ended = true;
        }
        machine = cluster.anyUp(random);
        if (machine == null) {
            return;
        }
        life = machine.life();
        stream = new Stream();
        try {
            stream.sink = cluster.services(machine).find(WatchService.class).orElseThrow()
                    .watch(stream.call(machine), stream);
        } catch (KvException atLearner) {
            stream.fail(atLearner);
            return;
        }
        stream.withPrevs = random.nextBoolean();
        stream.sink.next(WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder()
                        .setKey(only.isEmpty() ? ZERO : only)
                        .setRangeEnd(only.isEmpty() ? ZERO : ByteString.EMPTY)
                        .setPrevKv(stream.withPrevs)
                        .setProgressNotify(true)
                        .setStartRevision(checker.next())).build());
    }

    /// One watch stream. Responses arrive after a short delay, in order; those of an ended stream
    /// are dropped.
    private final class Stream implements ReplyStream<WatchResponse> {

        private final ArrayDeque<WatchResponse> arriving = new ArrayDeque<>();
        private RequestSink<WatchRequest> sink;
        private Runnable action = () -> { };
        private boolean listens = true;
        private boolean withPrevs;
        private boolean ended;

        SimulatedCall call(Machine at) {
            return new SimulatedCall(at.running().loop());
        }

        void listen(boolean now) {
            boolean begins = now && !listens;
            listens = now;
            if (begins) {
                machine.running().loop().execute(action);
            }
        }

        @Override
        public boolean ready() {
            return listens;
        }

        @Override
        public void onReady(Runnable whenReady) {
            action = whenReady;
        }

        @Override
        public void next(WatchResponse message) {
            arriving.add(message);
            cluster.world().timeline().after(LOOK_NS / 100, () -> hear(arriving.remove()));
        }

        private void hear(WatchResponse message) {
            if (ended) {
                return;
            }
            checker.hears(message, withPrevs);
            ended |= message.getCanceled();
        }

        @Override
        public void complete() {
            ended = true;
        }

        @Override
        public void fail(KvException refusal) {
            ended = true;
        }
    }
}
