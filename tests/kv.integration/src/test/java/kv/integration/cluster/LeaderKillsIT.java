package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Kills the leader again and again, while writers at all members put unique keys. Each
/// acknowledged put must be stored, and no put may be applied twice. Where all members run kvd, no
/// put may fail at a member that survives.
///
/// Where all members run this build, [LockContenders] run too, and every fourth leader is suspended
/// for one election before it is killed. Beside older programs, a lock can have two holders.
///
/// `-Dkvd.leader.kills=N` sets the number of kills in the test with three members; the other tests
/// get a tenth as many.
@Tag("long")
class LeaderKillsIT {

    private static final int KILL_COUNT = Integer.getInteger("kvd.leader.kills", 20);
    private static final int REDUCED_KILL_COUNT = Math.max(4, KILL_COUNT / 10);
    private static final int KILLS_PER_SUSPENSION = 4;
    private static final int WRITERS_PER_MEMBER = 3;
    private static final int PAUSE_MS = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private final AtomicLong keyCount = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    @Test
    @Tag("faults")
    void threeMembers() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.ofThree(folder).start()) {
            killLeadersUnderLocks(cluster, List.of(), KILL_COUNT);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    @Tag("faults")
    void fiveMembersAndAReplica() throws IOException {
        try (ProcessCluster cluster = new ProcessCluster(folder).add(5, ServerProgram.KVD).start();
                ProcessMember replica = ProcessMember.kvd(folder.resolve("replica"))) {
            replica.start("--replica", "--join", cluster.member(1).clientUrl());
            killLeadersUnderLocks(cluster, List.of(replica), REDUCED_KILL_COUNT);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    @Tag("faults")
    void twoMembersAndAnArbiter() throws IOException {
        Map<ProcessMember, Writers> writers = new HashMap<>();
        try (ProcessCluster cluster = ProcessCluster.ofThree(folder)) {
            ProcessMember first = cluster.member(1).with("--leader-priority=1");
            ProcessMember second = cluster.member(2).with("--leader-priority=1");
            ProcessMember arbiter =
                    cluster.member(3).with("--leader-priority=0", "--memory-limit=256m");
            cluster.start().members().forEach(member -> writers.put(member, new Writers(member)));
            makeLeader(cluster, arbiter, writers);
            kill(arbiter, writers);
            writers.put(arbiter, new Writers(arbiter.start()));
            makeLeader(cluster, second, writers);
            kill(first, writers);
            awaitWrites(writers);
            // The first member has missed writes, so only the arbiter can win the next election.
            writers.get(arbiter).expectsFailures = true;
            kill(second, writers);
            writers.put(first, new Writers(first.start()));
            Await.until("the arbiter hands over", first::isLeader);
            assertTrue(arbiter.log().contains("to a member of higher priority"), arbiter::log);
            writers.put(second, new Writers(second.start()));
            awaitWrites(writers);
            writers.values().forEach(Writers::stop);
            requireEachPutOnce(cluster);
        } finally {
            writers.values().forEach(Writers::stop);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    @Tag("newer-etcd")
    void besideEtcd() throws IOException {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).add(1, ServerProgram.etcd()).add(2, ServerProgram.KVD)) {
            killLeaders(cluster.start(), List.of(), REDUCED_KILL_COUNT, false, _ -> { });
            requireEachPutOnce(cluster);
        }
    }

    /// Each killed member comes back as the other release.
    @Test
    @Tag("released")
    void whileMembersAreUpgradedAndRolledBack() throws IOException {
        ServerProgram released = ServerProgram.kvd(LinkedImage.released());
        try (ProcessCluster cluster =
                new ProcessCluster(folder).add(1, released).add(2, ServerProgram.KVD)) {
            Set<ProcessMember> old = new HashSet<>(Set.of(cluster.member(1)));
            killLeaders(cluster.start(), List.of(), REDUCED_KILL_COUNT, false, member ->
                    member.switchProgram(toggle(old, member) ? released : ServerProgram.KVD));
            requireEachPutOnce(cluster);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    /// Adds the member to the set or removes it, and returns whether it is in the set afterwards.
    private static boolean toggle(Set<ProcessMember> set, ProcessMember member) {
        return !set.remove(member) && set.add(member);
    }

    private void killLeadersUnderLocks(ProcessCluster cluster, List<ProcessMember> replicas,
            int kills) throws IOException {
        List<ProcessMember> all =
                Stream.concat(cluster.members().stream(), replicas.stream()).toList();
        try (var contenders = new LockContenders(all)) {
            killLeaders(cluster, replicas, kills, true, _ -> contenders.awaitGrants());
        }
        requireEachPutOnce(cluster);
    }

    /// Makes one member after the other the leader and kills it, so that each program is killed.
    ///
    /// @param suspends whether some leaders are suspended for an election before they are killed
    /// @param beforeStart runs while a killed member is down
    private void killLeaders(ProcessCluster cluster, List<ProcessMember> replicas, int kills,
            boolean suspends, MemberAction beforeStart) throws IOException {
        Map<ProcessMember, Writers> writers = new HashMap<>();
        try {
            cluster.awaitLeader();
            cluster.members().forEach(member -> writers.put(member, new Writers(member)));
            replicas.forEach(replica -> writers.put(replica, new Writers(replica)));
            for (int i = 0; i < kills; i++) {
                ProcessMember victim = cluster.members().get(i % cluster.members().size());
                awaitWrites(writers);
                if (suspends && i % KILLS_PER_SUSPENSION == 0) {
                    makeLeader(cluster, victim, writers);
                    suspendUntilReplaced(victim, writers);
                }
                makeLeader(cluster, victim, writers);
                kill(victim, writers);
                awaitWrites(writers);
                beforeStart.run(victim);
                writers.put(victim, new Writers(victim.start()));
            }
        } finally {
            writers.values().forEach(Writers::stop);
        }
    }

    private static void kill(ProcessMember victim, Map<ProcessMember, Writers> writers) {
        writers.get(victim).expectsFailures = true;
        victim.kill();
        writers.remove(victim).stop();
    }

    private interface MemberAction {

        void run(ProcessMember member) throws IOException;
    }

    private static void makeLeader(ProcessCluster cluster, ProcessMember member,
            Map<ProcessMember, Writers> writers) throws IOException {
        if (!member.isLeader()) {
            cluster.leader().transferLeadershipTo(member);
            awaitWrites(writers);
        }
    }

    /// Suspends the leader until another member leads. Meanwhile clients give up calls whose writes
    /// were lost; the old leader receives those writes when it resumes.
    private static void suspendUntilReplaced(ProcessMember leader,
            Map<ProcessMember, Writers> writers) throws IOException {
        Map<ProcessMember, Writers> others = new HashMap<>(writers);
        others.remove(leader).expectsFailures = true;
        leader.process().signal("STOP");
        try {
            awaitWrites(others);
        } finally {
            leader.process().signal("CONT");
        }
        awaitWrites(writers);
    }

    private static void awaitWrites(Map<ProcessMember, Writers> writers) throws IOException {
        for (Writers of : writers.values()) {
            long enough = of.acknowledgedCount.get() + 2 * WRITERS_PER_MEMBER;
            Await.until("writes are acknowledged", () -> of.acknowledgedCount.get() >= enough);
        }
    }

    private void requireEachPutOnce(ProcessCluster cluster) throws IOException {
        ProcessMember member = cluster.leader();
        Set<String> lost = new HashSet<>(acknowledged);
        for (KeyValue stored
                : member.rpc().range(RpcClient.allKeys().setKeysOnly(true)).getKvsList()) {
            assertEquals(1, stored.getVersion(), stored.getKey().toStringUtf8());
            lost.remove(stored.getKey().toStringUtf8());
        }
        assertTrue(lost.isEmpty(), () -> "lost: " + lost);
        cluster.requireEqualData("at the end");
        System.out.printf("LeaderKillsIT: %d puts acknowledged, %d failed at surviving members%n",
                acknowledged.size(), failures.size());
    }

    /// The threads that write to one member, from one start of its process until the next kill.
    private final class Writers {

        private final List<Thread> threads = new ArrayList<>();
        private final AtomicLong acknowledgedCount = new AtomicLong();
        private volatile boolean expectsFailures;
        private volatile boolean stopped;

        Writers(ProcessMember member) {
            for (int i = 0; i < WRITERS_PER_MEMBER; i++) {
                threads.add(Thread.ofPlatform().daemon().start(() -> write(member)));
            }
        }

        private void write(ProcessMember member) {
            while (!stopped) {
                String key = "k" + keyCount.incrementAndGet();
                Instant start = Instant.now();
                try {
                    member.rpc().put(key, "v");
                    acknowledged.add(key);
                    acknowledgedCount.incrementAndGet();
                } catch (StatusRuntimeException failed) {
                    if (!expectsFailures) {
                        failures.add("%s, from %s to %s: %s".formatted(member.directory(), start,
                                Instant.now(), failed.getMessage()));
                    }
                }
                Await.pause(PAUSE_MS);
            }
        }

        void stop() {
            stopped = true;
            for (Thread thread : threads) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
