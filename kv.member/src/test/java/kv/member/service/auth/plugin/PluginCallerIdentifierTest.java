package kv.member.service.auth.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Identity;
import kv.api.spi.authentication.Verdict;
import kv.member.call.CallerIdentifier;
import kv.member.loop.Clock;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.auth.AuthEdits;
import kv.store.auth.AuthState;
import kv.store.rows.TableRows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A member with a plugin that claims every credential, and whose verdicts the test gives.
class PluginCallerIdentifierTest {

    private static final Verdict ANN = new Verdict.Valid("x:ann", Instant.ofEpochSecond(100));

    private final SettableClock clock = new SettableClock();
    private final SimpleTokens own = new SimpleTokens(Long.MAX_VALUE / 2, clock, new Random(1), 0);
    private final List<CompletableFuture<Verdict>> checks = new ArrayList<>();
    private TableRows tables = TableRows.load(new HeapEngine(HeapState.EMPTY).snapshot());
    private AuthState users = AuthState.of(tables);
    private final AuthEdits edits = new AuthEdits(() -> users, (table, changes) -> {
        tables = tables.with(table, changes);
        users = users.after(table, tables);
    });
    private Supplier<CompletableFuture<Verdict>> answer = CompletableFuture::new;
    private PluginCallerIdentifier callers;

    private static final class SettableClock implements Clock {

        private final List<Runnable> timers = new ArrayList<>();
        private long nowMs;

        /// Runs all timers, whatever their delay.
        void set(long seconds) {
            nowMs = TimeUnit.SECONDS.toMillis(seconds);
            List<Runnable> due = List.copyOf(timers);
            timers.clear();
            due.forEach(Runnable::run);
        }

        @Override
        public long nowNs() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }

