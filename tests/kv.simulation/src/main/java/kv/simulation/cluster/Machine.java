package kv.simulation.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageOptions;
import kv.daemon.backup.Restore;
import kv.member.InternalLimits;
import kv.member.Member;
import kv.member.MemberEnvironment;
import kv.member.MemberLoops;
import kv.member.backup.BackupWriter;
import kv.member.backup.archive.RestoreMark;
import kv.member.call.CallTrace;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.BackupConfig;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.storage.DirectoryEngines;
import kv.member.storage.Engines;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.ClusterGeneration;
import kv.simulation.backup.RestoreOperator;
import kv.simulation.checker.MemberObserver;
import kv.simulation.disk.PowerLoss;
import kv.simulation.disk.ProcessKill;
import kv.simulation.disk.SimulatedDisk;
import kv.simulation.engine.CrashingHeaps;
import kv.simulation.plant.PlantedBug;
import kv.simulation.plant.PlantedInterceptor;
import kv.simulation.world.NetworkHost;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.schema.MemberRow;
import kv.store.wal.WalDirectory;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// A machine with a disk, and the member that runs on it while it has power. After a crash, the
/// member starts again from the same disk.
final class Machine implements NetworkHost, Clock {

    private static final Path SNAPSHOT_FILE = Path.of("/backup.db");

    private final World world;
    private final int number;
    private final Shared shared;
    private final SplittableRandom random;
    private final MachineClock clock;
    private SimulatedDisk disk;
    private CrashingHeaps heap;
    private ServerConfig config;
    private ClusterBootstrap bootstrap;
    private Running running;
    private long life;
    private boolean hasPast;

    /// What all machines of a run share.
    ///
    /// @param network connects the machines
    /// @param checkers the checkers
    /// @param plant the planted bug
    /// @param limits internal limits of all members
    /// @param corruption corrupts logs
    /// @param clockSpread maximum deviation of the clocks, per mille
    /// @param generation the cluster as the writer of a backup, if it has one
    /// @param memory the memory of each member
    record Shared(SimulatedNetwork network, Checkers checkers, PlantedBug plant,
            InternalLimits limits, LogCorruption corruption, int clockSpread,
            Optional<ClusterGeneration> generation, MemoryPlan memory) {
    }

    /// A running member.
    ///
    /// @param threads the threads for its loops: raft, wal, apply, background loops, leases, event
    ///     loop, and the backup if there is one. A sole voter has the same for the first three
    record Running(Member member, MemberObserver observer, List<SimulatedThread> threads,
            EventLoop loop, PeerRequestHandler peerHandler, Optional<BackupWriter> backup,
            CompletableFuture<Void> ready) {

        SimulatedThread wal() {
            return threads.get(1);
        }

        SimulatedThread leases() {
            return threads.get(4);
        }
    }

    Machine(World world, int number, Shared shared) {
        this.world = world;
        this.number = number;
        this.shared = shared;
        this.random = world.random().split();
        this.clock = new MachineClock(world.timeline(), random, shared.clockSpread());
        shared.network().place(number, this);
    }

    int number() {
        return number;
    }

    /// Prepares the machine for a new member: an empty disk, and the bootstrap state of a member
    /// without a log.
    void provision(ServerConfig newConfig, ClusterBootstrap begin) {
        disk = new SimulatedDisk(random.nextLong());
        shared.plant().disk(disk);
        heap = new CrashingHeaps(disk, random.nextLong());
        config = newConfig;
        bootstrap = begin;
        hasPast = false;
    }

    /// Makes the member one that has joined beside an older etcd, see [OldEtcdLog].
    void givePast() {
        hasPast = true;
    }

    /// Changes the flags for the next start.
    void configure(ServerConfig changed) {
        config = changed;
    }

    /// Restores a backup onto the empty disk, as `kvd snapshot restore` does.
    void restore(Backup backup, long bump) {
        backup.writeTo(disk, SNAPSHOT_FILE);
        restoreFile(bump);
    }

