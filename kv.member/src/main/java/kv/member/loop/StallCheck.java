package kv.member.loop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Ends responses whose client has taken nothing for a minute. Any thread adds and removes them.
public final class StallCheck {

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

    /// Begins to check a response.
    public void add(Response response) {
        responses.put(response, new Progress(-1, 0));
    }

    /// Forgets a response that has ended.
    public void remove(Response response) {
        responses.remove(response);
    }

    /// Creates the loop that checks the responses.
    public Loop loop() {
        return PeriodicLoop.every(CHECK_NS,
                nowNs -> responses.forEach((response, last) -> check(response, last, nowNs)));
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
