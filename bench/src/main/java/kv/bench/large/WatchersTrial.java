package kv.bench.large;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;

/// Measures a server with many watchers, each of a range of its own. Used by one thread.
record WatchersTrial(Sizes sizes, Contest.Turn turn) {

    private static final int PER_STREAM = 1_000;
    private static final ByteString RANGE_SUFFIX = ByteString.copyFromUtf8("~");

    void run() throws IOException, InterruptedException {
        KeySpace space = sizes.space(sizes.watchers);
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = Clients.connect(server.endpoint(), Sizes.CONNECTIONS)) {
                for (int first = 0; first < space.keys(); first += PER_STREAM) {
                    watch(clients.caller(first / PER_STREAM).services()
                            .find(WatchService.class).orElseThrow(), space, first);
                }
                sizes.puts(clients, space);
                turn.read(Measure.WATCHERS_RSS, server.costs().rssMegabytes());
                turn.read(Measure.WATCHERS_PAUSE, server.longestPauseMs());
            }
        }
    }

    /// Opens a stream with watchers for the keys from `first` on.
    private static void watch(WatchService service, KeySpace space, int first) {
        int count = Math.min(PER_STREAM, space.keys() - first);
        Responses responses = new Responses(new AtomicInteger(count), new CompletableFuture<>());
        RequestSink<WatchRequest> requests = service.watch(ClientCall.unlimited(), responses);
        for (int number = first; number < first + count; number++) {
            ByteString key = space.key(number);
            requests.next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(key).setRangeEnd(key.concat(RANGE_SUFFIX))).build());
        }
        responses.created().join();
    }

    /// Reports when all watchers of a stream are created, and ignores their events.
    private record Responses(AtomicInteger missing, CompletableFuture<Void> created)
            implements ReplyStream<WatchResponse> {

        @Override
        public void next(WatchResponse response) {
            if (response.getCreated() && missing.decrementAndGet() == 0) {
                created.complete(null);
            }
        }

        @Override
        public void complete() {
            created.completeExceptionally(new IllegalStateException("a watch stream has ended"));
        }

        @Override
        public void fail(KvException refusal) {
            created.completeExceptionally(refusal);
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            action.run();
        }
    }
}
