package kv.bench.calls;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.process.CpuSample;

/// Measures the CPU time that a process needs for one call of a load. Used by one thread.
///
/// @param clients how many clients a concurrent load has
record LoadMeter(int clients, Duration warmup, Duration time, long seed) {

    /// A process without Java has nothing to compile, and gets this part of the warm-up.
    private static final int NATIVE_WARMUP_DIVISOR = 5;
    private static final long QUIET_MS = 20;
    /// A process is quiet while it uses less than this part of a core.
    private static final double QUIET_SHARE = 0.15;
    private static final Duration MAX_WORK_AFTER_LOAD = Duration.ofSeconds(10);

    void measure(Load load, ServerProcess process, Connections connections, Contest.Turn turn)
            throws IOException, InterruptedException {
        var picks = new AtomicLong(new SplittableRandom(seed + load.name().hashCode()).nextInt());
        List<Client> all = IntStream.range(0, load.concurrent() ? clients : 1)
                .mapToObj(number -> new Client(connections, number, picks)).toList();
        try {
            boolean compiles = !process.costs().compilerNanos().isEmpty();
            repeat(load, all, compiles ? warmup : warmup.dividedBy(NATIVE_WARMUP_DIVISOR));
            CpuSample before = awaitQuiet(process);
            long calls = repeat(load, all, time);
            CpuSample after = awaitQuiet(process);
            turn.read(load.name(), load.target(), after.workNsSince(before) / 1e3 / calls,
                    after.allNsSince(before) / 1e3 / calls);
        } finally {
            for (Client client : all) {
                client.close();
            }
        }
    }

    /// Waits for the work that a load has left behind, so that it counts for that load.
    static CpuSample awaitQuiet(ServerProcess process) throws InterruptedException {
        long endNs = System.nanoTime() + MAX_WORK_AFTER_LOAD.toNanos();
        CpuSample last = CpuSample.of(process.costs());
        while (true) {
            process.pause(QUIET_MS);
            CpuSample now = CpuSample.of(process.costs());
            if (now.workNsSince(last) < QUIET_SHARE * QUIET_MS * 1e6
                    || System.nanoTime() - endNs > 0) {
                return now;
            }
            last = now;
        }
    }

    /// Lets each client call until the time is over, but at least once. Counts the calls.
    static long repeat(Load load, List<Client> clients, Duration time)
            throws IOException, InterruptedException {
        long endNs = System.nanoTime() + time.toNanos();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients.size())) {
            long calls = 0;
            for (Future<Long> ofClient : clients.stream()
                    .map(client -> threads.submit(() -> repeat(load, client, endNs))).toList()) {
                calls += ofClient.get();
            }
            return calls;
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause().toString(), failure.getCause());
        }
    }

    private static long repeat(Load load, Client client, long endNs)
            throws IOException, InterruptedException {
        long calls = 0;
        do {
            load.call().make(client);
            calls++;
        } while (System.nanoTime() - endNs < 0);
        return calls;
    }
}
