package kv.bench.large;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.service.WatchService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LastingWatch;

/// Measures a server with many watchers, each of a range of its own. Used by one thread.
record WatchersTrial(Sizes sizes, Contest.Turn turn) {

    private static final int PER_STREAM = 1_000;
    private static final ByteString RANGE_SUFFIX = ByteString.copyFromUtf8("~");

    void run() throws IOException, InterruptedException {
        KeySpace space = sizes.space(sizes.watchers);
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = Clients.connect(server.endpoint(), Sizes.CONNECTIONS)) {
                List<LastingWatch> streams = new ArrayList<>();
                for (int first = 0; first < space.keys(); first += PER_STREAM) {
                    streams.add(watch(clients.caller(first / PER_STREAM).services()
                            .find(WatchService.class).orElseThrow(), space, first));
                }
                sizes.puts(clients, space);
                streams.forEach(LastingWatch::requireOpen);
                turn.read(Measure.WATCHERS_RSS, server.costs().rssMegabytes());
                turn.read(Measure.WATCHERS_PAUSE, server.longestPauseMs());
            }
        }
    }

    /// Opens a stream with watchers for the keys from `first` on.
    private static LastingWatch watch(WatchService service, KeySpace space, int first) {
        List<WatchCreateRequest> watchers = IntStream.range(first, space.keys()).limit(PER_STREAM)
                .mapToObj(space::key).map(key -> WatchCreateRequest.newBuilder()
                        .setKey(key).setRangeEnd(key.concat(RANGE_SUFFIX)).build()).toList();
        return LastingWatch.open(service, watchers, _ -> { });
    }
}
