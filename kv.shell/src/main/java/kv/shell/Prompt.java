package kv.shell;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.MaintenanceService;
import kv.api.text.TerminalEscaper;
import kv.shell.session.CommandFailure;
import kv.shell.session.Login;
import kv.shell.session.ServerState;

/// The prompt of the shell, such as `127.0.0.1:2379 leader @12 /app/> `: the endpoint or the name
/// of the environment, the state of the member that responds, its newest revision, and the place.
/// The state is read in the background, so the user can type meanwhile.
final class Prompt implements AutoCloseable {

    /// Names the environment, such as `production`, in place of the endpoint.
    static final String NAME = "KVSH_ENVIRONMENT";

    private static final Duration LIMIT = Duration.ofSeconds(5);
    /// The number of columns that the prompt leaves for typing.
    private static final int ROOM = 30;

    private final Session session;
    private final String environment;
    /// The first endpoints of the shell. After `connect`, the name would be wrong.
    private volatile List<String> named;
    private final ExecutorService background = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kvsh-prompt").factory());
    private volatile State state = new State(Optional.empty(), "", "");

    /// @param certificateUser the user while there is no login
    /// @param details the role and the revision
    /// @param warning why commands would fail; may be empty
    private record State(Optional<String> certificateUser, String details, String warning) {
    }

    /// @param environment the name of the environment; may be empty
    Prompt(Session session, String environment) {
        this.session = session;
        this.environment = environment;
    }

    /// Returns the prompt with the state that was read last. Where it would leave too little room
    /// for typing, it has only the name of the environment, the warnings and the place.
    ///
    /// @param width the terminal's number of columns
    String text(int width) {
        State now = state;
        String place = TerminalEscaper.of(session.place().prefix());
        String user = session.connection().login().map(Login::user).or(now::certificateUser)
                .map(name -> TerminalEscaper.of(name) + "@").orElse("");
        return Stream.of(joined(user + where(), now.details(), now.warning(), place),
                        joined(where(), now.warning(), place))
                .filter(text -> width == 0 || text.length() <= width - ROOM).findFirst()
                .orElse(joined(where().equals(environment) ? environment : "", now.warning(),
                        place));
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" ", "", "> "));
    }

    private String where() {
        List<String> endpoints = session.connection().endpoints();
        if (named == null) {
            named = endpoints;
        }
        if (!environment.isEmpty() && named.equals(endpoints)) {
            return environment;
        }
        return endpoints.getFirst().replaceFirst("^[a-z]+://", "")
                + (endpoints.size() > 1 ? ",..." : "");
    }

    /// Reads the state again.
    ///
    /// @param onChange runs on a background thread if the prompt has changed
    void refresh(Runnable onChange) {
        background.execute(() -> {
            State now = read();
            if (!now.equals(state)) {
                state = now;
                onChange.run();
            }
        });
    }

    private State read() {
        Optional<String> user = Optional.empty();
        try {
            user = session.connection().certificateUser();
            ServerState server = ServerState.of(session.connection().callAside(
                    MaintenanceService.class, LIMIT, (service, call, reply) ->
                            service.status(call, StatusRequest.getDefaultInstance(), reply)));
            return new State(user, server.role() + " @" + server.revision(),
                    server.readOnly() ? "read-only" : "");
        } catch (KvException refusal) {
            // Without the right to read the status, the member is still there.
            return new State(user, "", refusal.code().isPresent() ? "" : "offline");
        } catch (CommandFailure refused) {
            return new State(Optional.empty(), "", "not logged in");
        }
    }

    /// The name of the environment that the user has set, if any.
    static String environment() {
        return Optional.ofNullable(System.getenv(NAME)).orElse("");
    }

    @Override
    public void close() {
        background.shutdownNow();
    }
}
