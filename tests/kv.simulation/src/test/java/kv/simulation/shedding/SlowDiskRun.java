package kv.simulation.shedding;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.member.MemberLoops;
import kv.member.call.TrackedCall;
import kv.member.loop.Clock;
import kv.member.service.ReadLane;
import kv.simulation.member.ManualClock;
import kv.simulation.member.SimulatedMember;
import kv.simulation.world.ImpatientCall;
import kv.simulation.world.SimulatedCall;

/// A member whose values are on a disk of limited speed, and the requests of one connection. Only
/// the disk takes time. One thread reads from it, in the order that a given queue chooses.
final class SlowDiskRun {

    static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    /// The mean time of a read from the disk.
    static final long READ_MS = 20;
    static final long NO_DEADLINE = Long.MAX_VALUE;

    private static final int KEY_COUNT = 6_400;
    private static final int PUTS_PER_TXN = 128;
    private static final long STEP_MS = 5;

    private final SimulatedMember world =
            new SimulatedMember(1, "--warning-unary-request-duration", "1h");
    private final ManualClock clock = new ManualClock();
    private final Queue<Runnable> eventLoop = new ArrayDeque<>();
    private final Queue<Runnable> readThread = new ArrayDeque<>();
    private final SplittableRandom disk;
    private final Consumer<ReadLane.Task> queue;
    /// A put that has gone on without its value reads nothing when its turn comes.
    private final Set<MessageLite> answeredPuts = new HashSet<>();
    private int nextKey;

    /// Makes a queue of reads from its thread and the clock.
    interface QueueFactory extends BiFunction<Executor, Clock, Consumer<ReadLane.Task>> {}

    /// How a request has ended. It takes no time if its value is in memory.
    record Outcome(boolean answered, long tookMs) {}

    SlowDiskRun(long seed, QueueFactory queues) throws Exception {
        disk = new SplittableRandom(seed);
        queue = queues.apply(readThread::add, clock);
        world.start();
        world.awaitReady();
        fill();
        // The restart empties the cache of values.
        world.disk().crash();
        world.disk().restart();
        world.start(this::read);
        world.awaitReady();
        clock.advance(world.nowNs() - clock.nowNs());
    }

    private void fill() {
        for (int first = 0; first < KEY_COUNT; first += PUTS_PER_TXN) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = first; i < first + PUTS_PER_TXN; i++) {
                txn.addSuccessBuilder().getRequestPutBuilder().setKey(key(i)).setValue(key(i));
            }
            kv().txn(new SimulatedCall(eventLoop::add), txn.build(), reply(_ -> { }));
            pass(STEP_MS);
        }
        pass(1_000);
    }

    private KvService kv() {
        return world.services().find(KvService.class).orElseThrow();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("key/" + number);
    }

    private void read(Runnable work) {
        ReadLane.Task task = (ReadLane.Task) work;
        if (task.call().internal()) {
            task.run();
            return;
        }
        queue.accept(new ReadLane.Task(task.lane(), task.call(), task.begun(), () -> {
            if (!task.call().cancelled()
                    && !answeredPuts.contains(TrackedCall.of(task.call()).request())) {
                pass(READ_MS + STEP_MS * disk.nextInt(-2, 3));
            }
            task.run();
            settle();
        }));
    }

    void after(long delayMs, Runnable action) {
        clock.after(delayMs, action);
    }

    long nowNs() {
        return clock.nowNs();
    }

    /// Runs at least this long, and until no read waits.
    void runFor(long ms) {
        long endNs = nowNs() + ms * MS;
        while (nowNs() < endNs || !readThread.isEmpty()) {
            if (readThread.isEmpty()) {
                pass(STEP_MS);
            } else {
                readThread.remove().run();
            }
        }
    }

    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += STEP_MS) {
            world.rest(STEP_MS * MS);
            clock.advance(STEP_MS * MS);
            settle();
        }
    }

    private void settle() {
        MemberLoops loops = world.member().loops();
        for (int round = 0; round < 3; round++) {
            List.of(loops.raft(), loops.wal(), loops.apply(), loops.engine())
                    .forEach(loop -> loop.doWork(world.nowNs()));
            while (!eventLoop.isEmpty()) {
                eventLoop.remove().run();
            }
        }
    }

    /// Gets the next key, or replaces it and asks for its previous value.
    ///
    /// @param timeoutMs what the member is told
    /// @param patienceMs after which the client cancels the call
    void request(boolean writes, long timeoutMs, long patienceMs, Consumer<Outcome> then) {
        long startNs = nowNs();
        var call = new ImpatientCall(new SimulatedCall(eventLoop::add),
                timeoutMs == NO_DEADLINE ? NO_DEADLINE : startNs + timeoutMs * MS);
        boolean[] ended = {false};
        Consumer<Boolean> end = answered -> {
            if (!ended[0]) {
                ended[0] = true;
                var outcome = new Outcome(answered, (nowNs() - startNs) / MS);
                eventLoop.add(() -> then.accept(outcome));
            }
        };
        after(patienceMs, () -> {
            end.accept(false);
            call.cancel();
        });
        ByteString key = key(nextKey++);
        if (nextKey > KEY_COUNT) {
            throw new AssertionError("all values are in memory");
        } else if (writes) {
            PutRequest put = PutRequest.newBuilder().setKey(key).setPrevKv(true).build();
            kv().put(call, put, reply(end.andThen(_ -> answeredPuts.add(put))));
        } else {
            kv().range(call, RangeRequest.newBuilder().setKey(key).build(), reply(end));
        }
    }

    private static <R extends MessageLite> Reply<R> reply(Consumer<Boolean> answered) {
        return new Reply<>() {
            @Override
            public void complete(R response) {
                answered.accept(true);
            }

            @Override
            public void fail(KvException refusal) {
                answered.accept(false);
            }
        };
    }
}
