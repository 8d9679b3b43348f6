package kv.server.join;

import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.process.ResourceShortage;
import kv.member.cluster.RemovedMember;
import kv.member.config.RefusedStart;
import kv.member.loop.Clock;
import kv.server.join.LearnerStartsFile.Starts;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// Keeps a learner without room out of a restart loop, in which each start may cost the leader a
/// snapshot. The learner ends with a [RefusedStart], after which the systemd unit stays down.
///
/// None of our code runs when the JVM or the kernel ends the process for lack of memory. So each
/// start is stored as failed, until it has succeeded. Any thread.
public final class LearnerRestartLimit implements AutoCloseable {

    private static final int MAX_FAILED_STARTS = 5;
    /// A refusal ends by itself, for service managers that restart after every exit.
    private static final long REFUSAL_MS = TimeUnit.MINUTES.toMillis(30);
    /// A start that has needed a snapshot succeeds only by serving for this time.
    private static final long PROBATION_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long POLL_MS = 1_000;

    private final LearnerStartsFile file;
    private final long memoryBytes;
    private final Clock clock;
    private Supplier<Phase> phase = () -> Phase.UNLISTED;
    private Starts earlierStarts = Starts.NONE;
    private boolean learner;
    /// Whether the file counts this start as failed.
    private boolean counted;
    private OptionalLong servingSinceNs = OptionalLong.empty();
    private boolean closed;

    /// What the member is doing. All phases after the first two are those of a learner.
    public enum Phase { UNLISTED, VOTING, CATCHING_UP, SERVING, SERVING_AFTER_SNAPSHOT }

    /// @param memoryBytes the memory that the member may use
    public LearnerRestartLimit(
            FileAccess files, Path dataDirectory, long memoryBytes, Clock clock) {
        file = new LearnerStartsFile(files, DataDirectory.learnerStarts(dataDirectory));
        this.memoryBytes = memoryBytes;
        this.clock = clock;
    }

    /// Counts the restart of a learner. Called before its data is loaded.
    ///
    /// @throws RefusedStart if too many starts with this much memory have failed
    public synchronized void onRestart() {
        if (closed || !file.exists()) {
            return;
        }
        Starts last = file.read();
        int failures = memoryBytes > last.memoryBytes() ? 0 : last.count();
        if (failures >= MAX_FAILED_STARTS
                && Math.abs(clock.unixMs() - last.lastUnixMs()) < REFUSAL_MS) {
            throw RefusedStart.because("this learner keeps failing, and stays down to spare the"
                    + " leader", "its last " + failures + " starts have failed or were killed")
                    .advise("if it ran out of memory, give it more than " + (memoryBytes >> 20)
                            + " MiB (--memory-limit); after any other remedy, such as more space"
                            + " for --data-dir, or if it was promoted while it was down, delete "
                            + file.path() + "; then start it again");
        }
        earlierStarts = last;
        count(failures + 1);
    }

    private void count(int starts) {
        learner = true;
        counted = true;
        file.write(new Starts(starts, memoryBytes, clock.unixMs()));
    }

    /// Follows the member until it votes. Called before the member answers its peers.
    public synchronized void watch(Supplier<Phase> memberPhase) {
        phase = memberPhase;
        update();
        if (!closed) {
            clock.after(POLL_MS, () -> watch(memberPhase));
        }
    }

    /// Brings the file up to date with the member's phase.
    public synchronized void update() {
        Phase now = phase.get();
        if (closed || now == Phase.UNLISTED) {
            return;
        }
        if (now == Phase.VOTING) {
            learner = false;
            closed = true;
            file.delete();
            return;
        }
        if (!learner) {
            count(1);
        }
        if (now == Phase.SERVING || now == Phase.SERVING_AFTER_SNAPSHOT && hasPassedProbation()) {
            onSuccess();
        }
    }

    private boolean hasPassedProbation() {
        if (servingSinceNs.isEmpty()) {
            servingSinceNs = OptionalLong.of(clock.nowNs());
        }
        return clock.nowNs() - servingSinceNs.getAsLong() >= PROBATION_NS;
    }

    private void onSuccess() {
        if (counted && !closed) {
            counted = false;
            file.write(Starts.NONE);
        }
    }

    /// Called when a start is refused before it waits for the leader, as for a busy port. Such a
    /// start costs the leader nothing, and counts as neither a failure nor a success.
    public synchronized void onEarlyRefusal() {
        if (counted && !closed) {
            file.write(earlierStarts);
        }
        closed = true;
    }

    /// Called when the member has failed, before it is closed.
    ///
    /// @return the failure, or a [RefusedStart] if a learner has run out of disk space
    public synchronized Throwable onFailure(Throwable failure) {
        update();
        if (failure instanceof RemovedMember) {
            onSuccess();
        }
        closed = true;
        ResourceShortage shortage = ResourceShortage.in(failure).orElse(null);
        boolean diskFull = failure instanceof BrokenStore disk
                ? disk.reason() == BrokenStore.Cause.DISK_FULL : shortage == ResourceShortage.SPACE;
        if (learner && diskFull) {
            String reason = failure instanceof RefusedStart refusal
                    ? refusal.reason() : failure.getMessage();
            return RefusedStart.because("this learner has too little disk space; its data is"
                    + " intact", reason).advise("enlarge the disk of --data-dir or"
                            + " --wal-dir, or free inodes if df -i shows none, and start this"
                            + " learner again");
        }
        return failure;
    }

    /// An orderly stop counts as a success.
    @Override
    public synchronized void close() {
        update();
        onSuccess();
        closed = true;
    }
}
