package kv.bench.distance;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.client.ClientTls;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.pods.ApiServerConnections;
import kv.bench.process.ReadDelay;

/// Measures a small put at one member of kvd, while other clients replace values that are not in
/// memory and ask for the previous ones. etcd maps its file, so its reads cannot be delayed.
record SlowVolumeTrial(Duration time, Contest.Turn turn) {

    private static final KeySpace VALUES = new KeySpace(10_000, 16, 8192);
    private static final int CLIENTS = 32;

    void run() throws IOException, InterruptedException {
        try (var server =
                new ServerProcess(turn.binary(), Files.createDirectories(turn.directory()))) {
            server.start();
            try (Clients writer = Clients.connect(server.endpoint(), 1)) {
                new BulkLoad(writer, turn.progress()).keys(VALUES);
            }
            server.stop();
            server.start();
            try (var delay = new ReadDelay(server.costs().pid());
                    var connections =
                            new ApiServerConnections(List.of(server.endpoint()), ClientTls.NONE)) {
                turn.read(Measure.VOLUMES_COLD, measure(new ClosedLoop(connections, time)));
                delay.requireActive();
            }
        }
        Contest.wipe(turn.directory());
    }

    private static double measure(ClosedLoop loop) {
        var replacements = CompletableFuture.runAsync(() -> loop.medianMs(CLIENTS, "KV/Put",
                number -> PutRequest.newBuilder().setPrevKv(true)
                        .setKey(VALUES.key(number % VALUES.keys())).build()));
        double ms = loop.medianMs(1, "KV/Put", DistanceTrial.puts(new KeySpace(1, 8, 256)));
        replacements.join();
        return ms;
    }
}
