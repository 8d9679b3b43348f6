package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.text.TerminalText;
import kv.client.history.Period;
import kv.shell.command.Kvsh;
import kv.shell.command.history.RevertLine;
import kv.shell.line.TypedBytes;
import kv.shell.session.Connection;
import kv.shell.session.UserInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the interactive shell asks, refuses and explains before harm is done.
@Timeout(60)
class SafeguardsTest {

    private static final ByteString BINARY = ByteString.copyFrom(new byte[] {'b', -1});

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final List<MessageLite> sent = new ArrayList<>();
    private final List<String> questions = new ArrayList<>();
    private final Session session = new Session(new Connection(_ -> fake(ClientSession.class,
            (_, method, _) -> method.getName().equals("page") ? "etcd_server_has_leader 0\n"
                    : services())), new HashMap<>());
    private KvException failure;
    private String answer = "no";

    @TempDir
    private Path directory;

    private static <T> T fake(Class<T> type, InvocationHandler methods) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }

    private Services services() {
        InvocationHandler server = (_, _, arguments) -> respond(arguments);
        return Services.none().with(KvService.class, fake(KvService.class, server))
                .with(LeaseService.class, fake(LeaseService.class, server))
                .with(AuthService.class, fake(AuthService.class, server))
                .with(WatchService.class, fake(WatchService.class, (_, _, arguments) -> {
                    ((ReplyStream<?>) arguments[1]).fail(failure);
                    return fake(RequestSink.class, (_, _, _) -> null);
                }));
    }

    @SuppressWarnings("unchecked") // the response matches the request
    private Object respond(Object[] arguments) {
        Reply<MessageLite> reply = (Reply<MessageLite>) arguments[2];
        sent.add((MessageLite) arguments[1]);
        if (failure != null) {
            reply.fail(failure);
            return null;
        }
        reply.complete(switch (arguments[1]) {
            case RangeRequest range -> range(range);
            case LeaseTimeToLiveRequest _ ->
                    LeaseTimeToLiveResponse.newBuilder().addKeys(BINARY).build();
            case CompactionRequest _ -> CompactionResponse.getDefaultInstance();
            default -> PutResponse.getDefaultInstance();
        });
        return null;
    }

    /// The folder `/f/` has a text key and a binary one.
    private static RangeResponse range(RangeRequest request) {
        ByteString folder = ByteString.copyFromUtf8("/f/");
        return !request.getKey().equals(folder) ? RangeResponse.getDefaultInstance()
                : RangeResponse.newBuilder().setCount(2)
                        .addKvs(KeyValue.newBuilder().setKey(TypedBytes.of("/f/a\177\205")))
                        .addKvs(KeyValue.newBuilder().setKey(folder.concat(BINARY))).build();
    }

    private int run(String line) {
        Output output = new Output(screen, screen, () -> { });
        CommandInput input = new CommandInput(fake(UserInput.class, (_, _, arguments) -> {
            questions.add((String) arguments[0]);
            return Optional.of(answer);
        }), session.variables());
        var streams = new Kvsh.Streams(Kvsh.Source.TERMINAL, input, output.out(), output.err());
        return new Interpreter(session.commands(streams), session, input, output,
                Optional.of(new Jobs(_ -> { }, session))).run(line, false);
    }

    private String printed() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    private void assertPrinted(String part) {
        assertTrue(printed().contains(part), printed());
    }

    @Test
    void aCommandDoesNotRunIfItsFileCannotBeOpened() {
        for (String redirection : List.of("> %s", ">>%s; cat", "2>/dev/null >%s")) {
            assertNotEquals(0, run("put a 1 " + redirection.formatted(directory.resolve("no/f"))));
        }
        assertEquals(List.of(), sent);
        assertPrinted("no/f");
        assertPrinted("the command was not run");
    }

    @Test
    void asksBeforeTheSystemRunsACommandThatKvshHasToo() {
        String line = "put a 1 > %s/f; mv %<s/f %<s/g".formatted(directory);
        assertEquals(5, run(line));
        assertEquals(List.of(), sent);
        answer = "yes";
        assertEquals(0, run(line));
        assertTrue(Files.exists(directory.resolve("g")));
        assertEquals(2, questions.size());
    }

    @Test
    void asksBeforeHistoryOrLeasedKeysAreRemoved() {
        assertEquals(5, run("compact 7; lease revoke 1f"));
        assertEquals(List.of(LeaseTimeToLiveRequest.class),
                sent.stream().map(Object::getClass).toList());
        assertEquals("Revoke the lease and delete 1 key: \"b\\xff\"? (yes/no) ", questions.get(1));
        assertEquals(0, run("compact 7 --yes"));
        assertEquals(2, questions.size());
    }

    @Test
    void keysHaveAnyBytesButNamesDoNot() {
        run("ls \"b\\xff\"; user delete $'b\\xff'; role add $'b\\xff'; lock a echo $'b\\xff'");
        assertEquals(List.of(BINARY.concat(TypedBytes.of("/")), BINARY),
                sent.stream().map(request -> ((RangeRequest) request).getKey()).toList());
        assertEquals(3, printed().lines().filter(line -> line.contains("not UTF-8")).count());
    }

    @Test
    void aLoginThatTimesOutIsExplained() {
        failure = new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        assertEquals(2, run("status --user root:secret"));
        assertPrinted("There is no leader");
        assertEquals(1, sent.size());
    }

    @Test
    void aWrongPasswordIsAskedForOnlyOnce() {
        failure = new KvException(ErrorCode.AUTH_FAILED);
        assertEquals(2, run("put a 1 --user root"));
        assertEquals(List.of("Password: "), questions);
        assertEquals(Optional.empty(), session.connection().login());
    }

    @Test
    void aLostWriteIsNeitherRepeatedNorBlamedOnAllServers() {
        failure = new KvException(StatusCode.UNAVAILABLE, "connection error: closed");
        assertEquals(1, run("put a 1"));
        assertPrinted("it may have been made");
        assertEquals(1, sent.stream().filter(PutRequest.class::isInstance).count());
    }

    @Test
    void foldersCanBeReadFromASurvivor() {
        assertEquals(0, run("ls /f --consistency s; export /f/ --consistency s"));
        assertTrue(sent.stream().allMatch(request -> ((RangeRequest) request).getSerializable()));
    }

    @Test
    void anEmptyExportReplacesNoFile() throws IOException {
        Path file = directory.resolve("export");
        assertEquals(0, run("export /f/ " + file));
        String whole = Files.readString(file);
        assertEquals(1, run("export /typo/ " + file));
        assertEquals(whole, Files.readString(file));
        assertEquals(0, run("diff --file " + file + " /f"));
    }

    @Test
    void anEmptyPrefixCanBeExportedAgain() throws IOException {
        Path file = directory.resolve("export");
        Files.writeString(file, """
                {"kvsh_export":1,"prefix":"/queue/","revision":2,"cluster":"7"}
                {"key":"/queue/1","value":"x"}""");
        assertEquals(0, run("export /queue/ " + file));
        assertFalse(Files.readString(file).contains("/queue/1"));
        assertEquals(0, run("export /queue/ " + file));
        Files.writeString(file, "notes");
        assertEquals(1, run("export /queue/ " + file));
    }

    @Test
    void anEmptyKeyDoesNotRevertAllKeys() {
        assertEquals(128, run("revert '' 12"));
        assertEquals(List.of(), sent);
    }

    @Test
    void namesMayLookLikeRevisionsOrTimes() {
        run("du ./@12; du @1st; get @1a @1z; get @1h @2h; get @1a @12");
        assertEquals(List.of("@12 @13 0", "@1st @1su 0", "@1a @1z 0", "@1h @2h 0", "@1a  12"),
                sent.stream().map(RangeRequest.class::cast).map(range ->
                        range.getKey().toStringUtf8() + " " + range.getRangeEnd().toStringUtf8()
                                + " " + range.getRevision()).toList());
        assertEquals(128, run("export /f/ @5min"));
        assertPrinted("./@5min");
        assertEquals("revert '@1' './@5' @6 @7",
                RevertLine.of(session.place(), List.of("@1", "@5"), "", Period.of(7)));
    }

    @Test
    void theUndoOfAPrefixMeansTheSameKeysInAFolder() {
        session.place().enter("/f");
        assertEquals("revert /a/ --prefix @6 @7",
                RevertLine.ofPrefix(session.place(), "/a/", Period.of(7)));
        assertEquals("cd; revert '' --prefix @6 @7",
                RevertLine.ofPrefix(session.place(), "", Period.of(7)));
    }

    @Test
    void onlyBinaryKeysHaveEscapesInDoubleQuotes() {
        run("put \"b\\xff\" \"\\x1b\\n\"; put --lease 1f \"b\\xff\" 1; put \"\\x41\" 1");
        assertEquals(List.of(BINARY, BINARY, TypedBytes.of("\\x41")),
                sent.stream().map(put -> ((PutRequest) put).getKey()).toList());
        assertEquals("\\x1b\\n", ((PutRequest) sent.getFirst()).getValue().toStringUtf8());
    }

    @Test
    void everyCommandSaysWhatToDoIfNoServerResponds() {
        failure = new KvException(StatusCode.UNAVAILABLE, "connection error: connection refused");
        assertEquals(1, run("watch a; log a; du --history"));
        assertEquals(3, printed().lines().filter(line -> line.contains("--endpoints")).count());
    }

    @Test
    void aTerminalGetsOnlyUtf8() throws IOException {
        try (var terminal = new TerminalText(screen)) {
            for (byte b : TypedBytes.of("é😀\uFFFD\udc9b\udce2\udc82é\udcff\n").toByteArray()) {
                terminal.write(b);
            }
        }
        assertEquals("é😀\uFFFD\\x9b\\xe2\\x82é\\xff\n", printed());
    }

    @Test
    void formatsSayOnlyWhatIsKnownAndCanBeParsed() {
        run("get /f/ --prefix --keys-only -w jsonl; ls /f -w csv");
        assertFalse(printed().contains("value"), printed());
        assertEquals(1, printed().lines().filter(line -> line.startsWith("name,")).count());
        run("get /f/ --prefix -w yaml");
        assertPrinted("- key: \"/f/a\\u007f\\u0085\"");
    }

    @Test
    void guidesToTheCommands() {
        run("rm; history; memer; quux; help");
        assertEquals(List.of("\tdel", "\tlog", "\tmember"),
                printed().lines().filter(line -> line.startsWith("\t")).toList());
        assertPrinted("\nFolders:\n  ");
    }

    @Test
    void thePromptKeepsTheEnvironmentInADeepFolder() {
        session.connection().target(ClientOptions.to(List.of("a:1")), Duration.ZERO);
        session.place().enter("/deep".repeat(10));
        try (Prompt prompt = new Prompt(session, "production")) {
            assertTrue(prompt.text(80).startsWith("production /deep"));
        }
    }
}
