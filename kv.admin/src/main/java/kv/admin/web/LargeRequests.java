package kv.admin.web;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kv.admin.frame.Refusal;

/// Runs one request with a large body at a time. Such a request takes many times its size from the
/// member's heap. The bodies of the waiting requests stay unread. Thread-safe.
///
/// Requests without a login have their own queue, so that a stranger's slow upload delays no user.
final class LargeRequests {

    private static final int MAX_SMALL_BYTES = 32 << 10;

    private final Semaphore usersTurn = new Semaphore(1, true);
    private final Semaphore guestsTurn = new Semaphore(1, true);
    private final Duration maxWait;

    LargeRequests(Duration maxWait) {
        this.maxWait = maxWait;
    }

    void handle(Context context, boolean loggedIn, Handler handler) throws Exception {
        Semaphore turn = loggedIn ? usersTurn : guestsTurn;
        boolean isSmall = context.req().getContentLengthLong() <= MAX_SMALL_BYTES
                && context.header("Transfer-Encoding") == null;
        if (isSmall) {
            handler.handle(context);
        } else if (turn.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                handler.handle(context);
            } finally {
                turn.release();
            }
        } else {
            discardBody(context);
            Answers.refuse(context, new Refusal(503,
                    "The console is busy with other large requests, and did nothing. Try again."));
        }
    }

    /// A client that is still sending would see a reset instead of the response.
    private static void discardBody(Context context) {
        try {
            context.bodyInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The client has left, or its body is malformed. It is refused anyway.
        }
    }
}
