package kv.bench.large;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.KvService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadResult;
import kv.client.call.Caller;

/// Measures a server with gigabytes of large values. Each key is written twice, so half of the data
/// is history. Used by one thread.
record ValuesTrial(Sizes sizes, Contest.Turn turn) {

    private static final int VALUE_BYTES = 4096;

    void run() throws IOException, InterruptedException {
        int keys = Math.toIntExact(((long) sizes.gigabytes << 30) / VALUE_BYTES / 2);
        KeySpace space = new KeySpace(keys, Sizes.KEY_BYTES, VALUE_BYTES, sizes.random);
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = Clients.connect(server.endpoint(), Sizes.CONNECTIONS)) {
                BulkLoad load = new BulkLoad(clients, turn.progress());
                load.keys(space);
                load.keys(space);
            }
            turn.read(Measure.DATA_RSS, sizes.idleMegabytes(server));
            turn.read(Measure.DATA_DISK, server.diskMegabytes());
            server.stop();
            turn.read(Measure.DATA_RESTART, server.start());
            Sizes.killAfterPuts(server, space);
            turn.read(Measure.DATA_RESTART_KILLED, server.start());
            try (Clients clients = Clients.connect(server.endpoint(), Sizes.CONNECTIONS)) {
                turn.read(Measure.DATA_PUT_P99, sizes.puts(clients, space).millisAt(99));
                compact(clients, space);
            }
        }
    }

    private void compact(Clients clients, KeySpace space) {
        Caller caller = clients.caller(0);
        long revision = caller.ask(KvService.class, KvService::range,
                RangeRequest.newBuilder().setKey(space.key(0)).build()).getHeader().getRevision();
        CompletableFuture<?> compaction = CompletableFuture.runAsync(() -> caller.ask(
                KvService.class, KvService::compact,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()));
        LoadResult puts = sizes.putsUntil(clients, space, compaction::isDone);
        compaction.join();
        turn.read(Measure.DATA_COMPACTION, puts.seconds());
        turn.read(Measure.DATA_COMPACTION_PUT_P99, puts.millisAt(99));
    }
}
