package kv.plugin.api.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.http.V2Handler;
import kv.tck.http.TestExchange;
import kv.testing.LogCapture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests several members that share their stored keys, restarts and errors.
class KeySpaceTest {

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Pattern INDEX = Pattern.compile("\"createdIndex\":([0-9]+)");

    private final MemoryMember cluster = new MemoryMember();
    private final TestClock clock = new TestClock();
    private final List<V2Handler> members = new ArrayList<>();

    private V2Handler member() {
        var handler = new V2Handler(MemberServices.over(cluster), clock);
        members.add(handler);
        return handler;
    }

    private static TestExchange form(String method, String target, String fields) {
        return new TestExchange(method, target, fields).withHeader("Content-Type", FORM);
    }

    private static TestExchange put(String target, String value) {
        return form("PUT", target, "value=" + value);
    }

    private static TestExchange send(V2Handler member, TestExchange exchange) {
        member.handle(exchange);
        return exchange;
    }

    private static String body(V2Handler member, TestExchange exchange) {
        return send(member, exchange).awaitEnd().text();
    }

    @AfterEach
    void stop() {
        members.forEach(V2Handler::close);
    }

    @Test
    void membersNeverUseAnIndexTwice() {
        List<V2Handler> both = List.of(member(), member());
        List<TestExchange> posts = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            posts.add(send(both.get(i % 2), form("POST", "/v2/keys/queue", "value=" + i)));
        }
        var indexes = new TreeSet<Long>();
        for (TestExchange post : posts) {
            assertEquals(201, post.awaitEnd().status(), post.text());
            Matcher index = INDEX.matcher(post.text());
            assertTrue(index.find());
            indexes.add(Long.parseLong(index.group(1)));
        }
        assertEquals(200, indexes.size());
        assertEquals(203, indexes.last());
        assertTrue(cluster.transactions() < 200, "commands share transactions");
        String first = body(both.get(0), TestExchange.get("/v2/keys/queue?quorum=true"));
        assertEquals(first, body(both.get(1), TestExchange.get("/v2/keys/queue?quorum=true")));
    }

    @Test
    void anErrorOfATaskIsLogged() {
        var hasFailed = new AtomicBoolean();
        try (LogCapture log = LogCapture.start();
                var member = new V2Handler(MemberServices.over(cluster), () -> {
                    if (Thread.currentThread().getName().equals("kvd-v2")
                            && hasFailed.compareAndSet(false, true)) {
                        throw new LinkageError("a class is missing");
                    }
                    return clock.instant();
                })) {
            assertEquals(201, send(member, put("/v2/keys/a", "1")).awaitEnd().status());
            assertTrue(log.stackTraces().toString().contains("a class is missing"));
        }
    }

    @Test
    void aBumpRaisesTheIndexByItsAmountAndAtLeastToTheRevision() {
        assertEquals(4, indexOfPutAfterRestart());
        cluster.bumpRevision(100);
        assertEquals(105, indexOfPutAfterRestart());
        cluster.skipRevisions(1_000);
        assertEquals(106, indexOfPutAfterRestart());
        cluster.bumpRevision(100);
        assertEquals(cluster.header().getRevision() + 1, indexOfPutAfterRestart());
    }

    private long indexOfPutAfterRestart() {
        stop();
        Matcher index = INDEX.matcher(body(member(), put("/v2/keys/a", "1")));
        assertTrue(index.find());
        return Long.parseLong(index.group(1));
    }

    @Test
    void commandsOfOneClientAreInOrder() {
        V2Handler member = member();
        List<TestExchange> puts = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            puts.add(send(member, put("/v2/keys/a", "" + i)));
        }
        for (int i = 1; i < 50; i++) {
            String text = puts.get(i).awaitEnd().text();
            assertTrue(text.contains("\"prevNode\":{\"key\":\"/a\",\"value\":\"" + (i - 1) + "\""),
                    text);
        }
    }

    @Test
    void aCommandWhoseClientHasLeftHasNoEffectButTheOthersOfItsTransactionHave() throws Exception {
        V2Handler member = member();
        cluster.loseLeader();
        TestExchange first = send(member, put("/v2/keys/first", "1"));
        cluster.awaitHeld();
        Runnable leaveQueued = sendLeaving(member, put("/v2/keys/queued", "1"));
        Runnable leaveHeld = sendLeaving(member, put("/v2/keys/held", "1"));
        TestExchange patient = send(member, put("/v2/keys/patient", "1"));
        send(member, TestExchange.get("/v2/keys/")).awaitEnd(); // the commands before it are queued
        leaveQueued.run();
        synchronized (cluster) {
            cluster.elect();
            cluster.loseLeader();
        }
        cluster.awaitHeld();
        leaveHeld.run();
        cluster.elect();

        assertEquals(201, first.awaitEnd().status());
        assertEquals(201, patient.awaitEnd().status());
        assertEquals(List.of("_kvd/v2/keys/first", "_kvd/v2/keys/patient", "_kvd/v2/log"),
                cluster.dump().lines().map(line -> line.split(" ")[0]).toList());
    }

    /// Sends a request, and returns what disconnects its client.
    private static Runnable sendLeaving(V2Handler member, TestExchange request) {
        List<Runnable> onClose = new CopyOnWriteArrayList<>();
        member.handle((HttpExchange) Proxy.newProxyInstance(HttpExchange.class.getClassLoader(),
                new Class<?>[] {HttpExchange.class}, (proxy, method, args) ->
                        switch (method.getName()) {
                            case "onClose" -> onClose.add((Runnable) args[0]);
                            case "caller" -> InvocationHandler.invokeDefault(proxy, method);
                            default -> method.invoke(request, args);
                        }));
        return () -> onClose.forEach(Runnable::run);
    }

    @Test
    void aRestartedMemberHasTheSameTree() {
        V2Handler before = member();
        send(before, put("/v2/keys/dir/a?ttl=100", "1")).awaitEnd();
        send(before, put("/v2/keys/dir/b", "2")).awaitEnd();
        String tree = body(before, TestExchange.get("/v2/keys?recursive=true"));
        before.close();
        assertEquals(tree, body(member(), TestExchange.get("/v2/keys?recursive=true")));
    }

    @Test
    void aMemberFollowsAnotherOneOnAKeyThatItHasJustWritten() {
        V2Handler here = member();
        send(here, put("/v2/keys/a", "1")).awaitEnd();
        TestExchange watch = send(here, TestExchange.get("/v2/keys/a?wait=true")).awaitHeaders();
        String put = body(member(), put("/v2/keys/a", "2"));
        assertEquals(put, watch.awaitEnd().text());
        assertTrue(body(here, TestExchange.get("/v2/keys/a")).contains("\"value\":\"2\""));
    }

    @Test
    void comparesAndReportsValuesWithEscapes() {
        V2Handler member = member();
        send(member, put("/v2/keys/a", "%22é+%3C%C3%A9%0a")).awaitEnd();
        String refused = body(member, put("/v2/keys/a?prevValue=x", "2"));
        assertTrue(refused.contains("\"[x != \\\"é \\u003cé\\n]\""), refused);
        assertEquals(200, send(member(), form("PUT", "/v2/keys/a", "value=2&prevValue=\"é <é%0A"))
                .awaitEnd().status());
    }

    @Test
    void aWatcherSeesTheChangesOfOtherMembers() {
        V2Handler here = member();
        TestExchange watch = send(here, TestExchange.get("/v2/keys/a?wait=true")).awaitHeaders();
        String put = body(member(), put("/v2/keys/a", "1"));
        assertEquals(put, watch.awaitEnd().text());
    }

    @Test
    void refusesWatchersWhoseEventsAreGone() {
        V2Handler member = member();
        for (int i = 0; i < 1_005; i++) {
            send(member, put("/v2/keys/a", "" + i));
        }
        send(member, TestExchange.get("/v2/keys/a?quorum=true")).awaitEnd();
        TestExchange late = send(member, TestExchange.get("/v2/keys/a?wait=true&waitIndex=5"));
        assertEquals("{\"errorCode\":401,\"message\":\"The event in requested index is outdated and"
                + " cleared\",\"cause\":\"the requested history has been cleared [9/5]\","
                + "\"index\":1008}\n", late.awaitEnd().text());
    }

    @Test
    void reportsATransactionThatFailed() {
        V2Handler member = member();
        send(member, put("/v2/keys/a", "1")).awaitEnd();
        cluster.refuse(true);
        TestExchange put = send(member, put("/v2/keys/a", "2")).awaitEnd();
        assertEquals(500, put.status());
        assertEquals("{\"errorCode\":300,\"message\":\"Raft Internal Error\","
                + "\"cause\":\"etcdserver: request timed out\",\"index\":0}\n", put.text());
        cluster.refuse(false);
        assertEquals(200, send(member, put("/v2/keys/a", "3")).awaitEnd().status());
    }

    @Test
    void refusesAWaitingCommandWhenTheMemberLearnsThatAuthenticationIsOn() {
        var checksWhileBehind = new AtomicInteger();
        CallGate catchingUp = new CallGate() {
            @Override
            public void admit(CallContext call, MessageLite request) {
                if (checksWhileBehind.getAndDecrement() <= 0) {
                    throw new KvException(ErrorCode.USER_EMPTY);
                }
            }

            @Override
            public Runnable admitStream(
                    CallContext call, String method, Consumer<KvException> revoked) {
                throw new AssertionError("only a wait is a stream at the gate");
            }
        };
        send(member(), put("/v2/keys/a", "secret")).awaitEnd();
        String stored = cluster.dump();
        var late = new V2Handler(
                MemberServices.over(cluster).with(CallGate.class, catchingUp), clock);
        members.add(late);
        for (TestExchange request : List.of(put("/v2/keys/a", "changed"),
                TestExchange.get("/v2/keys/a?quorum=true"))) {
            checksWhileBehind.set(2); // the client and its request pass, the command does not
            assertEquals(401, send(late, request).awaitEnd().status(), request.text());
        }
        checksWhileBehind.set(1);
        assertEquals(401, send(late, put("/v2/keys/a", "changed")).awaitEnd().status());
        assertEquals(stored, cluster.dump());

        TestExchange refused = send(late, TestExchange.get("/v2/members")).awaitEnd();
        assertEquals(
                "401 {Content-Type=application/json} {\"message\":\"Insufficient credentials\"}",
                refused.status() + " " + refused.responseHeaders() + " " + refused.text());
    }

    @Test
    void explainsThatItHasNoUsersOfItsOwn() {
        V2Handler member = member();
        for (String path : List.of("enable", "users", "users/ann", "roles/", "roles/guest")) {
            TestExchange refused = send(member, TestExchange.get("/v2/auth/" + path)).awaitEnd();
            assertEquals(404, refused.status());
            assertEquals(Map.of("Content-Type", "application/json", "X-Etcd-Cluster-Id",
                    Long.toHexString(MemoryMember.CLUSTER_ID)), refused.responseHeaders());
            assertTrue(refused.text().contains("the v3 API"), refused.text());
        }
    }

    @Test
    void storesTheTreeAsV3Keys() {
        V2Handler member = member();
        send(member, put("/v2/keys/dir/a", "1")).awaitEnd();
        assertEquals("""
                _kvd/v2/keys/dir {"dir":true,"modifiedIndex":4,"createdIndex":4}
                _kvd/v2/keys/dir/a {"value":"1","modifiedIndex":4,"createdIndex":4}
                _kvd/v2/log {"index":4,"events":[{"action":"set","node":{"key":"/dir/a",\
                "value":"1","modifiedIndex":4,"createdIndex":4}}]}
                """, cluster.dump());
        send(member, new TestExchange("DELETE", "/v2/keys/dir?recursive=true", "")).awaitEnd();
        assertEquals("_kvd/v2/log", cluster.dump().lines()
                .map(line -> line.split(" ")[0]).collect(Collectors.joining(",")));
    }

    @Test
    void anExpiredDirectoryTakesItsContentWithIt() {
        V2Handler member = member();
        send(member, form("PUT", "/v2/keys/d?dir=true", "ttl=5")).awaitEnd();
        send(member, put("/v2/keys/d/a", "1")).awaitEnd();
        TestExchange watch =
                send(member, TestExchange.get("/v2/keys/d/a?wait=true")).awaitHeaders();
        clock.advance(Duration.ofSeconds(6));
        assertTrue(watch.awaitEnd().text().startsWith("{\"action\":\"expire\""), watch.text());
        assertFalse(cluster.dump().contains("/d/a "), cluster.dump());
    }
}
