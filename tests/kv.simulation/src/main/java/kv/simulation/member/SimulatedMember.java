package kv.simulation.member;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import kv.api.service.Services;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.member.ConsensusInterceptor;
import kv.member.InternalLimits;
import kv.member.Member;
import kv.member.MemberEnvironment;
import kv.member.MemberLoops;
import kv.member.call.CallOrigin;
import kv.member.call.CallTrace;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.peer.Network;
import kv.member.config.ServerConfig;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.member.storage.KeyIndexSaver;
import kv.member.upkeep.AutoCompactor;
import kv.server.flags.Flags;
import kv.simulation.disk.SimulatedDisk;
import kv.simulation.engine.CrashingHeap;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;

/// A member in a simulated environment. The seed decides which of its loops runs next.
public final class SimulatedMember {

    private static final int MAX_TURNS_TO_READY = 20_000;
    private static final long[] MAX_STEPS_MS = {20, 200};

    private final RandomGenerator random;
    private final long maxStepNs;
    private final SimulatedDisk disk;
    private final CrashingHeap heap;
    private final ManualClock clock = new ManualClock();
    private ServerConfig config;
    private final ArrayDeque<Runnable> eventLoop = new ArrayDeque<>();
    /// Smaller than in production, because each start reads the zeros of the last segment.
    private long segmentBytes = 1 << 20;
    private long unsavedBytes = Long.MAX_VALUE;
    private Member member;
    private List<Loop> loops;
    private CompletableFuture<Void> ready;

    /// @param flags flags of the member, in addition to those that the simulation sets
    public SimulatedMember(long seed, String... flags) {
        random = new SplittableRandom(seed);
        maxStepNs = TimeUnit.MILLISECONDS.toNanos(
                MAX_STEPS_MS[random.nextInt(MAX_STEPS_MS.length)]);
        disk = new SimulatedDisk(random.nextLong());
        heap = new CrashingHeap(random.nextLong());
        config = configuration(flags);
    }

    private static ServerConfig configuration(String... more) {
        // Simulated time passes between proposing and applying a command. With the default
        // threshold, each command would be logged as a slow request.
        List<String> flags = new ArrayList<>(List.of("--name", "m1", "--data-dir", "/data",
                "--warning-apply-duration", "1h", "--bcrypt-cost", "4"));
        flags.addAll(List.of(more));
        return switch (Flags.read(flags, Map.of())) {
            case Flags.Request.Run run -> run.config();
            case Flags.Request.Print refusal -> throw new AssertionError(refusal.err());
        };
    }

    /// Opens the member from its disk.
    public void start() throws Exception {
        start(memory());
    }

    /// Opens the member from its disk, with another memory.
    void start(MemberMemory memory) throws Exception {
        start(memory, Network.NONE);
    }

    /// Opens the member from its disk, with other members that respond to its requests.
    void start(MemberMemory memory, Network network) throws Exception {
        start(memory, network, Map.of(), Runnable::run);
    }

    /// Opens the member from its disk, with plugins that check credentials.
    void start(Map<String, Authenticator> plugins) throws Exception {
        start(memory(), Network.NONE, plugins, Runnable::run);
    }

    /// Opens the member from its disk, with this executor in place of the threads for reads.
    public void start(Executor reads) throws Exception {
        start(memory(), Network.NONE, Map.of(), reads);
    }

    private void start(MemberMemory memory, Network network, Map<String, Authenticator> plugins,
            Executor reads) throws Exception {
        eventLoop.clear();
        disk.createDirectories(config.member().memberDirectory());
        disk.syncDirectory(config.member().dataDirectory().toAbsolutePath().getParent());
        disk.syncDirectory(config.member().dataDirectory());
        StorageEngine engine =
                heap.open(config.member().dataDirectory(), StorageOptions.small());
        member = Member.open(config,
                ClusterBootstrap.of(config.member().name(), config.cluster()), engine,
                environment(memory, network, plugins), MemberLoops.Wakeups.NONE, reads);
        MemberLoops parts = member.loops();
        loops = new ArrayList<>(List.of(parts.raft(), parts.wal(), parts.apply(), parts.engine(),
                member.services().snapshots(), member.services().leases()));
        member.loopsOfEngineThread().stream().filter(this::runs).forEach(loops::add);
        loops.forEach(Loop::onStart);
        ready = new CompletableFuture<>();
        member.publish(ready);
    }

