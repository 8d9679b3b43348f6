package kv.shell;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.ElectionService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.shell.session.Connection;
import kv.shell.session.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JobsTest {

    private static final Map<String, MessageLite> ANSWERS = Map.of(
            "range", RangeResponse.newBuilder().setCount(1).addKvs(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("held"))).build(),
            "deleteRange", DeleteRangeResponse.getDefaultInstance(),
            "leaseGrant", LeaseGrantResponse.newBuilder().setID(7).setTTL(1).build(),
            "leaseRevoke", LeaseRevokeResponse.getDefaultInstance(),
            "txn", TxnResponse.newBuilder().setSucceeded(true)
                    .addResponses(ResponseOp.getDefaultInstance()).build(),
            "authenticate", AuthenticateResponse.newBuilder().setToken("t").build());

    private final List<String> methods = new CopyOnWriteArrayList<>();
    private final List<MessageLite> requests = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> printed = new LinkedBlockingQueue<>();
    private final Connection connection = new Connection(options -> new Answers());
    private final Jobs jobs = new Jobs(this::print, new Session(connection, Map.of()));
    private final CountDownLatch firstEnd = new CountDownLatch(1);
    private final Semaphore renewals = new Semaphore(0);
    /// The number of renewals that will fail. Transactions fail until one has succeeded.
    private final AtomicInteger outage = new AtomicInteger(-1);

    private void print(String line) {
        printed.add(line);
        if (line.startsWith("[1] ended")) {
            firstEnd.countDown();
        }
    }

    private void awaitLine(String beginning) throws InterruptedException {
        while (!printed.take().startsWith(beginning)) {
            // an earlier line
        }
    }

    @Test
    void deletesNoRangeWithoutAConfirmation() throws InterruptedException {
        jobs.start(List.of("del", "/", "--prefix"));
        awaitLine("Error: nothing was deleted");
        awaitLine("[1] ended with code 5");
        assertFalse(methods.contains("deleteRange"), methods.toString());
    }

    @Test
    void usesThePasswordOfTheShellOnlyToLogIn() throws InterruptedException {
        connection.logInAs(Optional.of(new Login("ann", "pw")));
        jobs.start(List.of("user", "add", "bob", "--user", "ann"));
        awaitLine("Error: empty password");
        jobs.start(List.of("get", "a", "--user", "ann"));
        awaitLine("[2] ended");
        assertEquals(AuthenticateRequest.newBuilder().setName("ann").setPassword("pw").build(),
                requests.getFirst());
    }

    @Test
    void releasesALockAtItsEnd() throws InterruptedException {
        jobs.start(List.of("lock", "a"));
        awaitLine("held");
        assertTrue(jobs.stop("1"));
        assertTrue(methods.contains("leaseRevoke"), methods.toString());
        jobs.start(List.of("lock", "b"));
        awaitLine("held");
        jobs.close();
        assertEquals(2, methods.stream().filter("leaseRevoke"::equals).count());
    }

    @Test
    void keepsTheLockAndTheShellUntilTheProgramHasEnded(@TempDir Path folder) throws Exception {
        Path running = Files.createFile(folder.resolve("running"));
        jobs.start(List.of("lock", "a", "--", "sh", "-c",
                "while [ -e \"$0\" ]; do sleep 0.1; done", running.toString()));
        while (ProcessHandle.current().children().findAny().isEmpty()) {
            renewals.acquire();
        }
        Thread end = Thread.ofPlatform().daemon().start(jobs::close);
        awaitLine("The shell ends after the program");
        renewals.drainPermits();
        renewals.acquire(4);
        assertTrue(end.isAlive());
        assertFalse(methods.contains("leaseRevoke"), methods.toString());
        Files.delete(running);
        awaitLine("[1] ended: ");
        assertTrue(methods.contains("leaseRevoke"), methods.toString());
        end.join();
    }

    @Test
    void holdsALockAfterWaitingThroughAnOutageLongerThanItsTtl() throws InterruptedException {
        outage.set(3);
        jobs.start(List.of("lock", "a"));
        awaitLine("held");
        jobs.stop("1");
        assertEquals("[1] ended: lock a", List.copyOf(printed).getLast());
    }

    @Test
    void endsAHolderAfterItsTtlWithoutARenewal() throws InterruptedException {
        jobs.start(List.of("lock", "a"));
        awaitLine("held");
        outage.set(Integer.MAX_VALUE);
        awaitLine("Error: session expired");
    }

    @Test
    void endsAnObserverWithoutAnError() throws InterruptedException {
        jobs.start(List.of("elect", "-l", "e"));
        awaitLine("observing");
        assertTrue(jobs.stop(""));
        assertEquals(List.of("[1] ended: elect -l e"), List.copyOf(printed));
    }

    /// A server that returns the responses in [#ANSWERS].
    private final class Answers implements ClientSession {

        @Override
        public Services services() {
            return Services.none().with(KvService.class, service(KvService.class))
                    .with(LeaseService.class, service(LeaseService.class))
                    .with(ElectionService.class, service(ElectionService.class))
                    .with(AuthService.class, service(AuthService.class));
        }

        @SuppressWarnings("unchecked") // the type matches the called method
        private <S> S service(Class<S> type) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                    (proxy, method, arguments) -> {
                        methods.add(method.getName());
                        if (method.getName().equals("leaseKeepAlive")) {
                            return renew((ReplyStream<MessageLite>) arguments[1]);
                        }
                        requests.add((MessageLite) arguments[1]);
                        if (method.getName().equals("observe")) {
                            observe((ClientCall) arguments[0], (ReplyStream<?>) arguments[2]);
                            return null;
                        }
                        answer(method.getName(), (Reply<MessageLite>) arguments[2]);
                        return null;
                    }));
        }

        private void answer(String method, Reply<MessageLite> reply) {
            if (method.equals("txn") && outage.get() >= 0) {
                reply.fail(new KvException(StatusCode.UNAVAILABLE, "down"));
            } else {
                reply.complete(ANSWERS.get(method));
            }
        }

        private Object renew(ReplyStream<MessageLite> answers) {
            if (outage.getAndDecrement() <= 0) {
                answers.next(LeaseKeepAliveResponse.newBuilder().setTTL(1).build());
            }
            answers.complete();
            renewals.release();
            return Proxy.newProxyInstance(RequestSink.class.getClassLoader(),
                    new Class<?>[] {RequestSink.class}, (_, _, _) -> null);
        }

        private void observe(ClientCall call, ReplyStream<?> leaders) {
            call.onCancel(() -> {
                leaders.fail(new KvException(StatusCode.CANCELED, "canceled"));
                // The command may end before the cancellation returns.
                assertDoesNotThrow(() -> firstEnd.await());
            });
            printed.add("observing");
        }

        @Override
        public Services servicesOf(String endpoint) {
            return services();
        }

        @Override
        public boolean awaitConnected() {
            return true;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }
}
