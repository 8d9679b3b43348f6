package kv.admin.web;

import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.admin.frame.Live;
import kv.admin.frame.Refusal;
import kv.api.KvException;

/// Sends events to open pages as server-sent events. Each stream has its own virtual thread.
/// Thread-safe.
final class EventStreams implements AutoCloseable {

    /// A comment after this time shows whether the browser is still there.
    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final int MOST = 200;

    private final Set<Live> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// Sends the events until the browser leaves or the console is closed.
    void send(Context context, Live live) throws InterruptedException {
        if (open.size() >= MOST) {
            live.close();
            throw new Refusal(503, "Too many pages with live data are open. Close some of them.");
        }
        open.add(live);
        try {
            HttpServletResponse response = context.res();
            response.setContentType("text/event-stream; charset=utf-8");
            // Otherwise nginx holds the events back until its buffer is full.
            response.setHeader("X-Accel-Buffering", "no");
            send(response.getOutputStream(), live);
        } catch (IOException e) {
            // The browser has left.
        } finally {
            open.remove(live);
            live.close();
        }
    }

    private void send(OutputStream out, Live live) throws IOException, InterruptedException {
        write(out, ": open\n\n");
        try {
            while (!closed) {
                Optional<Object> event = live.next(SILENCE);
                write(out, event.map(data -> "data: " + Answers.json(data) + "\n\n")
                        .orElse(":\n\n"));
            }
        } catch (KvException refusal) {
            write(out, "event: refusal\ndata: "
                    + Answers.json(Answers.fault(Answers.explain(refusal))) + "\n\n");
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    @Override
    public void close() {
        closed = true;
        open.forEach(Live::close);
    }
}
