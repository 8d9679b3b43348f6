package kv.admin.web;

import io.javalin.http.Context;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.admin.frame.Call;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.service.ClientCall;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;

/// Finds out whether the browser of a request has closed its connection. Jetty does not read a
/// connection while a request runs, so this class does, after the request's body. Thread-safe.
///
/// Nothing is read in the first second of a request. So a script that closes its sending half
/// early, or pipelines its requests, still gets the quick responses.
final class BrowserPresence {

    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Context context;
    private final Request request;
    private CompletableFuture<Void> timer;
    /// Long reads make one call after the other. Keeping earlier calls would keep their responses.
    private ClientCall latestCall = ClientCall.unlimited();
    private boolean left;
    private boolean ended;

    BrowserPresence(Context context) {
        this.context = context;
        request = ServletContextRequest.getServletContextRequest(context.req());
    }

    /// Refuses a request whose browser has left while it waited for its turn.
    synchronized void require() {
        if (System.nanoTime() - request.getBeginNanoTime() > POLL_NS && hasLeft()) {
            throw new Refusal(408, "The connection was closed, so nothing was done.");
        }
    }

    /// Runs an action that changes nothing, and cancels its calls when the browser leaves.
    Object read(Call.Action action, Visit visit) {
        pollLater();
        try {
            return action.answer(new Visit(visit.values(), visit.session(), visit.credentials(),
                    visit.user(), this::track));
        } finally {
            end();
        }
    }

    private synchronized ClientCall track(ClientCall call) {
        latestCall = call;
        if (left) {
            call.cancel();
        }
        return call;
    }

    private synchronized void pollLater() {
        timer = new CompletableFuture<>();
        timer.completeOnTimeout(null, POLL_NS, TimeUnit.NANOSECONDS).thenRun(this::poll);
    }

    private synchronized void poll() {
        left = !ended && hasLeft();
        if (left) {
            latestCall.cancel();
        } else if (!ended) {
            pollLater();
        }
    }

    private synchronized void end() {
        ended = true;
        timer.cancel(false);
    }

    private boolean hasLeft() {
        try {
            int count = request.getConnectionMetaData().getConnection().getEndPoint()
                    .fill(BufferUtil.allocate(1));
            if (count > 0) {
                // A pipelined request has lost a byte, so its client must send it again.
                context.header("Connection", "close");
            }
            return count < 0;
        } catch (IOException reset) {
            return true;
        }
    }
}
