package kv.shell.session;

import com.google.protobuf.MessageLite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.client.access.AccessReader;
import kv.client.access.Logins;
import kv.client.call.Caller;
import kv.client.call.Handshakes;
import kv.client.cluster.ClusterReader;
import kv.client.cluster.ClusterView;
import kv.client.cluster.QuorumDiagnosis;
import kv.client.cluster.Verdict;
import kv.client.keys.KeyRange;
import kv.client.local.MemberCalls;

/// The connection to the endpoints of the command line. It opens with the first call and is shared
/// by all commands of a shell while the endpoints stay the same. Commands call it from one thread;
/// [#cancel()] and [#service(Class)] may be called from any.
public final class Connection implements AutoCloseable {

    /// Calls a method of a service.
    ///
    /// @param <M> the response message
    @FunctionalInterface
    public interface Method<S, M extends MessageLite> {
        /// Starts the call.
        void start(S service, ClientCall call, Reply<M> reply);
    }

    private static final Set<ErrorCode> OLD_TOKEN =
            Set.of(ErrorCode.INVALID_AUTH_TOKEN, ErrorCode.AUTH_OLD_REVISION);

    private final Function<ClientOptions, ClientSession> connect;
    private final boolean background;
    /// What each call carries besides the token.
    private final Map<String, String> metadata;
    private final AtomicReference<ClientCall> running = new AtomicReference<>();
    private final AtomicReference<Runnable> interrupt = new AtomicReference<>();
    private volatile ClientOptions options;
    private ClientSession session;
    private volatile boolean interrupted;
    private volatile Optional<Login> login = Optional.empty();
    /// The token of the login; empty before the login and while the servers do not require one.
    private String token = "";
    /// A token that the user has got elsewhere. If it is not empty, there is no login.
    private volatile String givenToken = "";
    private volatile CommandTimeout timeout = CommandTimeout.DEFAULT;

    /// @param connect opens a session with a cluster
    public Connection(Function<ClientOptions, ClientSession> connect) {
        this(connect, false, Map.of());
    }

    private Connection(Function<ClientOptions, ClientSession> connect, boolean background,
            Map<String, String> metadata) {
        this.metadata = metadata;
        this.connect = connect;
        this.background = background;
    }

    /// Creates a connection of the same user for a command in the background. Ctrl-C does not end
    /// this command, only [#cancel()] does.
    public Connection inBackground() {
        Connection other = new Connection(connect, true, Map.of());
        other.logInAs(login());
        return other;
    }

    /// Creates a connection for a thread that watches beside the command. Ctrl-C does not reach it,
    /// and its calls leave a member without a leader, which may never learn of a change. It shares
    /// this connection's session, so it must not be closed.
    public Connection forGuard() {
        ClientSession shared = session();
        Connection other = new Connection(_ -> shared, true, Map.of("hasleader", "true"));
        other.target(options, timeout);
        other.logInAs(login());
        other.useToken(givenToken);
        return other;
    }

    /// Whether the command runs in the background of a shell.
    boolean background() {
        return background;
    }

    /// Whether the user has pressed Ctrl-C during the current command line.
    public boolean interrupted() {
        return interrupted;
    }

    /// Notes Ctrl-C, or forgets it before the next command line.
    public void interrupted(boolean pressed) {
        interrupted = pressed;
    }

    /// Sets an action that the next [#cancel()] runs instead of canceling the call, or null.
    void onCancel(Runnable action) {
        interrupt.set(action);
    }

    /// Sets the endpoints for the next call. Closes a session to other endpoints.
    public synchronized void target(ClientOptions target, CommandTimeout limit) {
        // The first comparison of records generates classes, which a single command can do without.
        if (options == null || !target.equals(options)) {
            close();
            options = target;
        }
        timeout = limit;
    }

    /// As [#target(ClientOptions, CommandTimeout)], with a limit that long calls do not have.
    public void target(ClientOptions target, Duration limit) {
        target(target, new CommandTimeout(limit, false));
    }

    /// The time limit of the current command's calls.
    public CommandTimeout timeout() {
        return timeout;
    }

    /// Sets the user for the next call; empty to call without a user.
    public synchronized void logInAs(Optional<Login> user) {
        if (!user.equals(login)) {
            login = user;
            token = "";
        }
    }

    /// Sets a token that is sent instead of that of a login; empty for none.
    public void useToken(String given) {
        givenToken = given;
    }

    /// Makes the next call log in again.
    public synchronized void forgetToken() {
        token = "";
    }

    /// The last user that was set, unless the server has rejected the login.
    public Optional<Login> login() {
        return login;
    }

