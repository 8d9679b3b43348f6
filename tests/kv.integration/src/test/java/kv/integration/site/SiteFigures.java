package kv.integration.site;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.harness.Await;
import kv.harness.RpcClient;

/// Prints what the standby costs the voters, and how soon it has a write. Asserts no time.
record SiteFigures(SiteMembers members) {

    private static final int PUTS = 1_000;
    private static final int LARGE_BYTES = 100_000;

    /// Measures one client's puts at the leader, after as many puts to warm up.
    void printPutLatency(String condition) throws IOException {
        members.moveLeaderTo("m1");
        long[] timesNs = new long[PUTS];
        try (RpcClient leader = members.connect("m1")) {
            for (int i = 0; i < 2 * PUTS; i++) {
                long startNs = System.nanoTime();
                leader.put("/load", new byte[256]);
                timesNs[i % PUTS] = System.nanoTime() - startNs;
            }
        }
        print("a put " + condition, timesNs);
    }

    void printReplicationDelay() throws IOException {
        long[] timesNs = new long[50];
        RangeRequest.Builder localRead = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/load")).setSerializable(true);
        try (RpcClient leader = members.connect("m1"); RpcClient standby = members.connect("s1")) {
            standby.get("/load");
            for (int i = 0; i < timesNs.length; i++) {
                long revision = leader.put("/load", "x");
                long startNs = System.nanoTime();
                while (standby.range(localRead).getHeader().getRevision() < revision) {
                    Await.pause(2);
                }
                timesNs[i] = System.nanoTime() - startNs;
            }
        }
        print("from a put's response until the standby has the put", timesNs);
    }

    void printLargeWriteRate() throws IOException {
        var writtenBytes = new AtomicLong();
        long startMs = SiteNetwork.nowMs();
        try (RpcClient standby = members.connect("s1");
                ExecutorService writers = Executors.newFixedThreadPool(30)) {
            for (int i = 0; i < 150; i++) {
                writers.execute(() -> {
                    standby.put("/load", new byte[LARGE_BYTES]);
                    writtenBytes.addAndGet(LARGE_BYTES);
                });
            }
        }
        System.out.printf("large writes through the standby: %.1f MB/s%n",
                writtenBytes.get() / 1e3 / (SiteNetwork.nowMs() - startMs));
    }

    private static void print(String what, long[] timesNs) {
        Arrays.sort(timesNs);
        System.out.printf("%s: p50 %.1f ms, p99 %.1f ms%n", what,
                timesNs[timesNs.length / 2] / 1e6, timesNs[timesNs.length * 99 / 100] / 1e6);
    }
}
