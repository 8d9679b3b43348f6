package kv.admin.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.javalin.Javalin;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LargeRequestsTest {

    private final LargeRequests requests = new LargeRequests(Duration.ZERO);
    private final Semaphore entered = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);
    @AutoClose("stop")
    private final Javalin server = Javalin.create(config -> config.routes
            .post("/{name}", context ->
                    requests.handle(context, context.path().equals("/user"), this::respond)))
            .start("127.0.0.1", 0);

    private void respond(Context context) throws InterruptedException {
        context.body();
        if (context.path().equals("/slow")) {
            entered.release();
            mayEnd.acquire();
        }
    }

    private int post(String path, int size, boolean chunked) throws IOException {
        var http = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + server.port() + path).toURL().openConnection();
        http.setDoOutput(true);
        if (chunked) {
            http.setChunkedStreamingMode(0);
        }
        http.getOutputStream().write(new byte[size]);
        return http.getResponseCode();
    }

    @Test
    void onlySmallRequestsAndUsersPassALargeRequestOfAGuest() throws Exception {
        var slow = new FutureTask<>(() -> post("/slow", 900_000, false));
        Thread.startVirtualThread(slow);
        entered.acquire();
        assertEquals(503, post("/a", 900_000, false));
        assertEquals(503, post("/a", 900_000, true));
        assertEquals(200, post("/a", 100, false));
        assertEquals(200, post("/user", 900_000, false));
        mayEnd.release();
        assertEquals(200, slow.get());
        assertEquals(200, post("/a", 900_000, false));
    }
}
