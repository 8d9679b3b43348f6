package kv.shell.command.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleAddResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionResponse;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddResponse;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordResponse;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleResponse;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.shell.command.CommandTree;
import kv.shell.command.Kvsh;
import kv.shell.command.TypedSecrets;
import kv.shell.session.Connection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares outputs and exit codes with those of etcdctl 3.7.1 for the same command lines.
class AccessCommandsTest {

    private static final Map<String, MessageLite> ANSWERS = Map.of(
            "userAdd", AuthUserAddResponse.getDefaultInstance(),
            "userChangePassword", AuthUserChangePasswordResponse.getDefaultInstance(),
            "userGrantRole", AuthUserGrantRoleResponse.getDefaultInstance(),
            "userGet", AuthUserGetResponse.newBuilder().addRoles("r1").addRoles("r2").build(),
            "roleAdd", AuthRoleAddResponse.getDefaultInstance(),
            "roleGet", AuthRoleGetResponse.newBuilder()
                    .addPerm(permission(Permission.Type.READ, "from", "\0"))
                    .addPerm(permission(Permission.Type.READWRITE, "pre", "prf"))
                    .addPerm(permission(Permission.Type.WRITE, "up", "")).build(),
            "roleGrantPermission", AuthRoleGrantPermissionResponse.getDefaultInstance(),
            "roleRevokePermission", AuthRoleRevokePermissionResponse.getDefaultInstance(),
            "authStatus", AuthStatusResponse.newBuilder().setAuthRevision(1).build(),
            "authenticate", AuthenticateResponse.newBuilder().setToken("t1").build());

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ArrayDeque<String> typed = new ArrayDeque<>();
    private final List<MessageLite> requests = new ArrayList<>();
    private final List<Optional<String>> tokens = new ArrayList<>();
    private final ArrayDeque<ErrorCode> refusals = new ArrayDeque<>();

    private static Permission permission(Permission.Type type, String key, String end) {
        return Permission.newBuilder().setPermType(type).setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end)).build();
    }

    /// Runs a command line.
    ///
    /// @return the exit code
    private int run(String line) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Kvsh.Streams streams = new Kvsh.Streams(Kvsh.Source.COMMAND_LINE,
                new TypedSecrets(typed), out, out);
        try (Connection connection = new Connection(options -> new Session())) {
            return CommandTree.over(connection, streams, Map.of()).execute(line.split(" "));
        }
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "user add ann:pw                          | 0   | User ann created",
        "user add bob --no-password               | 0   | User bob created",
        "user add | 128 | Error: user add command requires user name as its argument",
        "user add :x                              | 128 | Error: empty user name is not allowed",
        "user add ann                             | 128 | Error: empty password",
        "user get ann                             | 0   | User: ann;Roles: r1 r2",
        "user grant-role ann r1                   | 0   | Role r1 is granted to user ann",
        "user grant-role ann | 128"
                + " | Error: user grant command requires user name and role name as its argument",
        "role add r1                              | 0   | Role r1 created",
        "role grant-permission r1 exec foo        | 128 | Error: invalid permission type: exec",
        "role grant-permission r1 READ up         | 0   | Role r1 updated",
        "role grant-permission r1 read a b --prefix | 128"
                + " | Error: unexpected endkey argument with --prefix flag",
        "role revoke-permission r1 foo | 0 | Permission of key foo is revoked from role r1",
        "role revoke-permission r1 pre --prefix | 0"
                + " | Permission of range [pre, prf) is revoked from role r1",
        "role revoke-permission r1 from --from-key | 0"
                + " | Permission of range [from, <open ended> is revoked from role r1",
        "auth status | 0 | Authentication Status: false;AuthRevision: 1",
        "auth status -w table | 4 | Error: table not supported as output format",
        "auth enable extra | 128 | Error: auth enable command does not accept any arguments",
        "lock | 128 | Error: lock takes a lock name argument and an optional command to execute",
        "elect e1 | 128 | Error: no proposal argument but -l not set",
        "elect -l e1 p                            | 128 | Error: proposal given but -l is set"
    })
    void answerAsEtcdctlDoes(String line, int code, String output) {
        assertEquals(code, run(line));
        assertEquals(output.replace(';', '\n') + "\n", printed());
    }

    @Test
    void showWhatARolePermits() {
        assertEquals(0, run("role get r1"));
        assertEquals("""
                Role r1
                KV Read:
                \t[from, <open ended>
                \t[pre, prf) (prefix pre)
                KV Write:
                \t[pre, prf) (prefix pre)
                \tup
                """, printed());
    }

    @Test
    void askForANewPasswordTwice() {
        typed.addAll(List.of("pw", "pw", "pw", "wp"));
        assertEquals(0, run("user add ann"));
        assertEquals("pw", ((AuthUserAddRequest) requests.getFirst()).getPassword());
        assertEquals(128, run("user passwd ann"));
        assertEquals("User ann created\nError: given passwords are different\n", printed());
    }

    @ParameterizedTest
    @CsvSource({"a long phrase, blank", "'word ', blank", "'\tword', blank", "p\udce4ss, UTF-8"})
    void refuseAPasswordThatTheyWouldChange(String password, String cause) {
        typed.addAll(List.of(password, password));
        assertEquals(128, run("user add ann --interactive=false"));
        assertEquals(128, run("user passwd ann --interactive=false"));
        assertEquals(List.of(), requests);
        assertEquals(2, printed().lines().filter(line -> line.contains(cause)).count());
    }

    @Test
    void keepTheBlanksOfAPasswordThatIsTypedTwice() {
        typed.addAll(List.of(" a b ", " a b "));
        assertEquals(0, run("user add ann"));
        assertEquals(" a b ", ((AuthUserAddRequest) requests.getFirst()).getPassword());
    }

    @Test
    void callAsTheUserWhoHasLoggedIn() {
        typed.add("pw");
        assertEquals(0, run("auth status --user ann"));
        assertEquals(AuthenticateRequest.newBuilder().setName("ann").setPassword("pw").build(),
                requests.getFirst());
        assertEquals(List.of(Optional.empty(), Optional.of("t1")), tokens);
    }

    @Test
    void logInAgainWhenATokenHasEnded() {
        refusals.add(ErrorCode.INVALID_AUTH_TOKEN);
        assertEquals(0, run("auth status --user ann:pw"));
        assertEquals(4, requests.size());
    }

    /// A server that returns the responses in [#ANSWERS].
    private final class Session implements ClientSession {

        @Override
        public Services services() {
            return Services.none().with(AuthService.class, (AuthService) Proxy.newProxyInstance(
                    AuthService.class.getClassLoader(), new Class<?>[] {AuthService.class},
                    (proxy, method, arguments) -> {
                        requests.add((MessageLite) arguments[1]);
                        tokens.add(((ClientCall) arguments[0]).metadata("token"));
                        answer(method.getName(), reply(arguments[2]));
                        return null;
                    }));
        }

        private void answer(String method, Reply<MessageLite> reply) {
            if (!method.equals("authenticate") && !refusals.isEmpty()) {
                reply.fail(new KvException(refusals.remove()));
            } else {
                reply.complete(ANSWERS.get(method));
            }
        }

        @SuppressWarnings("unchecked") // the type matches the called method
        private static Reply<MessageLite> reply(Object argument) {
            return (Reply<MessageLite>) argument;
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
