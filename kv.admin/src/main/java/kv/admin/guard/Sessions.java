package kv.admin.guard;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// The sessions of all browsers, in memory only. A session ends when it is not used for half an
/// hour, and after twelve hours in any case. Thread-safe.
///
/// A login always creates a new id, so nobody can make a browser use an id that they know.
public final class Sessions {

    private static final long IDLE_NS = Duration.ofMinutes(30).toNanos();
    private static final long WHOLE_NS = Duration.ofHours(12).toNanos();
    /// Maximum number of sessions. A further one ends the one that was not used for longest.
    private static final int MOST = 1000;

    private final LongSupplier clockNs;
    private final Executor inAMinute;
    private final Secrets secrets = new Secrets();
    /// In the order of their last use.
    private final Map<String, Entry> sessions = new LinkedHashMap<>(16, 0.75f, true);
    private boolean sweepScheduled;

    private record Entry(Session session, long startedNs, long usedNs) {

        boolean isOver(long nowNs) {
            return nowNs - usedNs > IDLE_NS || nowNs - startedNs > WHOLE_NS;
        }
    }

    /// @param clockNs a clock like [System#nanoTime()]
    /// @param inAMinute runs a task after a minute
    public Sessions(LongSupplier clockNs, Executor inAMinute) {
        this.clockNs = clockNs;
        this.inAMinute = inAMinute;
    }

    /// Starts a session.
    public synchronized Session start(String user, Login login) {
        var session = new Session(secrets.next(), user, login);
        long nowNs = clockNs.getAsLong();
        sessions.values().removeIf(entry -> entry.isOver(nowNs));
        if (sessions.size() >= MOST) {
            // Guests first: they get a session without a password, and must not log users out.
            end(sessions.values().stream().map(Entry::session)
                    .min(Comparator.comparing(old -> !old.token().isEmpty())).orElseThrow());
        }
        sessions.put(session.id(), new Entry(session, nowNs, nowNs));
        scheduleSweep();
        return session;
    }

    private void scheduleSweep() {
        if (!sweepScheduled && !sessions.isEmpty()) {
            sweepScheduled = true;
            inAMinute.execute(this::sweep);
        }
    }

    /// Sessions hold passwords, so they must go even if no browser ever comes back.
    private synchronized void sweep() {
        long nowNs = clockNs.getAsLong();
        sessions.values().removeIf(entry -> entry.isOver(nowNs));
        sweepScheduled = false;
        scheduleSweep();
    }

    /// Finds the session of a cookie and prolongs it.
    ///
    /// @param id the value of the cookie; may be null
    public synchronized Optional<Session> find(String id) {
        long nowNs = clockNs.getAsLong();
        Entry entry = sessions.get(id);
        if (entry == null || entry.isOver(nowNs)) {
            return Optional.empty();
        }
        sessions.put(id, new Entry(entry.session(), entry.startedNs(), nowNs));
        return Optional.of(entry.session());
    }

    /// Ends a session.
    public synchronized void end(Session session) {
        sessions.remove(session.id());
    }
}
