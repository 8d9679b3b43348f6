package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.api.service.WatchService;
import kv.simulation.world.SimulatedCall;

/// A client that watches a key at one machine whenever its member is ready, and reads each response
/// at once. Checks that no compaction cancels the watch, unless the member has received a snapshot
/// or was short of memory.
final class PromptWatcher {

    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Cluster cluster;
    private final Machine machine;
    private Stream stream;

    PromptWatcher(Cluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
        poll();
    }

    private void poll() {
        boolean lost = stream == null || stream.ended || stream.life != machine.life();
        if (lost && machine.ready()) {
            connect();
        }
        cluster.world().timeline().after(POLL_INTERVAL_NS, this::poll);
    }

    private void connect() {
        stream = new Stream();
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k0")).setPrevKv(machine.number() % 2 == 1);
        try {
            cluster.services(machine).find(WatchService.class).orElseThrow()
                    .watch(new SimulatedCall(machine.running().loop()), stream)
                    .next(WatchRequest.newBuilder().setCreateRequest(create).build());
        } catch (KvException atLearner) {
            stream.fail(atLearner);
        }
    }

    /// An object that changes when a snapshot replaces the member's state.
    private Object stateIdentity() {
        return machine.running().member().state().store().committer();
    }

    private final class Stream implements ReplyStream<WatchResponse> {

        private final long life = machine.life();
        private final long openedNs = cluster.world().timeline().elapsedNs();
        private final Object firstState = stateIdentity();
        private boolean ended;

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // this stream is always ready
        }

        @Override
        public void next(WatchResponse message) {
            ended |= message.getCanceled();
            cluster.world().invariants().require(message.getCompactRevision() == 0
                    || stateIdentity() != firstState
                    || cluster.checkers().memory().hasExceededShare(machine.number(), openedNs),
                    "prompt watchers", () -> "m" + machine.number() + " cancels a watcher whose"
                            + " client reads at once, for the compaction of revision "
                            + message.getCompactRevision());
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
