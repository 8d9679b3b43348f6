package kv.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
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
import kv.shell.command.Kvsh;
import kv.shell.line.TypedBytes;
import kv.shell.session.Connection;
import kv.shell.session.UserInput;

/// The interactive shell, connected to a server that records requests and gives fixed responses.
final class TestShell {

    static final ByteString BINARY_KEY = ByteString.copyFrom(new byte[] {'b', -1});
    /// The URL at which every call times out.
    static final String SLOW_URL = "http://slow:2379";

    /// The requests that the server has received.
    final List<MessageLite> sentRequests = new ArrayList<>();
    /// The time that each call and each request for a page was given.
    final List<Duration> timeouts = new CopyOnWriteArrayList<>();
    /// What the shell has asked the user.
    final List<String> questions = new ArrayList<>();
    final Session session = new Session(new Connection(_ -> fake(ClientSession.class,
            (_, method, arguments) -> switch (method.getName()) {
                case "page" -> page(arguments);
                case "servicesOf" -> servicesOf(arguments[0]);
                case "takesLogin" -> true;
                case "post" -> throw new KvException(StatusCode.UNIMPLEMENTED, "404");
                case "certificateUser" -> this.certificateUser;
                default -> services();
            })), new HashMap<>());
    /// If not null, the error with which the server responds to every request.
    KvException failure;
    /// Responses or errors in place of the fixed ones, by the class of the request.
    final Map<Class<?>, Object> responses = new HashMap<>();
    Optional<String> certificateUser = Optional.empty();
    Kvsh.Source source = Kvsh.Source.TERMINAL;
    /// The user's answer to every question.
    String answer = "no";
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private static <T> T fake(Class<T> type, InvocationHandler methods) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }

    private String page(Object[] arguments) {
        timeouts.add(arguments.length > 2 ? (Duration) arguments[2] : Duration.ZERO);
        return "etcd_server_has_leader 0\n";
    }

    private Services servicesOf(Object endpoint) {
        if (endpoint.equals(SLOW_URL)) {
            throw new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        }
        return services();
    }

    private Services services() {
        InvocationHandler server = (_, method, arguments) -> respond(method, arguments);
        return Services.none().with(KvService.class, fake(KvService.class, server))
                .with(LeaseService.class, fake(LeaseService.class, server))
                .with(AuthService.class, fake(AuthService.class, server))
                .with(ClusterService.class, fake(ClusterService.class, server))
                .with(MaintenanceService.class, fake(MaintenanceService.class, server))
                .with(WatchService.class, fake(WatchService.class, (_, _, arguments) -> {
                    ((ReplyStream<?>) arguments[1]).fail(failure);
                    return fake(RequestSink.class, (_, _, _) -> null);
                }));
    }

    @SuppressWarnings("unchecked") // the response matches the request
    private Object respond(Method method, Object[] arguments) throws ReflectiveOperationException {
        Reply<MessageLite> reply = (Reply<MessageLite>) arguments[2];
        sentRequests.add((MessageLite) arguments[1]);
        timeouts.add(
                Duration.ofNanos(((CallContext) arguments[0]).deadlineNs() - System.nanoTime()));
        Object chosen = failure != null ? failure : responses.get(arguments[1].getClass());
        if (chosen instanceof Error error) {
            throw error;
        }
        if (chosen instanceof KvException refusal) {
            reply.fail(refusal);
            return null;
        }
        reply.complete(chosen != null ? (MessageLite) chosen : switch (arguments[1]) {
            case RangeRequest range -> range(range);
            case LeaseTimeToLiveRequest _ ->
                    LeaseTimeToLiveResponse.newBuilder().addKeys(BINARY_KEY).build();
            default -> emptyResponse(method);
        });
        return null;
    }

    private static MessageLite emptyResponse(Method method) throws ReflectiveOperationException {
        var reply = (ParameterizedType) method.getGenericParameterTypes()[2];
        return (MessageLite) ((Class<?>) reply.getActualTypeArguments()[0])
                .getMethod("getDefaultInstance").invoke(null);
    }

    /// The requests of one class that the server has received.
    <T> List<T> sent(Class<T> type) {
        return sentRequests.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// The folder `/f/` has a text key and a binary one.
    private static RangeResponse range(RangeRequest request) {
        ByteString folder = ByteString.copyFromUtf8("/f/");
        return !request.getKey().equals(folder) ? RangeResponse.getDefaultInstance()
                : RangeResponse.newBuilder().setCount(2)
                        .addKvs(KeyValue.newBuilder().setKey(TypedBytes.of("/f/a\177\205")))
                        .addKvs(KeyValue.newBuilder().setKey(folder.concat(BINARY_KEY))).build();
    }

    int run(String line) {
        Output output = new Output(screen, screen, () -> { });
        CommandInput input = new CommandInput(fake(UserInput.class, (_, _, arguments) -> {
            questions.add((String) arguments[0]);
            return Optional.of(answer);
        }), session.variables());
        var streams = new Kvsh.Streams(source, input, output.out(), output.err());
        return new Interpreter(session.commands(streams), session, input, output,
                Optional.of(new Jobs(_ -> { }, session))).run(line, false);
    }

    String printed() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    void assertPrinted(String part) {
        assertTrue(printed().contains(part), printed());
    }
}
