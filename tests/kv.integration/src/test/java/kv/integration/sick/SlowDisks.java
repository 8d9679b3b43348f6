package kv.integration.sick;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// Delays each disk sync of the faulty members.
final class SlowDisks implements GrayFailure {

    private static final Duration WAIT_AFTER_FAULT = Duration.ofSeconds(3);
    private static final Duration BEFORE_KILL = Duration.ofSeconds(5);
    private static final Duration AFTER_KILL = Duration.ofSeconds(30);

    private final List<SlowDisk> disks = new ArrayList<>();
    private final Duration delay;
    private final Duration length;
    private final boolean killsLeader;

    private SlowDisks(Duration delay, Duration length, boolean killsLeader) {
        this.delay = delay;
        this.length = length;
        this.killsLeader = killsLeader;
    }

    static SlowDisks delayedBy(long millis) {
        return new SlowDisks(Duration.ofMillis(millis), DURATION, false);
    }

    /// Disks on which no sync returns for the given time.
    static SlowDisks hanging(Duration length) {
        return new SlowDisks(Duration.ofDays(1), length, false);
    }

    /// The disks are slow, and after some seconds m1 is killed.
    static SlowDisks withKill(long millis) {
        return new SlowDisks(Duration.ofMillis(millis), BEFORE_KILL, true);
    }

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : sick) {
            disks.add(new SlowDisk(member));
        }
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (SlowDisk disk : disks) {
            disk.clearWaitLog();
            disk.setSyncDelay(delay);
        }
        Await.pause(length.toMillis());
        if (killsLeader) {
            cluster.member(1).kill();
            Await.pause(AFTER_KILL.toMillis());
        }
        for (SlowDisk disk : disks) {
            disk.setSyncDelay(Duration.ZERO);
        }
        // Timers that have expired during the fault take effect only now.
        Await.pause(WAIT_AFTER_FAULT.toMillis());
        if (delay.compareTo(length) >= 0) {
            // Of several disks, the first is the leader's. If that hangs before the leader has sent
            // an entry, a follower has nothing to sync.
            disks.getFirst().requireWaitOf(length.dividedBy(2));
            return;
        }
        for (SlowDisk disk : disks) {
            disk.requireWaitOf(delay);
        }
    }
}
