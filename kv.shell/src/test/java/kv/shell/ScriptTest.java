package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.shell.command.CommandTree;
import kv.shell.command.Kvsh;
import kv.shell.line.TypedBytes;
import kv.shell.render.GoText;
import kv.shell.session.Connection;
import kv.shell.session.UserInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Which requests a script sends, above all after a mistake.
@Timeout(60)
class ScriptTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<String> sent = new ArrayList<>();
    private final Connection connection = new Connection(options -> fake(ClientSession.class,
            (_, _, _) -> Services.none().with(KvService.class, fake(KvService.class,
                    (_, _, arguments) -> respond(arguments)))));

    @TempDir
    private Path directory;

    private static <T> T fake(Class<T> type, InvocationHandler methods) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }

    @SuppressWarnings("unchecked") // the response matches the request
    private Object respond(Object[] arguments) {
        Reply<MessageLite> reply = (Reply<MessageLite>) arguments[2];
        switch (arguments[1]) {
            case PutRequest put -> {
                sent.add(put.getKey().toStringUtf8() + "=" + put.getValue().toStringUtf8());
                connection.interrupted(put.getKey().toStringUtf8().equals("ctrl-c"));
                reply.complete(PutResponse.getDefaultInstance());
            }
            case TxnRequest txn -> {
                txn.getCompareList().forEach(one -> sent.add(GoText.quoted(one.getKey())));
                txn.getSuccessList().forEach(one ->
                        sent.add(GoText.quoted(one.getRequestPut().getValue())));
                reply.complete(TxnResponse.getDefaultInstance());
            }
            default -> {
                sent.add(arguments[1].getClass().getSimpleName());
                reply.fail(new KvException(ErrorCode.PERMISSION_DENIED));
            }
        }
        return null;
    }

    private int run(String script, boolean failFast) {
        return new Script(new BufferedReader(new StringReader(script)), Optional.empty(), failFast)
                .run(new Session(connection, new HashMap<>()),
                        new Output(printed, printed, () -> { }));
    }

    @ParameterizedTest
    @CsvSource({"-c x, true", "--fail-fast, true", "--keep-going, false",
        "--fail-fast=false, false"})
    void stopsAtTheFirstErrorUnlessAFlagSaysOtherwise(String flags, boolean stops) {
        CommandLine line = CommandTree.over(connection, new Kvsh.Streams(Kvsh.Source.SCRIPT,
                UserInput.NONE, new PrintStream(printed), new PrintStream(printed)), Map.of());
        line.parseArgs(flags.split(" "));
        assertEquals(128, run("put\nput a 1", line.<Kvsh>getCommand().script().failFast()));
        assertEquals(stops ? List.of() : List.of("a=1"), sent);
        assertEquals(stops, printed.toString(StandardCharsets.UTF_8).contains("--keep-going"));
    }

    @Test
    void valuesThatLookLikeOperatorsAreText() throws IOException {
        Path file = Files.writeString(directory.resolve("value"), "content");
        assertEquals(0, run("put a <b>; put b &; put c <; put < d; put e @@x; put f $HOME\n"
                + "put g @" + file + "\nput h < " + file, false));
        assertEquals(List.of("a=<b>", "b=&", "c=<", "<=d", "e=@@x", "f=$HOME", "g=@" + file,
                "h=content"), sent);
    }

    @Test
    void durationsHaveTheFormsOfEtcdctlAndDays() {
        for (String time : List.of("0", ".5m", "1.s", "+2s", "1μs", "5S", "5", "-1s", "1d")) {
            run("put " + time.replace('-', '_') + " x --keepalive-time=" + time, false);
        }
        assertEquals(List.of("0=x", ".5m=x", "1.s=x", "+2s=x", "1μs=x", "5S=x", "1d=x"), sent);
    }

    @Test
    void messageSizesTakeUnits() {
        for (String size : List.of("1KiB", "4GiB", "1000", "-1", "2", "1.5k")) {
            run("put a " + size.replace('-', '_') + " --max-recv-bytes=1MiB --max-request-bytes="
                    + size, false);
        }
        run("put a " + "x".repeat(1024) + " --max-request-bytes=1KiB", false);
        assertEquals(List.of("a=1KiB", "a=4GiB", "a=1000", "a=_1", "a=1.5k"), sent);
    }

    @Test
    void operationsOfAMalformedTransactionDoNotRun() {
        assertEquals(3, run("txn\nvalu(\"a\") = \"1\"\n\nput a 2\n\nput a 3\n\nput b 1", false));
        assertEquals(List.of("b=1"), sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"txn --dryrun\n\n", "connect elsewhere:1\n", "cd a b; ",
        "put a \uDFFF\n", "-w json txn --dryrun\n\n", "--user a:b connect elsewhere:1\n",
        "txn | cat &\n\n", "folder=; cd $folder\n"})
    void endsAtAnErrorOnWhichTheRestDepends(String start) {
        assertNotEquals(0, run(start + "put a 1\n\n\n", false));
        assertEquals(List.of(), sent);
    }

    @Test
    void endsAfterCtrlC() {
        assertEquals(5, run("put ctrl-c 1; put a 1\nput b 1", false));
        assertEquals(List.of("ctrl-c=1"), sent);
    }

    @Test
    void failsFastInsideALine() {
        assertEquals(128, run("put a 1\nput; put b '1\n2'", true));
        assertEquals(List.of("a=1"), sent);
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("(line 2 of the input)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"del $p --prefix", "del $p z", "txn\n\ndel $p z\n\n\n"})
    void anEmptyVariableDeletesNothing(String command) {
        assertNotEquals(0, run("p=; " + command, false));
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("a variable is empty"));
        assertEquals(List.of(), sent);
    }

    @Test
    void anEmptyVariableInQuotesOrInAWordIsText() {
        assertEquals(0, run("p=\nput a$p \"$p\"; p=1; put b $p", false));
        assertEquals(List.of("a=", "b=1"), sent);
    }

    @Test
    void transactionsAndRedirectionsHaveTheVariables() throws IOException {
        assertEquals(0, run("""
                k='a b'; out=%s
                txn > $out
                mod("$k") = "0"

                put 1 $k
                put 2 '$k'
                put 3 "\\xff"\n

                """.formatted(directory.resolve("out")), false));
        assertEquals(List.of("\"a b\"", "\"a b\"", "\"$k\"", "\"\\xff\""), sent);
        assertEquals("FAILURE\n", Files.readString(directory.resolve("out")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"replicas\":2,\"image\":\"web\"}", "[1, 2]", "{ }", "[\"a\",]",
        "{\"a\": \"it's \\\"x\\\"; | > } \\\\ \\n\", \"$ref\": [null, -1.5e+3]}"})
    void jsonIsStoredAsTyped(String json) {
        assertEquals(0, run("put a J; v=J; put b $v\ntxn\n\nput c J --prev-kv\n\n\n"
                .replace("J", json), false));
        assertEquals(List.of("a=" + json, "b=" + json, GoText.quoted(TypedBytes.of(json))), sent);
    }

    @Test
    void aBackslashProtectsAVariableInJson() {
        assertEquals(0, run("n=1; put a [\"\\$n\", \"\\\\$n\", \"\\$m\"]", false));
        assertEquals(List.of("a=[\"$n\", \"\\\\1\", \"\\$m\"]"), sent);
    }

    @Test
    void jsonMayHaveVariablesAndManyLines() {
        String json = "{\n" + "  \"a\": [\"$n\", ${n}],\n\n".repeat(5_000) + "  \"b\": {}\n}";
        assertEquals(0, run("n=1; put a " + json + "; put b 2", false));
        assertEquals(List.of("a=" + json.replace("$n", "1").replace("${n}", "1"), "b=2"), sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\n\"a\": yes\n}\nput b 1", "{\n\"a\": 1", "{\n  a: 1\n}", "[\n1\n]x"})
    void malformedJsonOfSeveralLinesStoresNothing(String json) {
        assertEquals(128, run("put a " + json, false));
        assertEquals(List.of(), sent);
    }

    @Test
    void otherWordsWithBracketsFollowTheRulesForQuotes() {
        run("put a {\n\nput b {\\\"a\\\":1}\nput [ ]\nput c {\"x y\"}\nput\nput d [", false);
        assertEquals(List.of("a={", "b={\"a\":1}", "[=]", "c={x y}", "d=["), sent);
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("\n(line 6 of the input)"));
    }

    @Test
    void namesTheExitCodeOfACommandThatPrintsNoError() {
        run("pwd | false", false);
        assertEquals("Exit code 1 (line 1 of the input)\n",
                printed.toString(StandardCharsets.UTF_8));
    }

    @Test
    void theLinesAfterALongQuoteAreCommandsOfTheirOwn() {
        assertEquals(128, run("put a \"" + "\\\"\n".repeat(1_000) + "\"\nput b 1\nput", false));
        assertEquals(List.of("a=" + "\"\n".repeat(1_000), "b=1"), sent);
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("(line 1003 of the input)"));
    }
}