    /// Creates a connection to another cluster, with the same time limits.
    public Connection to(String endpoint, ClientTls certificates, Optional<Login> user) {
        Connection other = new Connection(connect);
        other.target(new ClientOptions(List.of(endpoint), options.dialTimeout(),
                options.keepAliveTime(), options.keepAliveTimeout(), options.maxReceiveBytes(),
                certificates), timeout);
        other.logInAs(user);
        return other;
    }

    /// The endpoints as given on the command line.
    public List<String> endpoints() {
        return options.endpoints();
    }

    /// Calls any endpoint that responds.
    ///
    /// @throws KvException if the server refuses the call
    /// @throws CommandFailure if no server is reachable
    public <S, M extends MessageLite> M call(Class<S> type, Method<S, M> method) {
        try {
            return await(Optional.empty(), type, method, timeout::call);
        } catch (KvException e) {
            throw explained(e);
        }
    }

    /// Adds the next step to the error of a connection. The error of a server stays as it is.
    RuntimeException explained(KvException failure) {
        return failure.status() == StatusCode.UNAVAILABLE && !isAnswer(failure)
                ? unreachable(failure) : failure;
    }

    /// Calls any endpoint beside the user's command, from any thread. [#cancel()] has no effect.
    ///
    /// @param limit applies unless the user has set a timeout
    public <S, M extends MessageLite> M callAside(
            Class<S> type, Duration limit, Method<S, M> method) {
        return withValidToken(() -> {
            AwaitedReply<M> reply = new AwaitedReply<>();
            method.start(service(type), signed(ClientCall.within(timeout.orElse(limit))), reply);
            return reply.await();
        });
    }

    /// Calls one endpoint.
    ///
    /// @throws KvException if the server refuses the call or is unreachable
    public <S, M extends MessageLite> M callAt(
            String endpoint, Class<S> type, Method<S, M> method) {
        return await(Optional.of(endpoint), type, method, timeout::call);
    }

    /// Like [#callAt], for a [long call][CommandTimeout#longCall()].
    public <S, M extends MessageLite> M longCallAt(
            String endpoint, Class<S> type, Method<S, M> method) {
        return await(Optional.of(endpoint), type, method, timeout::longCall);
    }

    /// The URLs of one member at which it is called. Those to which the login must not go are left
    /// out, unless the member has no other.
    public List<String> callable(List<String> urls) {
        if (signed(ClientCall.unlimited()).metadata().isEmpty()) {
            return urls;
        }
        List<String> safe = urls.stream().filter(session()::takesLogin).toList();
        return safe.isEmpty() ? urls : safe;
    }

    /// Queries the state of all members of the cluster.
    ///
    /// @param limit time limit for the response of each member, unless the user has set one
    /// @throws KvException if the server refuses to return its status
    /// @throws CommandFailure if no server is reachable
    public ClusterView cluster(Duration limit) {
        this.<MaintenanceService, StatusResponse>call(MaintenanceService.class,
                (service, call, reply) ->
                        service.status(call, StatusRequest.getDefaultInstance(), reply));
        var reader = new ClusterReader(
                session(), endpoints(), () -> signed(ClientCall.within(timeout.orElse(limit))));
        ClusterView view = reader.read();
        if (view.membersWithoutLogin().isEmpty() || view.leaderId() == 0 || login().isEmpty()) {
            return view;
        }
        forgetToken();
        return reader.read();
    }

    /// Finds out what is wrong after a call has failed. Does not try again to log in.
    ///
    /// @param limit time limit for the response of each member
    /// @throws KvException if the server refuses to return its status
    public Verdict verdict(Duration limit) {
        if (!lacksToken()) {
            return Verdict.of(
                    new ClusterReader(session(), () -> signed(ClientCall.within(limit))).read());
        }
        return QuorumDiagnosis.read(session(), endpoints(), limit.plus(options.dialTimeout()))
                .verdict();
    }

    private synchronized boolean lacksToken() {
        return login.isPresent() && token.isEmpty();
    }

    /// Runs reads of `kv.client`. They begin again if the token has expired.
    ///
    /// @param limited false if the calls are [long ones][CommandTimeout#longCall()]
    /// @throws KvException if the server refuses
    public <T> T read(boolean limited, Function<Caller, T> reads) {
        Supplier<ClientCall> context = () -> {
            if (interrupted) {
                throw new CommandFailure(ExitCode.INTERRUPTED, "canceled");
            }
            return begin(Optional.empty(), limited ? timeout::call : timeout::longCall);
        };
        try {
            return withValidToken(() -> reads.apply(new Caller(session().services(), context)));
        } catch (KvException e) {
            throw explained(e);
        }
    }

    /// The user that the client certificate names, unless a given token overrides it. From any
    /// thread; it may wait for a login.
    public Optional<String> certificateUser() {
        return givenToken.isEmpty() ? session().certificateUser() : Optional.empty();
    }

