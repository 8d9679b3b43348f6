package kv.member.loop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Ends responses whose client has taken nothing for a minute. Any thread adds and removes them.
/// The loop has no deadline of its own, so it must share its thread with a periodic task.
public final class StallCheck implements Loop {

    private static final long STALL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    /// A response that is being sent. Its methods are called on the loop's thread.
    public interface Response {

        /// Number of pieces sent so far.
        long sentPieces();

        /// Called at each check after a minute without a new piece.
        void stalled();
    }

    private record Progress(long pieces, long sinceNs) {
    }

    private final Map<Response, Progress> responses = new ConcurrentHashMap<>();
    private long nextCheckNs = Long.MIN_VALUE;

    /// Begins to check a response.
    public void add(Response response) {
        responses.put(response, new Progress(-1, 0));
    }

    /// Forgets a response that has ended.
    public void remove(Response response) {
        responses.remove(response);
    }

    @Override
    public String roleName() {
        return "kvd-stalls";
    }

    @Override
    public int doWork(long nowNs) {
        if (nowNs >= nextCheckNs) {
            nextCheckNs = nowNs + CHECK_NS;
            responses.forEach((response, last) -> check(response, last, nowNs));
        }
        return 0;
    }

    private void check(Response response, Progress last, long nowNs) {
        long pieces = response.sentPieces();
        if (pieces != last.pieces()) {
            responses.replace(response, new Progress(pieces, nowNs));
        } else if (nowNs - last.sinceNs() >= STALL_NS) {
            response.stalled();
        }
    }
}
