package kv.admin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.console.ConsoleOptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Browsers that leave a console whose cluster responds only when the test says so. They close only
/// their sending half, so that the test sees the response.
@Timeout(60)
class DepartedBrowserTest {

    /// Longer than the console's pause between two looks at a connection.
    private static final long POLL_MS = 1_500;
    private static final String SPACE = "GET /api/v1/space HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String COPY = "{\"prefix\":\"/a/\",\"to\":\"/b/\"}";

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    @AutoClose
    private final AdminConsole console = AdminConsole.start(ConsoleOptions.local(
            URI.create("http://127.0.0.1:0"), new AdminConsoleTest.FewServices(Services.none()
                    .with(AuthService.class, service(AuthService.class))
                    .with(KvService.class, service(KvService.class))), () -> "", true));

    private record Asked(CallContext call, Reply<MessageLite> reply) {

        void refuse() {
            reply.fail(new KvException(ErrorCode.NO_LEADER));
        }
    }

    @SuppressWarnings("unchecked")
    private <S> S service(Class<S> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    var reply = (Reply<MessageLite>) arguments[2];
                    if (type == AuthService.class) {
                        reply.complete(AuthStatusResponse.getDefaultInstance());
                    } else {
                        asked.add(new Asked((CallContext) arguments[0], reply));
                    }
                    return null;
                }));
    }

    private Socket send(String text) throws IOException {
        var browser = new Socket(console.address().getHost(), console.address().getPort());
        browser.setSoTimeout(20_000);
        write(browser, text);
        return browser;
    }

    private static void write(Socket browser, String text) throws IOException {
        browser.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String response(Socket browser) throws IOException {
        return new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String largeCopy() {
        return "POST /api/v1/keys/copy HTTP/1.0\r\nHost: localhost\r\nContent-Length: "
                + (COPY.length() + 33_000) + "\r\n\r\n" + COPY + " ".repeat(33_000);
    }

    @Test
    void aLongReadIsCancelledAndSoIsItsNextCall() throws Exception {
        try (Socket browser = send(SPACE)) {
            Asked first = asked.take();
            var cancelled = new CountDownLatch(1);
            first.call().onCancel(cancelled::countDown);
            browser.shutdownOutput();
            cancelled.await();

            first.reply().complete(RangeResponse.getDefaultInstance());
            Asked next = asked.take();
            assertTrue(next.call().cancelled());
            next.refuse();
        }
    }

    @Test
    void aLongReadGoesOnForAClientThatPipelinesAndThenEndsItsConnection() throws Exception {
        try (Socket script = send(SPACE)) {
            Asked first = asked.take();
            write(script, "G");
            assertNull(asked.poll(POLL_MS, TimeUnit.MILLISECONDS));
            assertFalse(first.call().cancelled());
            first.refuse();
            assertTrue(response(script).contains("Connection: close"));
        }
    }

    @Test
    void aChangeThatHasBegunGoesOnAndOneThatWaitsForItsTurnDoesNotBegin() throws Exception {
        try (Socket first = send(largeCopy())) {
            Asked begun = asked.take();
            first.shutdownOutput();
            try (Socket second = send(largeCopy())) {
                second.shutdownOutput();
                assertNull(asked.poll(POLL_MS, TimeUnit.MILLISECONDS));
                assertFalse(begun.call().cancelled());
                begun.refuse();
                assertTrue(response(second).contains("nothing was done"));
            }
        }
        assertTrue(asked.isEmpty());
    }
}
