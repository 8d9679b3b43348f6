package kv.simulation.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.service.MaintenanceService;
import kv.member.consensus.RaftEvent;
import kv.raft.model.Message;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.World;

/// Injects faults: power loss of one machine, of all, or during a write; pauses; slow disks and
/// threads; network partitions (symmetric, one-way, into parts or a ring); lost, duplicated and
/// delayed messages; leader transfers; crashes of new leaders; clock jumps; log corruption;
/// refused connections, after the end of a process or without one; a kill before a sync, followed
/// by a power loss; leaders that lose their term alive. Each seed selects its own faults and rate,
/// and whether some members behave like an earlier program.
final class FaultInjector {

    private static final int ONE_OF = 3;
    private static final long MAX_DOWN_NS = TimeUnit.SECONDS.toNanos(8);
    private static final long QUICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_CUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long MAX_LEADERSHIP_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long MAX_CLOCK_JUMP_MS = TimeUnit.HOURS.toMillis(48);
    private static final long MAX_STALL_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long[] INTERVALS_NS = {
        TimeUnit.MILLISECONDS.toNanos(400), TimeUnit.SECONDS.toNanos(2),
        TimeUnit.SECONDS.toNanos(6)};

    private final Cluster cluster;
    private final World world;
    private final SplittableRandom random;
    private final List<Kind> kinds = new ArrayList<>();
    private final long intervalNs;
    private long crashLeadersUntilNs;
    private boolean over;

    /// The kinds of faults.
    enum Kind {
        CRASH, CRASH_IN_WRITE, CRASH_OF_LEADER, CRASH_OF_NEW_LEADERS, POWER_CUT, ISOLATION, SPLIT,
        ONE_WAY, RING, PAUSE, SLOW_DISK, SLOW_THREAD, BAD_NETWORK, MOVE_LEADER, SET_DATE,
        LOG_CORRUPTION, SLOW_APPLY, SLOW_SYNCS, END_OF_LEADERS_PROCESS, FALSE_REFUSAL,
        KILL_THEN_POWER_LOSS, DEPOSED_LEADER
    }