    /// Puts a restored moment onto the empty disk, as `kvd backup restore --data-dir` does.
    void restore(RestoreOperator.RestoredState state, long bump) {
        try (StoreFile file = disk.open(SNAPSHOT_FILE, OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(state.file()), 0);
            restoreFile(bump);
            new RestoreMark(state.history(), state.index())
                    .write(disk, config.member().dataDirectory());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void restoreFile(long bump) {
        new Restore(disk, heap, new Restore.Plan(SNAPSHOT_FILE, config.member().dataDirectory(),
                Optional.empty(), bootstrap, true, bump)).run(loaded -> { });
    }

    boolean provisioned() {
        return bootstrap != null;
    }

    /// The members in the bootstrap state of this machine's member.
    List<MemberRow> founders() {
        return bootstrap.members();
    }

    /// Id of the machine's member, whether it is running or not.
    long id() {
        return bootstrap.self().id();
    }

    /// Removes the machine from the cluster. It may be provisioned again as a new member.
    void retire() {
        if (up()) {
            crash("retires");
        }
        bootstrap = null;
    }

    Running running() {
        return running;
    }

    @Override
    public boolean up() {
        return running != null;
    }

    /// Whether the member would serve clients, because it has replayed its log.
    boolean ready() {
        return up() && running.ready().isDone();
    }

    @Override
    public long life() {
        return life;
    }

    @Override
    public long nowNs() {
        return clock.nowNs();
    }

    @Override
    public long unixMs() {
        return clock.unixMs();
    }

    /// Changes the machine's date by `leapMs`, as an operator or NTP might do.
    void setDate(long leapMs) {
        clock.leap(leapMs);
    }

    SimulatedDisk disk() {
        return disk;
    }

    Path logDirectory() {
        return config.member().walDirectory();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        world.timeline().after(
                clock.worldNs(TimeUnit.MILLISECONDS.toNanos(delayMs)), mine(task));
    }

    /// Wraps a task, so that it runs only if the machine was neither crashed nor restarted in the
    /// meantime.
    private Runnable mine(Runnable task) {
        long mine = life;
        return () -> {
            if (up() && life == mine) {
                task.run();
            }
        };
    }

    /// Powers the machine on, if it is off, and opens the member from its disk.
    void start() {
        if (up()) {
            return;
        }
        life++;
        world.trace().add("m" + number + " starts");
        try {
            open();
            shared.network().changed(number);
        } catch (PowerLoss lost) {
            crash("loses power at its start");
        } catch (ProcessKill _) {
            onKill();
        } catch (Exception | Error broken) {
            fail("cannot start", broken);
        }
    }

    private void open() throws Exception {
        DataDirectory directory = DataDirectory.open(disk, config.member().dataDirectory());
        directory.claimEngine(heap.name());
        Engines engines =
                DirectoryEngines.check(disk, directory, heap, StorageOptions.small(), log());
        MemberObserver observer = shared.checkers().observer(number);
        SplittableRandom elections = new SplittableRandom(random.nextLong());
        Wakeup[] threads = new Wakeup[5];
        MemberLoops.Wakeups wakeups = new MemberLoops.Wakeups(() -> threads[0].wake(),
                () -> threads[1].wake(), () -> threads[2].wake(), () -> threads[3].wake(),
                () -> threads[4].wake());
        Arrays.fill(threads, Wakeup.NONE);
        Member member = Member.open(config, bootstrap, engines, new MemberEnvironment(disk, this,
                elections::nextInt, MetricRegistry.none(), shared.network().of(number, clock::at),
                new PlantedInterceptor(observer, shared.plant(), shared.checkers().leases().time()),
                shared.limits(), new MemberMemory(shared.memory()), Map.of(),
                CallTrace.Starter.NONE), wakeups, this::read);
        opened(member, observer);
        EventLoop loop = new EventLoop();
        List<SimulatedThread> created = new ArrayList<>(threads(member, loop));
        for (int i = 0; i < threads.length; i++) {
            threads[i] = created.get(i);
        }
        Optional<BackupWriter> backup = shared.generation()
                .filter(_ -> config.storage().backup().isPresent()).map(own -> backUp(member, own));
        backup.ifPresent(writer -> created.add(thread(List.of(writer))));
        running = new Running(member, observer, created, loop, new PeerRequestHandler(member),
                backup, new CompletableFuture<>());
        member.loops().peers().expulsion().thenRun(() ->
                world.trace().add("m" + number + " learns that it was removed"));
        created.stream().distinct().forEach(SimulatedThread::start);
        member.publish(running.ready());
    }

    private WalDirectory log() {
        var log = new WalDirectory(disk, logDirectory(), shared.limits().segmentBytes());
        if (hasPast) {
            OldEtcdLog.write(log, bootstrap);
        }
        return log;
    }

    private void opened(Member member, MemberObserver observer) {
        if (hasPast) {
            OldEtcdLog.assumeOldRules(member);
        }
        shared.plant().opened(member);
        observer.opened(member);
        shared.checkers().memory().onOpen(number, member);
    }

    BackupConfig backupConfig() {
        return config.storage().backup().orElseThrow();
    }

    private BackupWriter backUp(Member member, ClusterGeneration generation) {
        BackupSite site = generation.site();
        return member.backUpTo(site.connect(generation, backupConfig(), this),
                job -> world.timeline().after(site.failures().delayNs(), mine(() -> turn(job))),
                () -> running.threads().getLast().wake());
    }

    private List<SimulatedThread> threads(Member member, EventLoop loop) {
        MemberLoops loops = member.loops();
        List<SimulatedThread> created = new ArrayList<>(founders().size() == 1
                ? Collections.nCopies(3, thread(member.loopsOfOneThread()))
                : List.of(thread(List.of(loops.raft())), thread(List.of(loops.wal())),
                        thread(List.of(loops.apply()))));
        created.add(thread(member.loopsOfEngineThread()));
        created.add(thread(List.of(shared.plant().leases(member))));
        created.add(thread(List.of(loop)));
        loop.runOn(created.getLast());
        return created;
    }

    private SimulatedThread thread(List<Loop> loops) {
        long mine = life;
        return new SimulatedThread(world, clock, turn -> {
            if (up() && life == mine) {
                turn(turn);
            }
        }, loops);
    }

    /// Runs a read that may block. It runs after a random delay, so that reads complete in any
    /// order.
    private void read(Runnable task) {
        world.timeline().after(random.nextLong(TimeUnit.MILLISECONDS.toNanos(5)),
                mine(() -> turn(task)));
    }

    @Override
    public void act(Runnable action) {
        turn(action);
    }

    private void turn(Runnable turn) {
        try {
            turn.run();
            if (up()) {
                running.observer().look(running.member());
                shared.checkers().memory().check(number, running.member());
                shared.checkers().keyComparison().check(number, running.member());
                shared.checkers().compactions()
                        .check(number, running.member().state().store().committer());
            }
        } catch (PowerLoss lost) {
            crash("loses power in the midst of a write");
        } catch (ProcessKill _) {
            onKill();
        } catch (Exception | Error broken) {
            world.invariants().rethrow();
            fail("breaks", broken);
        }
    }

    /// Called when the member has failed. Only a corruption that the simulation has caused may stop
    /// a member; any other failure ends the run.
    private void fail(String how, Throwable broken) {
        if (shared.corruption().explains(this, broken)) {
            crash("is out of service");
        } else {
            world.invariants().violated("m" + number + " " + how + ": " + broken, broken);
        }
    }

    /// Crashes the machine, as if it lost power.
    void crash(String how) {
        world.trace().add("m" + number + " " + how);
        running = null;
        life++;
        disk.crash();
        disk.restart();
        heap.crash();
        shared.network().changed(number);
    }

    /// Starts a killed member again. Its next sync of the log hangs until the power fails, so all
    /// that it tells the others meanwhile rests on what the start has read.
    private void onKill() {
        world.trace().add("m" + number + " is killed before a sync");
        running = null;
        long killed = ++life;
        shared.network().changed(number);
        long hangNs = random.nextLong(TimeUnit.SECONDS.toNanos(1));
        world.timeline().after(1, () -> {
            if (life == killed && provisioned()) {
                start();
                alive().ifPresent(started -> started.wal().stall(hangNs + 1));
                world.timeline().after(hangNs, mine(() -> crash("loses power after its kill")));
            }
        });
    }

    /// Crashes the machine during a change of the disk, after `changes` complete ones.
    void crashAfter(long changes) {
        disk.crashAfter(changes);
    }

    /// Pauses the whole process, as a long GC pause or a suspended machine does.
    void pause(long ns) {
        running.threads().forEach(thread -> thread.stall(ns));
    }

    /// Delays the next log write.
    void stallDisk(long ns) {
        running.wal().stall(ns);
    }

    /// Delays one thread.
    void stallThread(int thread, long ns) {
        running.threads().get(thread).stall(ns);
    }

    Optional<Running> alive() {
        return Optional.ofNullable(running);
    }

    @Override
    public CompletableFuture<PeerAnswer> answer(PeerRequest request) {
        return running.peerHandler().answer(request);
    }
}