    /// Tasks run only if a test needs them, because each one makes the other loops slower.
    private boolean runs(Loop task) {
        return task instanceof KeyIndexSaver ? unsavedBytes < Long.MAX_VALUE
                : config.compaction().enabled()
                        && (task instanceof AutoCompactor || task instanceof PeriodicLoop);
    }

    private MemberEnvironment environment(
            MemberMemory memory, Network network, Map<String, Authenticator> plugins) {
        RandomGenerator elections = new SplittableRandom(random.nextLong());
        InternalLimits usual = InternalLimits.of(memory.plan());
        return new MemberEnvironment(disk, clock, elections::nextInt, MetricRegistry.none(),
                network, ConsensusInterceptor.NONE,
                new InternalLimits(segmentBytes, usual.tailBytes(), usual.backlogBytes(),
                        usual.valueCacheBytes(), usual.batchBytes(), unsavedBytes,
                        usual.consensus()),
                memory, plugins, CallTrace.Starter.NONE);
    }

    /// Replaces the flags for the next start.
    void useFlags(String... flags) {
        config = configuration(flags);
    }

    /// Sets the size of the log's segments for the next start.
    void useSegmentsOf(long sizeBytes) {
        segmentBytes = sizeBytes;
    }

    /// Makes the member save its key index from the next start on.
    void saveIndexAfter(long sizeBytes) {
        unsavedBytes = sizeBytes;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    /// The storage engine.
    public CrashingHeap heap() {
        return heap;
    }

    /// Creates the memory of a simulated member. A run must not depend on the heap of its JVM.
    static MemberMemory memory() {
        return new MemberMemory(new MemoryPlan(2L << 30, 1L << 30, 1));
    }

    /// Advances the clock a little and runs one turn of a random loop or one task of the event
    /// loop.
    void turn() {
        clock.advance(random.nextLong(maxStepNs));
        int chosen = random.nextInt(loops.size() + 1);
        if (chosen < loops.size()) {
            loops.get(chosen).doWork(clock.nowNs());
        } else if (!eventLoop.isEmpty()) {
            eventLoop.poll().run();
        }
    }

    /// Makes the machine lose power during a change of the disk, after `changes` complete ones.
    void crashAfter(long changes) {
        disk.crashAfter(changes);
    }

    /// Makes the machine lose power, unless that has already happened, and restores it.
    void loseAndRestorePower() {
        disk.crash();
        disk.restart();
        heap.crash();
    }

    /// Advances the clock without running any loop.
    public void rest(long ns) {
        clock.advance(ns);
    }

    /// Whether the member has published its attributes.
    boolean isReady() {
        return ready.isDone();
    }

    /// Runs turns until the member would serve clients.
    public void awaitReady() {
        for (int turn = 0; turn < MAX_TURNS_TO_READY && !isReady(); turn++) {
            turn();
        }
        if (!isReady()) {
            throw new AssertionError("the member does not become ready");
        }
    }

    /// The current time of the member's clock, which continues after a restart.
    public long nowNs() {
        return clock.nowNs();
    }

    /// The member itself.
    public Member member() {
        return member;
    }

    /// The services, as a client reaches them.
    public Services services() {
        return member.services().guarded(CallOrigin.CLIENT);
    }

    /// Runs a callback of a client's call on the event loop.
    void onEventLoop(Runnable task) {
        eventLoop.add(task);
    }
}