    /// The keys that the user may read; empty if that is unknown. From any thread.
    public List<KeyRange> readable() {
        return login().map(Login::user).or(this::certificateUser)
                .map(user -> new AccessReader(new Caller(session().services(),
                        () -> signed(timeout.call()))).readable(user))
                .orElse(List.of());
    }

    /// Makes kvd's own calls at the members. If there is no quorum for a login, each member checks
    /// the password itself.
    ///
    /// @throws KvException if the members refuse
    public <T> T atMembers(Function<MemberCalls, T> calls) {
        session().warmUp(Optional.empty(), ClientCall.unlimited());
        return withValidToken(() -> {
            ClientCall call = signedForMembers();
            return calls.apply(new MemberCalls(
                    session(), options.endpoints(), () -> call, login().isPresent(),
                    timeout.orElse(MemberCalls.DEFAULT_TIMEOUT),
                    timeout.orElse(MemberCalls.STRAGGLER_TIMEOUT)));
        });
    }

    private ClientCall signedForMembers() {
        try {
            return signed(ClientCall.unlimited());
        } catch (CommandFailure noLogin) {
            Login user = login.orElseThrow(() -> noLogin);
            return ClientCall.unlimited()
                    .with(MemberCalls.passwordMetadata(user.user(), user.password()));
        }
    }

    /// Opens a call like [#open()], for a stream that has lost its server.
    ///
    /// @return empty if no server can log the user in yet
    /// @throws CommandFailure if the server rejects the login
    public Optional<ClientCall> reopen() {
        try {
            return Optional.of(open());
        } catch (CommandFailure failure) {
            if (!failure.isOutage()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /// Requests a page from the first endpoint over HTTP and returns it.
    ///
    /// @throws KvException if the endpoint is unreachable or refuses the request
    public String page(String path) {
        return session().page(options.endpoints().getFirst(), path,
                timeout.orElse(MemberCalls.DEFAULT_TIMEOUT));
    }

    /// Returns a service for a streaming call. The caller must end the stream.
    public <S> S service(Class<S> type) {
        return offered(session().services(), type);
    }

    /// The services of one endpoint, for the calls of [#read].
    public Services servicesOf(String endpoint) {
        return session().servicesOf(endpoint);
    }

    /// Creates the context of a stream that runs until Ctrl-C. [#cancel()] cancels it.
    public ClientCall open() {
        ClientCall call = open(ClientCall::unlimited);
        if (interrupted) {
            call.cancel(); // Ctrl-C has come between two calls
        }
        return call;
    }

    /// Creates the context of a [long call][CommandTimeout#longCall()]. [#cancel()] cancels it.
    public ClientCall openLong() {
        return open(timeout::longCall);
    }

    private ClientCall open(Supplier<ClientCall> context) {
        // The token may have expired, and a stream cannot be repeated like other calls.
        forgetToken();
        return begin(Optional.empty(), context);
    }

    /// Creates the context of the command's next call, which [#cancel()] cancels. Its time begins
    /// only after kvsh has prepared the connection and logged in.
    private ClientCall begin(Optional<String> endpoint, Supplier<ClientCall> context) {
        ClientCall preparation = ClientCall.unlimited();
        ClientCall earlier = running.getAndSet(preparation);
        session().warmUp(endpoint, preparation);
        // If the login fails, Ctrl-C must still reach a stream that waits to be resumed.
        running.compareAndSet(preparation, earlier);
        Map<String, String> signature =
                preparation.cancelled() ? Map.of() : signed(preparation).metadata();
        ClientCall call = context.get().with(metadata).with(signature);
        running.set(call);
        if (preparation.cancelled()) {
            call.cancel();
        }
        return call;
    }

    /// Adds the user's token to a call, and logs in first if there is none. [#cancel()] does not
    /// cancel the returned call.
    ///
    /// @throws CommandFailure if the server rejects the login
    public ClientCall signed(ClientCall call) {
        String shown = givenToken.isEmpty() ? token() : givenToken;
        return shown.isEmpty() ? call : call.with(Map.of("token", shown));
    }

    private synchronized String token() {
        if (token.isEmpty() && login.isPresent()) {
            token = logIn(login.get());
        }
        return token;
    }

    private String logIn(Login user) {
        AwaitedReply<AuthenticateResponse> reply = new AwaitedReply<>();
        try {
            offered(session().services(), AuthService.class).authenticate(
                    timeout.call(), AuthenticateRequest.newBuilder()
                            .setName(user.user()).setPassword(user.password()).build(), reply);
            return reply.await().getToken();
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.AUTH_NOT_ENABLED))) {
                return "";
            }
            if (refusal.status() == StatusCode.UNAVAILABLE && !isAnswer(refusal)) {
                throw refusal.wasNeverSent() ? notConnected(refusal)
                        : new CommandFailure(ExitCode.ERROR, "the connection was lost during the"
                                + " login (" + refusal.getMessage() + "): try again", refusal)
                                .asOutage();
            }
            if (refusal.status() == StatusCode.UNAVAILABLE
                    || refusal.status() == StatusCode.DEADLINE_EXCEEDED
                    || refusal.status() == StatusCode.RESOURCE_EXHAUSTED) {
                throw new CommandFailure(ExitCode.BAD_CONNECTION, refusal.getMessage(), refusal)
                        .asOutage();
            }
            login = Optional.empty();
            throw new CommandFailure(ExitCode.BAD_CONNECTION,
                    (refusal.status() == StatusCode.UNKNOWN ? "rpc error: code = Unknown desc = "
                            : "") + refusal.getMessage()
                            + Logins.hint(refusal, user.user(), user.password())
                                    .map("\n"::concat).orElse(""));
        }
    }

