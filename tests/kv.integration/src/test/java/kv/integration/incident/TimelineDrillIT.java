package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the timeline of events reports the faults that a drill has injected: no false event,
/// none twice, none missing, and causes before their effects. `-Dkvd.seed=N` gives the faults
/// another order.
@Tag("long")
@Tag("sick")
@Tag("alone")
@Timeout(600)
class TimelineDrillIT {

    private static final Path STEP_CLOCK = Path.of(System.getProperty("kvd.root"),
            "tests/kv.integration/src/test/resources/kv/integration/sick/step-clock.py");
    private static final String ELECTED = "m. became the leader \\(term \\d+\\)";
    /// Time to wait for late events: a member reports a peer's return only after five seconds.
    private static final long LATE_EVENTS_MS = 6_000;

    @TempDir
    private Path folder;
    @AutoClose
    private ProcessCluster cluster;
    private ExpectedEvents events;

    @Test
    void tellsEachFaultOnceAndNothingElse() throws Throwable {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        cluster = ProcessCluster.ofThree(folder, "--election-timeout=2000", "--backup-url",
                backup.toUri()).start();
        events = new ExpectedEvents(cluster);
        Await.pause(LATE_EVENTS_MS);
        List<Executable> faults = new ArrayList<>(List.of(this::killFollower, this::killLeader,
                this::restartFollower, this::restartLeader, this::freezeLeader,
                this::killBothFollowers, this::correctClock, () -> failBackup(backup)));
        Collections.shuffle(faults, new Random(Long.getLong("kvd.seed", 1)));
        for (Executable fault : faults) {
            cluster.awaitLeader();
            fault.execute();
        }
        Await.pause(LATE_EVENTS_MS);
        assertEquals("", events.errors());

        removeLeader();
        assertEquals("", events.errors());
    }

    @Test
    void tellsOnceThatDataDifferedAlsoAfterTheReplacement() throws IOException {
        cluster = ProcessCluster.ofThree(folder, "--compact-hash-check-time=1s");
        ProcessMember wrong = cluster.member(1).restore(snapshot("bad"));
        Path good = snapshot("good");
        cluster.member(2).restore(good);
        cluster.member(3).restore(good);
        events = new ExpectedEvents(cluster);
        events.beginFault("different data"); // the members compare their keys when they start
        events.allow(ELECTED + ".*", "m1 was stopped.*", "m. started.*", "The cluster version.*");
        cluster.start();
        events.await("A majority contradicted the data of m1.");
        wrong.stop();
        wrong.start();
        Await.pause(LATE_EVENTS_MS);
        assertEquals("", events.errors());

        wrong.kill();
        removeMember("m1");
        // The events of m1's orderly stop and of its election were lost with the removed member.
        // The removal can reach a member before that member has recorded the kill.
        events.allow("(m2|m3|m2 and m3) (lost contact with|reached|found the leader) m1.*",
                "m1 .* was removed.*");
        assertEquals("", events.errors());
    }

    @Test
    void tellsOfDifferentDataWithoutAMajority() throws IOException {
        cluster = new ProcessCluster(folder, "--compact-hash-check-time=1s")
                .add(2, ServerProgram.KVD);
        cluster.member(1).restore(snapshot("one"));
        cluster.member(2).restore(snapshot("two"));
        events = new ExpectedEvents(cluster.start());
        events.beginFault("a dispute");
        events.allow("The cluster version.*", ".* was removed.*", ELECTED + ".*");
        kvsh("compaction", "--physical", cluster.member(1).rpc().put("other", ""));
        String dispute = "The data of m1 .*, m2 .* differed, without a majority.";
        events.await(dispute);
        removeMember("m2");
        events.await(dispute, "The data was no longer in dispute, .*");
        assertEquals("", events.errors());
    }

    private Path snapshot(String value) throws IOException {
        Path file = folder.resolve(value + ".db");
        try (ProcessMember source = ProcessMember.kvd(folder.resolve(value)).start()) {
            source.rpc().put("key", value);
            source.etcdctl().succeed("snapshot", "save", file);
        }
        return file;
    }

    private void kvsh(Object... words) throws IOException {
        LinkedImage.BUILT.kvsh().with("--endpoints", events.endpoints()).succeed(words);
    }

    /// Like etcd, kvd refuses a removal until the voters have been connected for five seconds.
    private void removeMember(String name) throws IOException {
        Await.until(name + " is removed", () -> {
            CommandResult removal = LinkedImage.BUILT.kvsh()
                    .run("--endpoints", events.endpoints(), "member", "remove", name);
            if (removal.output().contains("unhealthy cluster")) {
                return false;
            }
            removal.requireSuccess();
            return true;
        });
    }

    private List<ProcessMember> followers() throws IOException {
        ProcessMember leader = cluster.leader();
        return cluster.members().stream().filter(one -> one != leader).toList();
    }

    private static String lostContactPattern(ProcessMember member) {
        return "m. and m. lost contact with " + member.name() + ".";
    }

