package kv.member.loop;

import java.util.concurrent.TimeUnit;

/// Knows whether clients are making small calls, for whose sake a flood is paced. Any thread.
///
/// It keeps the last two connections, and each call writes only if that tells something new, so
/// that event loops do not contend. A lost update delays the answer by one call.
public final class SmallCalls {

    private static final long RECENT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REFRESH_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Clock clock;
    private volatile Seen last;
    /// The last call of another connection than that of [#last].
    private volatile Seen before;

    private record Seen(String client, long atNs) {
    }

    /// Creates it as if no call had been made.
    public SmallCalls(Clock clock) {
        this.clock = clock;
    }

    /// Notes a call with a small request and a small response.
    ///
    /// @param client the address of its connection
    public void note(String client, long nowNs) {
        Seen newest = last;
        if (newest != null && nowNs - newest.atNs() < REFRESH_NS) {
            return;
        }
        if (newest != null && !newest.client().equals(client)) {
            before = newest;
        }
        last = new Seen(client, nowNs);
    }

    /// Whether another connection than this one has recently made a small call.
    public boolean besides(String client) {
        Seen other = last;
        if (other != null && other.client().equals(client)) {
            other = before;
        }
        return other != null && clock.nowNs() - other.atNs() < RECENT_NS;
    }
}
