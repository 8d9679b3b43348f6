package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.wire.Changes;
import kv.integration.wire.History;
import kv.integration.wire.History.Change;
import kv.integration.wire.ObservedEvents;
import kv.integration.wire.RecordingClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Several clients get, put, delete, and compare and swap a few keys on a server that is killed
/// repeatedly. Finally, a watcher reads the complete history. All responses must be consistent with
/// it. So must the events of another watcher, which continued after each kill and must have
/// received every event once and in order. `-Dkvd.lives=N` sets the number of server starts,
/// `-Dkvd.seed=N` repeats the random choices.
@Tag("slow")
@Timeout(600)
@Tag("faults")
class LinearizabilityIT {

    private static final int LIVES = Integer.getInteger("kvd.lives", 2);
    private static final int CLIENTS = 8;
    private static final int MIN_ANSWERS = 100;
    private static final int MAX_ANSWERS = 600;

    private final History history = new History();
    private final ObservedEvents told = new ObservedEvents();
    private volatile CountDownLatch life;

    @Test
    void isLinearizable(@TempDir Path directory)
            throws IOException, InterruptedException {
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("LinearizabilityIT: seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int life = 0; life < LIVES; life++) {
            try (ProcessMember server = ProcessMember.kvd(directory).start()) {
                loadAndKill(server, random);
            }
        }
        try (ProcessMember server = ProcessMember.kvd(directory).start()) {
            List<Change> changes = Changes.of(server.clientUrl());
            List<String> contradictions = history.violations(changes);
            contradictions.addAll(told.violations(changes));
            System.out.println("LinearizabilityIT: " + history.size() + " responses and "
                    + told.size() + " events in " + LIVES + " server starts");
            assertEquals(List.of(), contradictions, "seed " + seed);
        }
    }

    private void loadAndKill(ProcessMember server, SplittableRandom random)
            throws IOException, InterruptedException {
        life = new CountDownLatch(random.nextInt(MIN_ANSWERS, MAX_ANSWERS));
        RpcClient rpc = server.rpc();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            told.goOn(rpc);
            for (int client = 0; client < CLIENTS; client++) {
                SplittableRandom choices = random.split();
                clients.execute(() -> askUntilRefused(rpc, choices));
            }
            life.await();
            server.kill();
        }
    }

    private void askUntilRefused(RpcClient rpc, SplittableRandom random) {
        RecordingClient client = new RecordingClient(history, random, () -> life.countDown());
        try {
            while (true) {
                client.step(rpc);
            }
        } catch (StatusRuntimeException killed) {
            // The server was killed. The result of the last request is unknown, so it is not part
            // of the history.
        }
    }
}
