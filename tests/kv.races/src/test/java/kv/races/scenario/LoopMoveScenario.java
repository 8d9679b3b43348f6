package kv.races.scenario;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import kv.member.loop.HostedLoop;
import kv.member.loop.Loop;
import kv.member.loop.LoopCall;
import kv.member.loop.LoopThread;
import kv.member.loop.Mailbox;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// A loop gets tasks while it moves from its own thread to an executor, as the Raft loop does when
/// a second voter is added. Each task runs without a further wake-up.
@Scenario(schedules = 1000)
@PlantedBug(name = "parks without a last round", in = "kv.member.loop.LoopThread",
        replace = "|| round() > 0", with = "")
@PlantedBug(name = "ignores a wake-up during a turn", in = "kv.member.loop.HostedLoop",
        replace = "woken.set(false); try { long nowNs = clock.nowNs();"
                + " if (running.doWork(nowNs) > 0) {",
        with = "try { long nowNs = clock.nowNs(); int work = running.doWork(nowNs);"
                + " woken.set(false); if (work > 0) {")
public final class LoopMoveScenario implements Runnable {

    private final ManualClock clock = new ManualClock();
    private final LoopThread thread = Threads.loopThread("kvd-raft", clock);
    private final ScheduledExecutorService host = new ScheduledThreadPoolExecutor(1);
    private final HostedLoop hosted = new HostedLoop(host, clock, Threads::rethrow);
    private final LoopCall wakeup = new LoopCall(thread);
    private final Mailbox<Runnable> tasks = new Mailbox<>(wakeup);

    @Override
    public void run() {
        Loop loop = nowNs -> tasks.drain(1, Runnable::run);
        thread.start(List.of(loop));
        runTask();

        Threads.concurrently(() -> thread.part(this::moveToHost), this::runTask, this::runTask);

        runTask();
        thread.close();
        hosted.close();
        host.shutdown();
    }

    private List<Loop> moveToHost(List<? extends Loop> loops) {
        wakeup.redirect(hosted);
        hosted.resume(loops.getFirst());
        return List.of();
    }

    private void runTask() {
        CompletableFuture.runAsync(() -> { }, tasks::put).join();
    }
}
