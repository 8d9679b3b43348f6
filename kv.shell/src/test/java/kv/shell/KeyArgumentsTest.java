package kv.shell;

import static kv.shell.TestShell.BINARY_KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.client.history.RevisionPeriod;
import kv.shell.command.Kvsh;
import kv.shell.command.history.RevertCommandLine;
import kv.shell.line.TypedBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which keys the words of a command mean.
@Timeout(60)
class KeyArgumentsTest {

    private final TestShell shell = new TestShell();

    @Test
    void keysHaveAnyBytesButNamesDoNot() {
        shell.run("ls \"b\\xff\"; user delete $'b\\xff'; role add $'b\\xff';"
                + " lock a echo $'b\\xff'");
        assertEquals(List.of(BINARY_KEY.concat(TypedBytes.of("/")), BINARY_KEY),
                shell.sentRequests.stream().map(request -> ((RangeRequest) request).getKey())
                        .toList());
        assertEquals(3, shell.printed().lines().filter(line -> line.contains("not UTF-8")).count());
    }

    @Test
    void onlyBinaryKeysHaveEscapesInDoubleQuotes() {
        shell.run("put \"b\\xff\" \"\\x1b\\n\"; put --lease 1f \"b\\xff\" 1; put \"\\x41\" 1");
        assertEquals(List.of(BINARY_KEY, BINARY_KEY, TypedBytes.of("\\x41")),
                shell.sentRequests.stream().map(put -> ((PutRequest) put).getKey()).toList());
        assertEquals("\\x1b\\n",
                ((PutRequest) shell.sentRequests.getFirst()).getValue().toStringUtf8());
    }

    @Test
    void namesMayLookLikeRevisionsOrTimes() {
        shell.run("du ./@12; du @1st; get @1a @1z; get @1h @2h; get @1a @12 -w jsonl");
        assertEquals(List.of("@12 @13 0", "@1st @1su 0", "@1a @1z 0", "@1h @2h 0", "@1a  12"),
                shell.sentRequests.stream().map(RangeRequest.class::cast).map(range ->
                        range.getKey().toStringUtf8() + " " + range.getRangeEnd().toStringUtf8()
                                + " " + range.getRevision()).toList());
        assertEquals(128, shell.run("export /f/ @5min"));
        shell.assertPrinted("./@5min");
        assertEquals("revert '@1' './@5' @6 @7",
                RevertCommandLine.of(shell.session.place(), List.of("@1", "@5"), "",
                        RevisionPeriod.of(7)));
    }

    @Test
    void anEmptyKeyDoesNotRevertAllKeys() {
        assertEquals(128, shell.run("revert '' 12"));
        assertEquals(List.of(), shell.sentRequests);
    }

    @Test
    void theUndoOfAPrefixMeansTheSameKeysInAFolder() {
        shell.session.place().enter("/f");
        assertEquals("revert /a/ --prefix @6 @7",
                RevertCommandLine.ofPrefix(shell.session.place(), "/a/", RevisionPeriod.of(7)));
        assertEquals("cd; revert '' --prefix @6 @7",
                RevertCommandLine.ofPrefix(shell.session.place(), "", RevisionPeriod.of(7)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"get /a @yesterday", "get /a '@2026-03-01 14:05:09 CST'",
        "revert /a/ '@2026-03-01 14:05:09 to 14:20:00' @29", "log /a '@before 2026-03-01'"})
    void anUnreadableTimeIsRefused(String line) {
        assertEquals(128, shell.run(line));
        shell.assertPrinted("is not a revision such as");
        assertEquals(List.of(), shell.sentRequests);
    }

    @ParameterizedTest
    @CsvSource({"COMMAND_LINE, get /a @5m, true", "COMMAND_LINE, watch /a @12, true",
        "SCRIPT, del /a @12 --yes, true", "SCRIPT, get /a @monday, true",
        "SCRIPT, log /a @monday, true", "SCRIPT, revert /a @monday @3, true",
        "SCRIPT, get @a @5m, true", "SCRIPT, get /a @5 weeks, true", "SCRIPT, get @a @b, false",
        "SCRIPT, get /a ./@12, false", "COMMAND_LINE, get @12, false"})
    void warnsOfARangeEndThatMayBeATime(Kvsh.Source source, String line, boolean warns) {
        shell.source = source;
        shell.failure = new KvException(ErrorCode.PERMISSION_DENIED);
        shell.run(line);
        shell.assertPrinted("permission denied");
        assertEquals(warns, shell.printed().contains("is taken as the end of a range"));
    }
}
