package kv.integration.drill;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.PutRequest;

/// Writes new keys to all members in rotation while a step runs, and remembers which writes were
/// acknowledged.
final class LedgerWriter {

    /// The prefix of the written keys. It sorts before the keys of [DrillCalls], whose ranges may
    /// have no end.
    static final String PREFIX = "a/";


    private final DrilledCluster cluster;
    private final Set<String> acknowledgedKeys = new ConcurrentSkipListSet<>();
    private final AtomicInteger keyCount = new AtomicInteger();
    private CompletableFuture<Void> writer = CompletableFuture.completedFuture(null);
    private volatile boolean writing;

    LedgerWriter(DrilledCluster cluster) {
        this.cluster = cluster;
    }

    void resume() {
        writing = true;
        writer = CompletableFuture.runAsync(this::writeUntilPaused, Thread::startVirtualThread);
    }

    /// Stops writing, and waits for the last write.
    ///
    /// @return whether the writer was running before this call
    boolean pause() {
        boolean was = writing;
        writing = false;
        writer.join();
        return was;
    }

    /// Writes one key, and returns whether that was acknowledged.
    boolean write(DrilledMember at) {
        String key = PREFIX + keyCount.incrementAndGet();
        try {
            cluster.client.send(at,
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
            return acknowledgedKeys.add(key);
        } catch (StatusRuntimeException failure) {
            return false;
        }
    }

    Set<String> acknowledgedKeys() {
        return acknowledgedKeys;
    }

    private void writeUntilPaused() {
        for (int turn = 0; writing; turn++) {
            List<DrilledMember> serving = cluster.servingMembers();
            if (!serving.isEmpty()) {
                write(serving.get(turn % serving.size()));
            }
            DrilledCluster.backOff(turn);
        }
    }
}