    /// Cancels the running call, if there is one.
    public void cancel() {
        Runnable action = interrupt.getAndSet(null);
        if (action != null) {
            action.run();
        } else {
            Optional.ofNullable(running.getAndSet(null)).ifPresent(ClientCall::cancel);
        }
    }

    /// @param endpoint empty for any
    private <S, M extends MessageLite> M await(Optional<String> endpoint, Class<S> type,
            Method<S, M> method, Supplier<ClientCall> context) {
        Services services = endpoint.map(this::servicesOf).orElseGet(session()::services);
        return withValidToken(() -> awaitOnce(services, type, method, begin(endpoint, context)));
    }

    /// Calls the server. If it rejects the token, logs in again and retries once: the token may
    /// have expired, or users may have changed since the login.
    private <T> T withValidToken(Supplier<T> calls) {
        try {
            return calls.get();
        } catch (KvException refusal) {
            if (refusal.code().filter(OLD_TOKEN::contains).isEmpty() || login().isEmpty()) {
                throw refusal;
            }
            forgetToken();
            return calls.get();
        }
    }

    private <S, M extends MessageLite> M awaitOnce(
            Services services, Class<S> type, Method<S, M> method, ClientCall call) {
        AwaitedReply<M> reply = new AwaitedReply<>();
        try {
            method.start(offered(services, type), call, reply);
            return reply.await();
        } finally {
            running.compareAndSet(call, null);
        }
    }

    /// Whether an error was sent by the server, or means that its certificate was rejected or that
    /// the port serves another protocol. Otherwise the connection has failed.
    private static boolean isAnswer(KvException refusal) {
        return refusal.code().isPresent() || refusal.getMessage().startsWith("etcdserver: ")
                || refusal.getMessage().startsWith("kvd: ")
                || refusal.getMessage().startsWith("tls: ")
                || refusal.getMessage().startsWith("this port ");
    }

    /// Explains a call whose connection has failed. The session has repeated it if it was a read.
    private CommandFailure unreachable(KvException failure) {
        if (failure.wasNeverSent()) {
            return notConnected(failure);
        }
        return new CommandFailure(ExitCode.ERROR, "the connection was lost during the call ("
                + failure.getMessage() + "). If it was a change, it may have been made: check"
                + " that before you repeat it", failure).asOutage();
    }

    private CommandFailure notConnected(KvException failure) {
        String endpoints = String.join(", ", options.endpoints());
        String reason = failure.getMessage().replaceFirst("^connection error: ", "");
        String text;
        if (Handshakes.hasFailed(reason)) {
            text = "cannot connect to " + endpoints + ": " + reason;
        } else if (reason.matches("(?i)connection refused.*")) {
            text = "no server responds at " + endpoints
                    + ": start one with kvd, or name one with --endpoints or ETCDCTL_ENDPOINTS";
        } else {
            text = "no server responds at " + endpoints + " (" + reason
                    + "): check the network, and --endpoints or ETCDCTL_ENDPOINTS";
        }
        return new CommandFailure(ExitCode.ERROR, text).asOutage();
    }

    private static <S> S offered(Services services, Class<S> type) {
        return services.find(type).orElseThrow(
                () -> new KvException(StatusCode.UNIMPLEMENTED, "no " + type.getSimpleName()));
    }

    private synchronized ClientSession session() {
        if (session == null) {
            try {
                session = connect.apply(options);
            } catch (IllegalArgumentException e) {
                throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage());
            }
        }
        return session;
    }

    @Override
    public synchronized void close() {
        if (session != null) {
            session.close();
            session = null;
            token = "";
        }
    }
}
