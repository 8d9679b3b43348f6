package kv.bench.load;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import kv.api.KvException;
import org.HdrHistogram.Recorder;

/// Sends the requests of a plan. An instance is used for one run. The calling thread controls the
/// rate and waits; responses arrive on the event loops of the connections.
public final class LoadRun {

    private static final int DIGITS = 3;

    private final Clients clients;
    private final LoadPlan plan;
    private final Recorder recorder = new Recorder(DIGITS);
    private final AtomicLong failures = new AtomicLong();
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private final Semaphore free;
    private volatile boolean counting;
    private volatile boolean ended;

    private LoadRun(Clients clients, LoadPlan plan) {
        this.clients = clients;
        this.plan = plan;
        this.free = new Semaphore(plan.clients());
    }

    /// Runs a plan to its end. Calls `onCounting` after the warm-up.
    public static LoadResult of(Clients clients, LoadPlan plan, Runnable onCounting) {
        return run(clients, plan, onCounting, () -> true);
    }

    /// Runs a plan, and extends it by its duration again and again until `done` is true.
    public static LoadResult until(Clients clients, LoadPlan plan, BooleanSupplier done) {
        return run(clients, plan, () -> { }, done);
    }

    private static LoadResult run(
            Clients clients, LoadPlan plan, Runnable onCounting, BooleanSupplier done) {
        LoadRun run = new LoadRun(clients, plan);
        Pace pace = plan.rate() > 0 ? run.new OpenLoop() : run.new ClosedLoop();
        pace.until(plan.warmup());
        onCounting.run();
        run.counting = true;
        long from = System.nanoTime();
        do {
            pace.until(plan.duration());
        } while (!done.getAsBoolean());
        run.counting = false;
        double seconds = (System.nanoTime() - from) / 1e9;
        run.ended = true;
        run.free.acquireUninterruptibly(plan.clients());
        return run.result(seconds);
    }

    /// Writes each key of `space` once, with `inFlight` concurrent requests.
    public static void fill(Clients clients, KeySpace space, int inFlight) {
        repeat(clients, Operation.PUT, space, inFlight, space.keys());
    }

    /// Sends `count` requests, with `inFlight` concurrent ones. They use the keys of `space` in
    /// turn.
    public static void repeat(
            Clients clients, Operation operation, KeySpace space, int inFlight, int count) {
        send(clients, operation, space, inFlight, count, request -> request % space.keys());
    }

    /// Like [#repeat], but each request uses a random key.
    public static void scatter(
            Clients clients, Operation operation, KeySpace space, int inFlight, int count) {
        send(clients, operation, space, inFlight, count,
                request -> ThreadLocalRandom.current().nextInt(space.keys()));
    }

    private static void send(Clients clients, Operation operation, KeySpace space, int inFlight,
            int count, IntUnaryOperator keyOfRequest) {
        AtomicInteger left = new AtomicInteger(count);
        LoadPlan plan = new LoadPlan(
                operation, space, inFlight, 0, Duration.ZERO, Duration.ZERO);
        LoadRun run = new LoadRun(clients, plan);
        for (int i = 0; i < inFlight; i++) {
            run.free.acquireUninterruptibly();
            run.new Counted(i, left, keyOfRequest).send();
        }
        run.free.acquireUninterruptibly(inFlight);
        RuntimeException refused = run.failure.get();
        if (refused != null) {
            throw refused;
        }
    }

    private LoadResult result(double seconds) {
        return new LoadResult(
                seconds, failures.get(), failure.get(), recorder.getIntervalHistogram());
    }

    private void count(long sinceNs, KvException refusal) {
        if (refusal != null) {
            failures.incrementAndGet();
            failure.compareAndSet(null, refusal);
        } else if (counting) {
            recorder.recordValue(System.nanoTime() - sinceNs);
        }
    }

    /// Determines when requests are sent.
    private interface Pace {

        /// Sends requests for this duration.
        void until(Duration duration);
    }

    /// A fixed number of clients. Each one sends its next request after the response to the
    /// previous one. The clients start with the first call of [#until] and continue until the end
    /// of the run.
    private final class ClosedLoop implements Pace {

        private boolean started;

        @Override
        public void until(Duration duration) {
            if (!started) {
                started = true;
                for (int i = 0; i < plan.clients(); i++) {
                    free.acquireUninterruptibly();
                    new Client(i).send();
                }
            }
            long end = System.nanoTime() + duration.toNanos();
            for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }

    /// A client of a closed loop, which sends one request at a time. Only the callback of its
    /// current request uses the object.
    private final class Client {

        private final int number;
        private final SplittableRandom random;

        Client(int number) {
            this.number = number;
            this.random = new SplittableRandom(number);
        }

        void send() {
            long from = System.nanoTime();
            ByteString key = plan.space().anyKey(random);
            plan.operation().start(clients.kv(number), plan.space(), key, random, refusal -> {
                count(from, refusal);
                if (ended || refusal != null) {
                    free.release();
                } else {
                    send();
                }
            });
        }
    }

    /// A client in a run with a fixed number of requests.
    private final class Counted {

        private final int number;
        private final AtomicInteger left;
        private final IntUnaryOperator keyOfRequest;
        private final SplittableRandom random;

        Counted(int number, AtomicInteger left, IntUnaryOperator keyOfRequest) {
            this.number = number;
            this.left = left;
            this.keyOfRequest = keyOfRequest;
            this.random = new SplittableRandom(number);
        }

        void send() {
            int request = left.decrementAndGet();
            if (request < 0) {
                free.release();
                return;
            }
            ByteString key = plan.space().key(keyOfRequest.applyAsInt(request));
            plan.operation().start(clients.kv(number), plan.space(), key, random, refusal -> {
                count(0, refusal);
                if (refusal != null) {
                    free.release();
                } else {
                    send();
                }
            });
        }
    }

    /// Sends requests at a fixed rate. If no client is free, a request is sent later, but its
    /// latency still starts at the scheduled time.
    private final class OpenLoop implements Pace {

        private static final double NANOS = 1e9;

        private final SplittableRandom random = new SplittableRandom(1);
        private final long startNs = System.nanoTime();
        private long sent;
        private long endNs = startNs;

        @Override
        public void until(Duration duration) {
            endNs += duration.toNanos();
            for (long due = dueNs(); due < endNs; due = dueNs()) {
                waitUntil(due);
                free.acquireUninterruptibly();
                send(due);
                sent++;
            }
        }

        private long dueNs() {
            return startNs + (long) (sent * NANOS / plan.rate());
        }

        private void send(long due) {
            int number = (int) (sent % plan.clients());
            ByteString key = plan.space().anyKey(random);
            plan.operation().start(clients.kv(number), plan.space(), key, random, refusal -> {
                count(due, refusal);
                free.release();
            });
        }

        private static void waitUntil(long due) {
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }
}