        @Override
        public long unixMs() {
            return nowMs;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            timers.add(task);
        }
    }

    @BeforeEach
    void start() {
        List.of("root", "x:ann").forEach(name ->
                edits.addUser(AuthUserAddRequest.newBuilder().setName(name).build()));
        edits.grantRole("root", "root");
        edits.enable();
        var plugin = new Authenticator() {
            @Override
            public boolean handles(Credential credential) {
                return true;
            }

            @Override
            public CompletableFuture<Verdict> check(Credential credential) {
                checks.add(answer.get());
                return checks.getLast();
            }
        };
        callers = new PluginCallerIdentifier(List.of(new PluginCredentialChecker("x", plugin,
                user -> users.account(user).isPresent(), clock, 7_000)),
                CallerIdentifier.UNKNOWN, own, () -> users, clock);
    }

    private static CallContext call(String token) {
        return ClientCall.unlimited().with(Map.of("authorization", "Bearer " + token));
    }

    private CompletableFuture<?> ask(String token, int requestBytes) {
        return callers.askPlugin(call(token), requestBytes).orElseThrow();
    }

    private Identity presentToken(String token, Verdict verdict) {
        CompletableFuture<?> asked = ask(token, 0);
        checks.getLast().complete(verdict);
        assertTrue(asked.isDone() && !asked.isCompletedExceptionally());
        return callers.identify(call(token));
    }

    private static String failure(CompletableFuture<?> asked) {
        return assertThrows(CompletionException.class, () -> asked.getNow(null)).getMessage();
    }

    @Test
    void aTokenIsItsUserAtTheCurrentRevisionUntilItExpires() {
        assertFalse(callers.knowsLogin(call("t")));
        assertEquals(new Identity("x:ann", users.revision()), presentToken("t", ANN));
        edits.addRole("raises the revision");
        clock.set(59);
        assertTrue(callers.knowsLogin(call("t")));
        assertEquals(new Identity("x:ann", users.revision()), callers.identify(call("t")));
        clock.set(100);
        assertEquals(Identity.NONE, callers.identify(call("t")));
        assertEquals(1, checks.size());
    }

    @Test
    void admitsOnlyExistingUsersAndNeverRoot() {
        assertEquals(Identity.NONE, presentToken("t", new Verdict.Valid("root")));
        assertEquals(Identity.NONE, presentToken("t", new Verdict.Valid("x:bob")));
        assertEquals(Identity.NONE, presentToken("t", new Verdict.Invalid("wrong")));
        assertEquals("x:ann", presentToken("t", ANN).user());
        edits.deleteUser("x:ann");
        assertEquals(Identity.NONE, callers.identify(call("t")));
    }

    @Test
    void aTokenInUseSurvivesAnOutageButNotARefusal() {
        presentToken("t", new Verdict.Valid("x:ann"));
        clock.set(60);
        assertEquals("x:ann", callers.identify(call("t")).user());
        clock.set(120);
        assertTrue(callers.knowsLogin(call("t")));
        assertEquals(3, checks.size());
        checks.getLast().complete(new Verdict.Invalid("withdrawn"));
        assertEquals(Identity.NONE, callers.identify(call("t")));
    }

    @Test
    void aTokenThatWasIdleIsCheckedBeforeItsNextCall() {
        presentToken("t", new Verdict.Valid("x:ann"));
        clock.set(120);
        assertFalse(callers.knowsLogin(call("t")));
        assertFalse(login("x", "t").orElseThrow().check().get().isDone());
        assertEquals(Identity.NONE, presentToken("t", new Verdict.Invalid("withdrawn")));
    }

    /// The gRPC proxy and kvsh take any other `Unavailable` for a member that cannot be reached.
    @Test
    void anOutageIsReportedAsAResponseOfTheMember() {
        answer = () -> CompletableFuture.failedFuture(new IllegalStateException("down"));
        assertTrue(failure(ask("t", 0)).contains(": etcdserver: the plugin x"));
    }

    @Test
    void aPluginThatHangsDelaysFewCallsAndNoKnownClient() {
        presentToken("known", ANN);
        own.issue("own", 2, "root");
        CompletableFuture<?> first = ask("new", PluginCredentialChecker.MAX_WAITING_BYTES / 2);
        assertTrue(failure(ask("large", PluginCredentialChecker.MAX_WAITING_BYTES / 2))
                .contains("too many"));
        for (int i = 1; i < PluginCredentialChecker.MAX_WAITING_CALLS; i++) {
            assertFalse(ask("new", 0).isDone());
        }
        assertTrue(failure(ask("new", 0)).contains("too many"));
        assertEquals(2, checks.size());
        assertTrue(callers.knowsLogin(call("known")) && callers.knowsLogin(call("own.1")));
        assertEquals(Optional.empty(), login("root", "secret"));
        clock.set(7);
        assertTrue(failure(first).contains("the plugin x cannot check"));
        assertEquals("x:ann", presentToken("new", ANN).user());
    }

    @Test
    void aFaultyPluginGivesNoVerdict() {
        answer = () -> {
            throw new IllegalStateException("broken");
        };
        assertTrue(failure(ask("t", 0)).contains("the plugin x cannot check"));
        answer = () -> CompletableFuture.completedFuture(null);
        assertTrue(failure(ask("t", 0)).contains("the plugin x cannot check"));
    }

    @Test
    void forgetsTheTokensThatWereUnusedLongest() {
        String padding = "x".repeat(16_000);
        presentToken("unused" + padding, ANN);
        presentToken("used", ANN);
        for (int i = 0; i < ValidTokenCache.MAX_BYTES / padding.length(); i++) {
            clock.set(1 + i / 20);
            presentToken(i + padding, ANN);
            assertTrue(callers.knowsLogin(call("used")));
        }
        assertFalse(callers.knowsLogin(call("unused" + padding)));
        assertEquals(Optional.empty(), callers.askPlugin(call(padding + padding), 0));
    }

    @Test
    void keepsTheTokensOfOpenStreams() {
        String padding = "x".repeat(16_000);
        List<KvException> ends = new ArrayList<>();
        for (int i = 0; i <= ValidTokenCache.MAX_BYTES / padding.length(); i++) {
            presentToken(i + padding, ANN);
            callers.endOnInvalidToken(call(i + padding), ends::add, () -> { });
        }
        clock.set(1);
        assertEquals(0, ends.size());
    }

    @Test
    void streamsEndWithTheirToken() {
        presentToken("t", ANN);
        List<KvException> ends = new ArrayList<>();
        callers.endOnInvalidToken(call("t"), ends::add, () -> { }).run();
        callers.endOnInvalidToken(call("t"), ends::add, () -> { });
        clock.set(59);
        assertEquals(List.of(), ends);
        clock.set(100);
        assertEquals(List.of(ErrorCode.INVALID_AUTH_TOKEN),
                ends.stream().map(end -> end.code().orElseThrow()).toList());
        assertEquals(List.of(), clock.timers);
    }

    @Test
    void aStreamWithARefusedTokenEndsAndOneWithAnOwnTokenDoesNot() {
        own.issue("own", 2, "root");
        List<String> ended = new ArrayList<>();
        List.of("own.1", "refused").forEach(
                token -> callers.endOnInvalidToken(call(token), failure -> ended.add(token),
                        () -> { }));
        clock.set(1);
        assertEquals(List.of("refused"), ended);
    }

    private Optional<PluginLogin> login(String name, String password) {
        return callers.login(
                AuthenticateRequest.newBuilder().setName(name).setPassword(password).build());
    }

    @Test
    void aLoginWithATokenNamesItsUserOrThePlugin() {
        answer = () -> CompletableFuture.completedFuture(ANN);
        assertEquals(Optional.of("x:ann"), login("x:ann", "t").orElseThrow().check().get().join());
        assertEquals(Optional.of("x:ann"), login("x", "t").orElseThrow().check().get().join());
        assertEquals(Optional.empty(), login("x:bob", "t").orElseThrow().check().get().join());
    }
}
