package kv.daemon.backup;

import java.io.Console;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.Services;
import kv.client.access.Logins;
import picocli.CommandLine.Option;

/// The flags and variables with which a command logs in, as in etcdctl.
final class LoginOptions {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Option(names = "--user", paramLabel = "NAME[:PASSWORD]", description = "user to log in as;"
            + " a missing password is asked for (default: variable ETCDCTL_USER)")
    private Optional<String> user = Optional.empty();

    @Option(names = "--password", paramLabel = "PASSWORD", description = "password; --user is then"
            + " only the name (default: variable ETCDCTL_PASSWORD)")
    private Optional<String> password = Optional.empty();

    /// Logs in if a user is named and the cluster has users enabled.
    ///
    /// @return the metadata for calls, with the token
    /// @throws KvException if the member refuses the login
    Map<String, String> logIn(Services member, Map<String, String> environment) {
        Optional<AuthenticateRequest> request = request(environment);
        if (request.isEmpty()) {
            return Map.of();
        }
        AwaitedReply<AuthenticateResponse> reply = new AwaitedReply<>();
        member.find(AuthService.class).orElseThrow()
                .authenticate(ClientCall.within(TIMEOUT), request.get(), reply);
        try {
            return Map.of("token", reply.await().getToken());
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.AUTH_NOT_ENABLED))) {
                return Map.of();
            }
            Optional<String> hint =
                    Logins.hint(refusal, request.get().getName(), request.get().getPassword());
            if (hint.isPresent()) {
                throw new KvException(refusal.status(), refusal.getMessage() + "\n" + hint.get());
            }
            throw refusal;
        }
    }

    /// The name and password that the flags or else the variables give; empty without a user.
    Optional<AuthenticateRequest> request(Map<String, String> environment) {
        String given = user.orElse(environment.getOrDefault("ETCDCTL_USER", ""));
        if (given.isEmpty()) {
            return Optional.empty();
        }
        // A password in --user is more specific than one in a variable.
        String secret = password.orElse(user.isPresent() && given.contains(":") ? ""
                : environment.getOrDefault("ETCDCTL_PASSWORD", ""));
        String[] parts = secret.isEmpty() ? given.split(":", 2) : new String[] {given, secret};
        return Optional.of(AuthenticateRequest.newBuilder().setName(parts[0])
                .setPassword(parts.length == 2 ? parts[1] : promptForPassword()).build());
    }

    private static String promptForPassword() {
        Console terminal = System.console();
        char[] typed = terminal == null ? null : terminal.readPassword("Password: ");
        if (typed == null) {
            throw SnapshotFailure.because("the user has no password. Next: give it with"
                    + " --password or ETCDCTL_PASSWORD.");
        }
        return new String(typed);
    }
}