    private static String startAfterCrashPattern(ProcessMember member) {
        return member.name() + " started with .* it had recorded no stop.";
    }

    private static String reachedAgainPattern(ProcessMember member) {
        return "m. and m. reached " + member.name() + " again, after .*";
    }

    private void killAndStart(ProcessMember member) throws IOException {
        member.kill();
        events.await(lostContactPattern(member));
        member.start();
        events.await(lostContactPattern(member), startAfterCrashPattern(member),
                reachedAgainPattern(member));
    }

    private void killFollower() throws IOException {
        events.beginFault("a killed follower");
        killAndStart(followers().getFirst());
    }

    private void killLeader() throws IOException {
        events.beginFault("a killed leader");
        ProcessMember leader = cluster.leader();
        killAndStart(leader);
        events.await(ELECTED + ", because the process of " + leader.name() + " had ended; .*",
                startAfterCrashPattern(leader));
    }

    private void restart(ProcessMember member, String... between) throws IOException {
        member.stop();
        Await.pause(2_000); // long enough for the others to lose contact
        member.start();
        List<String> told = new ArrayList<>(List.of(between));
        told.addFirst(member.name() + " was stopped in an orderly way.");
        told.add(member.name() + " started with .*, after an orderly stop.");
        events.await(told.toArray(String[]::new));
        Await.pause(LATE_EVENTS_MS);
    }

    private void restartFollower() throws IOException {
        events.beginFault("an orderly restart of a follower");
        restart(followers().getLast());
    }

    private void restartLeader() throws IOException {
        events.beginFault("an orderly restart of the leader");
        ProcessMember leader = cluster.leader();
        restart(leader, ELECTED + ": " + leader.name() + " handed over before it stopped.");
    }

    private void freezeLeader() throws IOException {
        events.beginFault("a frozen leader");
        ProcessMember leader = cluster.leader();
        List<ProcessMember> others = followers();
        leader.process().signal("STOP");
        Await.until("another member leads",
                () -> others.stream().anyMatch(ProcessMember::isLeader));
        Await.pause(1_000);
        leader.process().signal("CONT");
        // The links time out only if the election takes long.
        events.allow(".* (lost contact with|reached) .*");
        events.await("The process of " + leader.name() + " stood still for .*",
                ELECTED + ", because it no longer heard " + leader.name() + "; .*");
        Await.pause(LATE_EVENTS_MS);
    }

    private void killBothFollowers() throws IOException {
        events.beginFault("two killed followers");
        String leader = cluster.leader().name();
        List<ProcessMember> others = followers();
        others.forEach(ProcessMember::kill);
        events.await(leader + " had no leader, .*");
        others.getFirst().start();
        events.await(startAfterCrashPattern(others.getFirst()), ELECTED + "( after its start)?\\.",
                leader + " had a leader again, .*");
        // A connection that has waited for a slow start can time out after another has succeeded.
        events.allow(others.getFirst().name() + " lost contact with m..");
        others.getLast().start();
        for (ProcessMember member : others) {
            events.await(leader + " lost contact with " + member.name() + ".",
                    startAfterCrashPattern(member),
                    ".*" + leader + ".* reached " + member.name() + " again, .*");
        }
    }

    private void correctClock() throws IOException {
        events.beginFault("a wrong clock that is corrected");
        List<ProcessMember> others = followers();
        ProcessMember wrong = others.getFirst();
        ExternalCommand step = ExternalCommand.of(
                ExternalProgram.require("python3", "python3"), STEP_CLOCK, wrong.process().pid());
        step.succeed(600);
        events.await("The clock of " + wrong.name() + " was set forward by 10 min.");
        killAndStart(others.getLast());
        step.succeed(0);
        events.await(reachedAgainPattern(others.getLast()),
                "The clock of " + wrong.name() + " was set back by 10 min.");
    }

    private void failBackup(Path backup) throws IOException {
        events.beginFault("a backup that fails under one leader and works under the next");
        ProcessMember leader = cluster.leader();
        ProcessMember next = followers().getFirst();
        Path away = Files.move(backup, folder.resolve("away"));
        leader.rpc().put("unsaved", "");
        String fails = "The backup began to fail at " + leader.name() + "; .*";
        events.await(fails);
        leader.transferLeadershipTo(next);
        Files.move(away, backup);
        events.await(fails, ELECTED + ": " + leader.name() + " handed over.",
                "The backup worked again at " + next.name() + ".");
    }

    /// Removes the leader. Events that only the leader had are lost with it, so this fault is
    /// checked in a separate timeline.
    private void removeLeader() throws IOException {
        events = new ExpectedEvents(cluster);
        events.beginFault("a removed leader");
        ProcessMember leader = cluster.leader();
        removeMember(leader.name());
        events.await(leader.name() + " .* was removed from the cluster.",
                ELECTED + "(, because m. had been removed|: m. handed over)\\.");
        Await.pause(LATE_EVENTS_MS);
    }
}
