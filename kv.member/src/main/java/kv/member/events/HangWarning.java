package kv.member.events;

import java.time.Duration;
import java.util.function.LongSupplier;
import kv.member.log.Log;

/// Warns while another thread is in a call that does not return. That thread only publishes a
/// number for its call, so it reads no clock. Confined to kvd-events.
public final class HangWarning {

    static final long POLL_INTERVAL_MS = 1_000;
    private static final Log LOG = Log.of(HangWarning.class);
    private static final long REPEAT_NS = Duration.ofMinutes(1).toNanos();
    /// A longer time between two polls means that the whole process was paused.
    private static final long MAX_STEP_NS = Duration.ofSeconds(2).toNanos();

    private final Subject subject;
    private final LongSupplier currentCall;
    private long call;
    private long polledNs;
    private long waitedNs;
    private long warnAtNs;

    /// What can hang.
    public enum Subject {
        /// A write of the log with its sync.
        WAL("still waiting for the disk of the log", 5,
                "check the disk of --wal-dir or --data-dir"),
        /// Any work on the engine's thread. A sync may have to write all its buffers first.
        ENGINE("still waiting for the storage engine", 15, "check the disk of --data-dir"),
        /// A call to the backup target.
        BACKUP("still waiting for the target of the backup", 15,
                "check the storage behind --backup-url, and the network to it");

        private final String message;
        private final Duration limit;
        private final String nextStep;

        Subject(String message, int limitSeconds, String nextStep) {
            this.message = message;
            this.limit = Duration.ofSeconds(limitSeconds);
            this.nextStep = nextStep;
        }
    }

    /// @param currentCall a number that differs from call to call, and is 0 without a call
    public HangWarning(Subject subject, LongSupplier currentCall) {
        this.subject = subject;
        this.currentCall = currentCall;
    }

    void poll(long nowNs) {
        long current = currentCall.getAsLong();
        if (current == 0 || current != call) {
            call = current;
            waitedNs = 0;
            warnAtNs = subject.limit.toNanos();
        } else {
            waitedNs += Math.min(nowNs - polledNs, MAX_STEP_NS);
        }
        polledNs = nowNs;
        if (waitedNs >= warnAtNs) {
            warnAtNs += REPEAT_NS;
            LOG.warn(subject.message, "waited", Duration.ofNanos(waitedNs),
                    "next-step", subject.nextStep);
        }
    }
}