    /// @param corruptsLogs whether logs may be corrupted, which needs an administrator that
    ///        replaces the member
    FaultInjector(Cluster cluster, boolean corruptsLogs) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.random = world.random().split();
        for (Kind kind : Kind.values()) {
            if (random.nextInt(ONE_OF) == 0) {
                kinds.add(kind);
            }
        }
        kinds.add(Kind.CRASH);
        kinds.add(Kind.SLOW_APPLY);
        kinds.addAll(cluster.settings().faults());
        if (!corruptsLogs) {
            kinds.remove(Kind.LOG_CORRUPTION);
        }
        if (random.nextInt(ONE_OF) == 0) {
            cluster.network().mixPrograms();
        }
        cluster.checkers().raft().onLeader(this::leads);
        intervalNs = INTERVALS_NS[random.nextInt(INTERVALS_NS.length)];
        world.trace().add("faults: " + kinds + " every "
                + TimeUnit.NANOSECONDS.toMillis(intervalNs) + " ms on average");
        next();
    }

    private void next() {
        world.timeline().after(random.nextLong(2 * intervalNs), () -> {
            if (!over) {
                inject(kinds.get(random.nextInt(kinds.size())));
                next();
            }
        });
    }

    /// Ends all faults: restores the network and starts the machines that are down.
    void end() {
        over = true;
        world.trace().add("faults end");
        cluster.network().heal();
        cluster.network().conditions(NetworkConditions.HEALTHY);
        cluster.machines().forEach(this::startIfDown);
    }

    private void startIfDown(Machine machine) {
        if (machine.provisioned() && !machine.up() && !cluster.corruption().corrupted(machine)) {
            machine.start();
        }
    }

    /// Regularly starts machines that are down.
    void restartMachines() {
        world.timeline().after(MAX_DOWN_NS / 40, this::restartMachines);
        for (Machine machine : cluster.machines()) {
            if (over || random.nextInt(20) == 0) {
                startIfDown(machine);
            }
        }
    }

    private void inject(Kind kind) {
        Machine victim = cluster.anyUp(random);
        if (victim == null) {
            return;
        }
        switch (kind) {
            case CRASH -> crash(victim);
            case CRASH_IN_WRITE -> victim.crashAfter(random.nextLong(20));
            case KILL_THEN_POWER_LOSS -> victim.disk().killAtSync(random.nextInt(4));
            case DEPOSED_LEADER -> leaders().forEach(leader -> depose(leader, victim));
            case CRASH_OF_LEADER -> leaders().forEach(leader -> leader.crash("loses power"));
            case END_OF_LEADERS_PROCESS -> leaders().forEach(this::endProcess);
            case FALSE_REFUSAL -> refuseFalsely();
            case POWER_CUT -> cluster.up().forEach(machine -> machine.crash("loses power too"));
            case ISOLATION -> isolate(victim);
            case SPLIT -> split();
            case ONE_WAY -> oneWay(victim);
            case RING -> ring();
            case PAUSE -> pause(victim);
            case SLOW_DISK -> victim.stallDisk(random.nextLong(MAX_STALL_NS));
            case SLOW_THREAD -> slowThread(victim);
            case SLOW_APPLY -> SlowLoopFaults.slowDownApply(cluster, leaderOr(victim), random);
            case SLOW_SYNCS -> SlowLoopFaults.slowDownLog(cluster, leaderOr(victim), random);
            case BAD_NETWORK -> degradeNetwork();
            case MOVE_LEADER -> moveLeader(victim);
            case SET_DATE -> victim.setDate(random.nextLong(-MAX_CLOCK_JUMP_MS, MAX_CLOCK_JUMP_MS));
            case LOG_CORRUPTION -> corruption(victim);
            case CRASH_OF_NEW_LEADERS -> crashNewLeaders();
        }
    }

    /// Crashes a machine. In one of three cases it restarts immediately, before the others notice
    /// the crash.
    private void crash(Machine victim) {
        victim.crash("loses power");
        if (random.nextInt(3) == 0) {
            world.timeline().after(random.nextLong(QUICK_NS), () -> startIfDown(victim));
        }
    }

    /// A follower campaigns at once, as after a late message of a transfer. The leader does not
    /// expect that, so it loses its term amid its proposals.
    private void depose(Machine leader, Machine follower) {
        if (follower != leader) {
            world.trace().add("m" + follower.number() + " campaigns against the leader");
            long term = leader.running().member().loops().raft().view().term();
            follower.running().member().loops().raft().tell(new RaftEvent.Received(
                    new Message.TimeoutNow(follower.id(), leader.id(), term), () -> { }));
        }
    }

    private void endProcess(Machine victim) {
        crash(victim);
        cluster.network().processEnded(victim.number());
    }

    /// Some members, or all, take a living leader for gone.
    private void refuseFalsely() {
        for (Machine leader : leaders()) {
            world.trace().add("m" + leader.number() + " seems to be gone");
            cluster.up().stream().filter(_ -> random.nextBoolean())
                    .forEach(other -> cluster.network().refuse(other.number(), leader.number()));
        }
    }

    /// For a while, makes the network slow and crashes new leaders before all members know about
    /// them.
    private void crashNewLeaders() {
        long ns = random.nextLong(MAX_CUT_NS);
        crashLeadersUntilNs = world.timeline().nowNs() + ns;
        world.trace().add("new leaders crash");
        cluster.network().conditions(
                new NetworkConditions(0, 0, 1 + random.nextLong(MAX_LEADERSHIP_NS)));
        world.timeline().after(ns, () -> cluster.network().conditions(NetworkConditions.HEALTHY));
    }

    private void leads(int machine) {
        if (!over && world.timeline().nowNs() < crashLeadersUntilNs && random.nextBoolean()) {
            Machine leader = cluster.machines().get(machine);
            long life = leader.life();
            world.timeline().after(random.nextLong(MAX_LEADERSHIP_NS >> random.nextInt(8)), () -> {
                if (leader.up() && leader.life() == life) {
                    leader.crash("loses power right after its election");
                    world.timeline().after(random.nextLong(MAX_DOWN_NS / 2),
                            () -> startIfDown(leader));
                }
            });
        }
    }

    /// Corrupts the log of a member. The member detects this when it starts, or later when it reads
    /// the damaged part.
    private void corruption(Machine victim) {
        if (cluster.corruption().victim() == 0) {
            victim.crash("loses power");
            cluster.corruption().flipBit(victim);
        }
    }

    private List<Machine> leaders() {
        return cluster.up().stream().filter(machine ->
                machine.running().member().loops().raft().view().leads()).toList();
    }

    private void pause(Machine victim) {
        long ns = random.nextLong(MAX_STALL_NS);
        world.trace().add("m" + victim.number() + " pauses for "
                + TimeUnit.NANOSECONDS.toMillis(ns) + " ms");
        victim.pause(ns);
    }

    private void slowThread(Machine victim) {
        long ns = random.nextLong(MAX_STALL_NS);
        int thread = random.nextInt(victim.running().threads().size());
        world.trace().add("m" + victim.number() + ": thread " + thread + " stalls for "
                + TimeUnit.NANOSECONDS.toMillis(ns) + " ms");
        victim.stallThread(thread, ns);
    }

    private Machine leaderOr(Machine victim) {
        return leaders().isEmpty() || random.nextBoolean() ? victim : leaders().getFirst();
    }

    private void isolate(Machine victim) {
        Machine one = leaderOr(victim);
        cutWhere((from, to) -> from == one.number() != (to == one.number()));
    }

    private void split() {
        boolean[] left = new boolean[cluster.machines().size()];
        for (int i = 0; i < left.length; i++) {
            left[i] = random.nextBoolean();
        }
        cutWhere((from, to) -> left[from] != left[to]);
    }

    private void oneWay(Machine victim) {
        boolean outward = random.nextBoolean();
        cutWhere((from, to) -> (outward ? from : to) == victim.number());
    }

    /// Changes the network so that each machine reaches only two others, its neighbours in a ring.
    private void ring() {
        int size = cluster.machines().size();
        cutWhere((from, to) -> {
            int apart = Math.floorMod(from - to, size);
            return apart > 1 && apart < size - 1;
        });
    }

    private interface Cut {

        boolean between(int from, int to);
    }

    private void cutWhere(Cut cut) {
        int size = cluster.machines().size();
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                cluster.network().cut(from, to, from != to && cut.between(from, to));
            }
        }
        world.trace().add("network is cut: " + cluster.network().cuts());
        world.timeline().after(random.nextLong(MAX_CUT_NS), () -> {
            world.trace().add("network is restored");
            cluster.network().heal();
        });
    }

    private void degradeNetwork() {
        NetworkConditions degraded = new NetworkConditions(
                random.nextInt(300), random.nextInt(200),
                1_000_000 + random.nextLong(TimeUnit.MILLISECONDS.toNanos(600)));
        world.trace().add("network: " + degraded);
        cluster.network().conditions(degraded);
        world.timeline().after(random.nextLong(MAX_CUT_NS), () ->
                cluster.network().conditions(NetworkConditions.HEALTHY));
    }

    private void moveLeader(Machine target) {
        for (Machine leader : leaders()) {
            MoveLeaderRequest request =
                    MoveLeaderRequest.newBuilder().setTargetID(target.id()).build();
            new Caller(cluster).call(leader, (services, call, reply) ->
                    services.find(MaintenanceService.class).orElseThrow()
                            .moveLeader(call, request, reply),
                    Caller.Outcome.of((MoveLeaderResponse answer) -> { }, () -> { }));
        }
    }
}
