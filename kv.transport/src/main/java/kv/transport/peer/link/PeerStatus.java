package kv.transport.peer.link;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kv.api.process.LibraryConflict;
import kv.transport.peer.PeerLinks;

/// Whether a peer is reachable, and since when. Any thread.
final class PeerStatus {

    private static final System.Logger LOG = System.getLogger(PeerStatus.class.getName());

    /// A peer may start a little later than this member, which is no reason for a warning.
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /// Longer than the interval of the links' heartbeats, each of which makes the peer active.
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

    private final String peer;
    private final LongSupplier nowNs;
    private final Runnable lost;
    private volatile long activeSinceNs = PeerLinks.NEVER;
    private volatile long inactiveSinceNs;
    /// When the peer was last reported, or first known, and the reason in that report.
    private long reportedNs;
    private String reported = "";
    private boolean conflictReported;
    /// Whether the last change repeats a logged one. A peer that takes posts but refuses streams
    /// changes many times a second.
    private boolean flapping;

    /// @param lost called when the peer becomes unreachable
    PeerStatus(long id, Runnable lost) {
        this(id, lost, System::nanoTime);
    }

    PeerStatus(long id, Runnable lost, LongSupplier nowNs) {
        this.nowNs = nowNs;
        this.reportedNs = nowNs.getAsLong();
        this.inactiveSinceNs = reportedNs;
        this.peer = Long.toHexString(id);
        this.lost = lost;
    }

    /// Called when a message or probe has reached the peer.
    void activate() {
        if (activeSinceNs != PeerLinks.NEVER) {
            return;
        }
        synchronized (this) {
            if (activeSinceNs == PeerLinks.NEVER) {
                activeSinceNs = nowNs.getAsLong();
                LOG.log(flapping ? System.Logger.Level.DEBUG : System.Logger.Level.INFO,
                        "peer became active: " + peer);
            }
        }
    }

    /// Called when a connection or message has failed.
    ///
    /// @param way etcd's name of the stream or pipeline, such as `streamMsg`
    synchronized void deactivate(String way, String reason) {
        if (activeSinceNs == PeerLinks.NEVER) {
            LOG.log(isNews(reason) ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                    "failed to reach peer " + peer + " by " + way + ": " + reason);
            return;
        }
        flapping = Objects.equals(reason, reported)
                && nowNs.getAsLong() - inactiveSinceNs < SILENCE_NS && !isNews(reason);
        inactiveSinceNs = nowNs.getAsLong();
        activeSinceNs = PeerLinks.NEVER;
        LOG.log(flapping ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                "peer became inactive: " + peer + ", by " + way + ": " + reason);
        if (!flapping) {
            reportedNs = nowNs.getAsLong();
            reported = reason;
        }
        lost.run();
    }

    /// Called when a connection or message has failed, perhaps with an exception. If a library of
    /// this process has caused that, the log does not blame the peer.
    ///
    /// @param failure may be null
    synchronized void deactivate(String way, String reason, Throwable failure) {
        Throwable conflict = failure == null ? null : LibraryConflict.in(failure).orElse(null);
        if (conflict == null) {
            deactivate(way, reason);
            return;
        }
        if (!conflictReported) {
            conflictReported = true;
            LOG.log(System.Logger.Level.ERROR, LibraryConflict.SUMMARY + ": " + conflict
                    + ". Next: " + LibraryConflict.nextStep(conflict), failure);
        }
        if (active()) {
            activeSinceNs = PeerLinks.NEVER;
            lost.run();
        }
    }

    /// Whether the peer has stayed inactive, unlike after one failed request. A process that hangs
    /// keeps its streams open, and sends nothing.
    boolean silent() {
        return !active() && nowNs.getAsLong() - inactiveSinceNs >= SILENCE_NS;
    }

    /// Limits the warnings about an unreachable peer, which is tried many times a second.
    synchronized boolean isNews(String reason) {
        long quietNs = nowNs.getAsLong() - reportedNs;
        if (quietNs < (Objects.equals(reason, reported) ? REMINDER_NS : PATIENCE_NS)) {
            return false;
        }
        reportedNs += quietNs;
        reported = reason;
        return true;
    }

    boolean active() {
        return activeSinceNs != PeerLinks.NEVER;
    }

    long activeSinceNs() {
        return activeSinceNs;
    }
}
