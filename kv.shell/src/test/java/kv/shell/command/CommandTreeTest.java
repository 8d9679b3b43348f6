package kv.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientSession;
import kv.shell.session.Connection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(60)
class CommandTreeTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Map<String, MessageLite> answers = new HashMap<>();
    private final List<String> methods = new ArrayList<>();

    private CommandLine commands(
            Connection connection, Kvsh.Source source, Map<String, String> defaults) {
        return CommandTree.over(connection, streams(source), defaults);
    }

    private Kvsh.Streams streams(Kvsh.Source source) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new Kvsh.Streams(source,
                new TypedSecrets(new ArrayDeque<>(List.of("put next 1"))), out, out);
    }

    private Optional<CommandLine> commandsFor(String line) {
        return CommandTree.forArguments(new Connection(options -> new Session()),
                streams(Kvsh.Source.COMMAND_LINE), Map.of(), line.split(" "));
    }

    private int run(Kvsh.Source source, String line) {
        try (Connection connection = new Connection(options -> new Session())) {
            return commands(connection, source, Map.of()).execute(line.split(" "));
        }
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aSingleCommandIsCreatedAloneAndHasTheSameHelp() {
        Map<String, CommandLine> all = commands(new Connection(options -> new Session()),
                Kvsh.Source.COMMAND_LINE, Map.of()).getSubcommands();
        all.keySet().removeAll(List.of("completion", "manual"));
        all.forEach((name, command) -> {
            Map<String, CommandLine> named =
                    commandsFor("-w json " + name + " a").orElseThrow().getSubcommands();
            assertEquals(Set.of(named.get(name)), Set.copyOf(named.values()));
            assertEquals(command.getUsageMessage(), named.get(name).getUsageMessage());
        });
    }

    @Test
    void putWarnsWhenItCutsAValueThatResemblesJson() {
        run(Kvsh.Source.COMMAND_LINE, "put a {b: 1} --lease=none");
        assertTrue(printed().contains("only the first word"), printed());
    }

    @Test
    void otherArgumentsNeedAllCommands() {
        for (String line : List.of("--help get", "gte get", "--user get", "-c get", "--hex",
                "completion bash", "manual get")) {
            assertEquals(Optional.empty(), commandsFor(line), line);
        }
    }

    /// The property has the effect of a terminal that supports colors.
    @Test
    void helpHasNoControlCharacters() {
        System.setProperty("picocli.ansi", "true");
        try {
            assertEquals(0, run(Kvsh.Source.COMMAND_LINE, "get --help"));
        } finally {
            System.clearProperty("picocli.ansi");
        }
        assertFalse(printed().contains("\u001b"));
    }

    @Test
    void flagsThatTheEnvironmentTurnsOnStayOn() {
        Map<String, String> defaults = Map.of("hex", "true", "insecure-skip-tls-verify", "true");
        try (Connection connection = new Connection(options -> new Session())) {
            CommandLine line = commands(connection, Kvsh.Source.COMMAND_LINE, defaults);
            for (String flag : List.of("--hex", "--insecure-skip-tls-verify")) {
                line.parseArgs("get", "a", flag);
                assertEquals(true, line.getCommandSpec().findOption(flag).getValue(), flag);
            }
        }
    }

    @Test
    void passwordsFromTheEnvironmentStayAsTheyAre() {
        String password = "a$$b${c}$";
        try (Connection connection = new Connection(options -> new Session())) {
            commands(connection, Kvsh.Source.COMMAND_LINE,
                    Map.of("user", "ann", "password", password)).execute("get", "a", "--debug");
            assertEquals(password, connection.login().orElseThrow().password());
        }
        assertTrue(printed().contains("ETCDCTL_PASSWORD=(hidden)"), printed());
    }

    @Test
    void aStreamDoesNotUseAnOldToken() {
        try (Connection connection = new Connection(options -> new Session())) {
            CommandLine line = commands(connection, Kvsh.Source.SCRIPT, Map.of("user", "ann:pw"));
            line.execute("member", "list");
            line.execute("watch", "a");
        }
        assertEquals(List.of("authenticate", "memberList", "authenticate"), methods);
    }

    @Test
    void renewalsOfALeaseSurviveTheLossOfTheServer() {
        assertEquals(0, run(Kvsh.Source.COMMAND_LINE, "lease keep-alive 1"));
        assertEquals(List.of("leaseKeepAlive", "leaseKeepAlive", "leaseKeepAlive"), methods);
    }

    @Test
    void anEndpointWithAnAlarmIsNotHealthy() {
        answers.put("range", RangeResponse.getDefaultInstance());
        answers.put("alarm", AlarmResponse.newBuilder()
                .addAlarms(AlarmMember.newBuilder().setAlarm(AlarmType.NOSPACE)).build());
        assertEquals(1, run(Kvsh.Source.COMMAND_LINE, "endpoint health"));
        assertTrue(printed().contains("Active Alarm(s): NOSPACE"), printed());
    }

    @Test
    void aNameOfTwoMembersIsRefused() {
        assertEquals(128, run(Kvsh.Source.COMMAND_LINE, "member remove twin"));
        assertEquals("Error: several members have the name twin: give an id of member list\n",
                printed());
        assertEquals(List.of("memberList"), methods);
    }

    /// The answer would be the next line of the script.
    @Test
    void scriptsDoNotAskForThePasswordOfALogin() {
        assertEquals(128, run(Kvsh.Source.SCRIPT, "get a --user ann"));
        assertEquals(List.of(), methods);
    }

    @Test
    void logLogsInAgainWhenATokenHasEnded() {
        assertEquals(1, run(Kvsh.Source.COMMAND_LINE, "log a --user ann:pw"));
        assertEquals(List.of("authenticate", "range", "authenticate", "range"), methods);
    }

    @Test
    void aWatchPrintsTheNamesOfTheColumnsOnce() {
        assertEquals(5, run(Kvsh.Source.COMMAND_LINE, "watch a -w csv"));
        assertEquals(1, printed().lines().filter(line -> line.startsWith("type,key,")).count(),
                printed());
        assertEquals(2, printed().lines().filter(line -> line.startsWith("PUT,a,")).count());
    }

    /// A server that rejects every read because of its token, and cancels a watcher after two
    /// events.
    private final class Session implements ClientSession {

        @Override
        public Services services() {
            return Services.none().with(KvService.class, service(KvService.class))
                    .with(MaintenanceService.class, service(MaintenanceService.class))
                    .with(LeaseService.class, service(LeaseService.class))
                    .with(AuthService.class, service(AuthService.class))
                    .with(ClusterService.class, service(ClusterService.class))
                    .with(WatchService.class, (call, replies) -> new RequestSink<>() {
                        @Override
                        public void next(WatchRequest request) {
                            watch(replies);
                        }

                        @Override
                        public void halfClosed() {
                            // nothing to do
                        }
                    });
        }

        /// The first renewal succeeds, the second loses its server, the third finds no lease.
        private RequestSink<LeaseKeepAliveRequest> renewal(
                ReplyStream<LeaseKeepAliveResponse> replies) {
            return new RequestSink<>() {
                @Override
                public void next(LeaseKeepAliveRequest request) {
                    if (methods.size() == 2) {
                        replies.fail(new KvException(StatusCode.UNAVAILABLE, "lost"));
                    } else {
                        replies.next(LeaseKeepAliveResponse.newBuilder()
                                .setTTL(methods.size() == 1 ? 1 : 0).build());
                    }
                }

                @Override
                public void halfClosed() {
                    replies.complete();
                }
            };
        }

        private static void watch(ReplyStream<WatchResponse> replies) {
            WatchResponse change = WatchResponse.newBuilder().setWatchId(1).addEvents(
                    Event.newBuilder().setKv(KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a")))).build();
            replies.next(change);
            replies.next(change);
            replies.next(WatchResponse.newBuilder().setWatchId(1).setCanceled(true).build());
        }

        @SuppressWarnings("unchecked") // the type matches the called method
        private <S> S service(Class<S> type) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                    (proxy, method, arguments) -> {
                        methods.add(method.getName());
                        if (method.getName().equals("leaseKeepAlive")) {
                            return renewal((ReplyStream<LeaseKeepAliveResponse>) arguments[1]);
                        }
                        Reply<MessageLite> reply = (Reply<MessageLite>) arguments[2];
                        if (answers.containsKey(method.getName())) {
                            reply.complete(answers.get(method.getName()));
                        } else if (method.getName().equals("authenticate")) {
                            reply.complete(
                                    AuthenticateResponse.newBuilder().setToken("t").build());
                        } else if (method.getName().equals("memberList")) {
                            reply.complete(MemberListResponse.newBuilder()
                                    .addMembers(Member.newBuilder().setID(1).setName("twin"))
                                    .addMembers(Member.newBuilder().setID(2).setName("twin"))
                                    .build());
                        } else {
                            reply.fail(new KvException(ErrorCode.INVALID_AUTH_TOKEN));
                        }
                        return null;
                    }));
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
