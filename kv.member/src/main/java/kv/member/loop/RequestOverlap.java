package kv.member.loop;

import java.util.concurrent.TimeUnit;

/// Says when the next batch of requests may be sent while earlier ones are unanswered.
///
/// The pause grows with the batches under way. On a fast network the response comes first, so the
/// batches stay large and cheap. On a far link a request waits for a small part of the round trip:
/// at 200 ms, ten batches are under way, 20 ms apart. A silent member gets 70 in five seconds.
public final class RequestOverlap {

    private static final long PAUSE_NS_PER_BATCH = TimeUnit.MILLISECONDS.toNanos(2);

    private RequestOverlap() {
    }

    /// The least time between the newest batch and the next.
    public static long pauseNs(int unansweredCount) {
        return unansweredCount * PAUSE_NS_PER_BATCH;
    }
}
