package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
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
import kv.harness.Cluster;
import kv.harness.Image;
import kv.harness.Member;
import kv.harness.Program;
import kv.harness.Rpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    private static final int KILLS = Integer.getInteger("kvd.leader.kills", 20);
    private static final int FEWER_KILLS = Math.max(4, KILLS / 10);
    private static final int SILENT_EVERY = 4;
    private static final int WRITERS_PER_MEMBER = 3;
    private static final int PAUSE_MS = 10;

    @TempDir
    private Path folder;
    private final AtomicLong keys = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    @Test
    @Tag("faults")
    void threeMembers() throws IOException {
        try (Cluster cluster = Cluster.ofThree(folder).start()) {
            killLeadersUnderLocks(cluster, List.of(), KILLS);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    @Tag("faults")
    void fiveMembersAndAReplica() throws IOException {
        try (Cluster cluster = new Cluster(folder).add(5, Program.KVD).start();
                Member replica = Member.kvd(folder.resolve("replica"))) {
            replica.start("--replica", "--join", cluster.member(1).clientUrl());
            killLeadersUnderLocks(cluster, List.of(replica), FEWER_KILLS);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    @Tag("newer-etcd")
    void besideEtcd() throws IOException {
        try (Cluster cluster = new Cluster(folder).add(1, Program.etcd()).add(2, Program.KVD)) {
            killLeaders(cluster.start(), List.of(), FEWER_KILLS, false, _ -> { });
            requireEachPutOnce(cluster);
        }
    }

    /// Each killed member comes back as the other release.
    @Test
    @Tag("released")
    void whileMembersAreUpgradedAndRolledBack() throws IOException {
        Program released = Program.kvd(Image.released());
        try (Cluster cluster = new Cluster(folder).add(1, released).add(2, Program.KVD)) {
            Set<Member> old = new HashSet<>(Set.of(cluster.member(1)));
            killLeaders(cluster.start(), List.of(), FEWER_KILLS, false,
                    member -> member.become(toggle(old, member) ? released : Program.KVD));
            requireEachPutOnce(cluster);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    /// Adds the member to the set or removes it, and returns whether it is in the set afterwards.
    private static boolean toggle(Set<Member> set, Member member) {
        return !set.remove(member) && set.add(member);
    }

    private void killLeadersUnderLocks(Cluster cluster, List<Member> replicas, int kills)
            throws IOException {
        List<Member> all = Stream.concat(cluster.members().stream(), replicas.stream()).toList();
        try (var contenders = new LockContenders(all)) {
            killLeaders(cluster, replicas, kills, true, _ -> contenders.awaitGrants());
        }
        requireEachPutOnce(cluster);
    }

    /// Makes one member after the other the leader and kills it, so that each program is killed.
    ///
    /// @param silences whether some leaders are suspended for an election before they are killed
    /// @param beforeStart runs while a killed member is down
    private void killLeaders(Cluster cluster, List<Member> replicas, int kills, boolean silences,
            MemberAction beforeStart) throws IOException {
        Map<Member, Writers> writers = new HashMap<>();
        try {
            cluster.awaitLeader();
            cluster.members().forEach(member -> writers.put(member, new Writers(member)));
            replicas.forEach(replica -> writers.put(replica, new Writers(replica)));
            for (int i = 0; i < kills; i++) {
                Member victim = cluster.members().get(i % cluster.members().size());
                awaitWrites(writers);
                if (silences && i % SILENT_EVERY == 0) {
                    makeLeader(cluster, victim, writers);
                    suspendUntilReplaced(victim, writers);
                }
                makeLeader(cluster, victim, writers);
                writers.get(victim).expectsFailures = true;
                victim.kill();
                writers.remove(victim).stop();
                awaitWrites(writers);
                beforeStart.run(victim);
                writers.put(victim, new Writers(victim.start()));
            }
        } finally {
            writers.values().forEach(Writers::stop);
        }
    }

    private interface MemberAction {

        void run(Member member) throws IOException;
    }

    private static void makeLeader(Cluster cluster, Member member, Map<Member, Writers> writers)
            throws IOException {
        if (!member.leads()) {
            cluster.leader().transferLeadershipTo(member);
            awaitWrites(writers);
        }
    }

    /// Suspends the leader until another member leads. Meanwhile clients give up calls whose writes
    /// were lost; the old leader receives those writes when it resumes.
    private static void suspendUntilReplaced(Member leader, Map<Member, Writers> writers)
            throws IOException {
        Map<Member, Writers> others = new HashMap<>(writers);
        others.remove(leader).expectsFailures = true;
        leader.process().signal("STOP");
        try {
            awaitWrites(others);
        } finally {
            leader.process().signal("CONT");
        }
        awaitWrites(writers);
    }

    private static void awaitWrites(Map<Member, Writers> writers) throws IOException {
        for (Writers of : writers.values()) {
            long enough = of.written.get() + 2 * WRITERS_PER_MEMBER;
            Await.until("writes are acknowledged", () -> of.written.get() >= enough);
        }
    }

    private void requireEachPutOnce(Cluster cluster) throws IOException {
        Member member = cluster.leader();
        Set<String> lost = new HashSet<>(acknowledged);
        for (KeyValue stored : member.rpc().range(Rpc.allKeys().setKeysOnly(true)).getKvsList()) {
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
        private final AtomicLong written = new AtomicLong();
        private volatile boolean expectsFailures;
        private volatile boolean stopped;

        Writers(Member member) {
            for (int i = 0; i < WRITERS_PER_MEMBER; i++) {
                threads.add(Thread.ofPlatform().daemon().start(() -> write(member)));
            }
        }

        private void write(Member member) {
            while (!stopped) {
                String key = "k" + keys.incrementAndGet();
                try {
                    member.rpc().put(key, "v");
                    acknowledged.add(key);
                    written.incrementAndGet();
                } catch (StatusRuntimeException failed) {
                    if (!expectsFailures) {
                        failures.add(member.name() + ": " + failed.getMessage());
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
