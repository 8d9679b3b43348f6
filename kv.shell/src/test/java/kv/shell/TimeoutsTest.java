package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.local.MemberCalls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands wait as long as the user says, and tell the user when the time ran out.
@Timeout(60)
class TimeoutsTest {

    private final TestShell shell = new TestShell();

    @BeforeEach
    void listAQuickAndASlowMember() {
        shell.responses.put(StatusRequest.class, StatusResponse.newBuilder().setLeader(1)
                .setHeader(ResponseHeader.newBuilder().setMemberId(1)).build());
        shell.responses.put(MemberListRequest.class, MemberListResponse.newBuilder()
                .addMembers(member(1, "http://quick:2379"))
                .addMembers(member(2, TestShell.SLOW_URL)).build());
    }

    private static Member member(long id, String url) {
        return Member.newBuilder().setID(id).setName("m" + id).addClientURLs(url).build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "advice", "reclaim", "member add m3 --peer-urls http://m3:1"})
    void everyCallHasTheTimeoutOfTheCommandOrTheShell(String command) {
        shell.run(command + " --command-timeout 2h");
        shell.run("connect --command-timeout 2h");
        shell.run(command);
        assertTrue(Collections.min(shell.timeouts).toHours() >= 1, shell.timeouts::toString);
        shell.assertPrinted("The time ran out for m2. To wait longer, raise --command-timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint hashkv", "defrag --yes", "compaction 5 --physical --yes"})
    void aCallWhoseTimeGrowsWithTheDataHasOnlyTheTimeoutOfTheUser(String command) {
        shell.run(command);
        assertTrue(shell.timeouts.getLast().abs().toDays() > 365, shell.timeouts::toString);

        shell.run(command + " --command-timeout 2h");
        assertEquals(1, shell.timeouts.getLast().toHours());
    }

    @Test
    void theFirstAnswerDoesNotShortenTheTimeoutOfOtherMembers() {
        shell.run("connect --command-timeout 2h");
        assertEquals(Duration.ofHours(2),
                shell.session.connection().atMembers(MemberCalls::stragglerTimeout));
    }

    @ParameterizedTest
    @CsvSource({"DEADLINE_EXCEEDED, context deadline exceeded, --command-timeout",
        "UNAVAILABLE, Keepalive failed. The connection is likely gone, --keepalive-timeout",
        "UNAVAILABLE, tls: handshake timed out, --dial-timeout"})
    void anErrorNamesTheFlagOfItsTimeout(StatusCode status, String message, String flag) {
        shell.failure = new KvException(status, message);
        assertEquals(1, shell.run("get a"));
        shell.assertPrinted("The time ran out. To wait longer, raise " + flag);
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint status", "endpoint hashkv", "endpoint health",
        "defrag --yes", "latency"})
    void aCommandThatAsksEachEndpointNamesTheFlagToo(String command) {
        shell.failure = new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        assertEquals(1, shell.run(command));
        shell.assertPrinted("The time ran out. To wait longer, raise --command-timeout");
    }
}
