package kv.bench.year;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientTls;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.client.call.Caller;

/// A connection to one member. It repeats a call after a transient error, and prints that error.
final class MemberClient implements AutoCloseable {

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(30);
    private static final Set<StatusCode> TRANSIENT_CODES =
            Set.of(StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED);

    private final ServerProcess member;
    private final Clients connection;
    private final PrintWriter out;
    private Map<String, String> credentials = Map.of();

    MemberClient(ServerProcess member, ClientTls tls, PrintWriter out) {
        this.member = member;
        this.connection = Clients.connect(List.of(member.endpoint()), 1, tls);
        this.out = out;
    }

    /// Makes the later calls as this user, and no longer as the user of the certificate.
    void logIn(String user, String password) throws InterruptedException {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
        credentials = Map.of(
                "token", ask(AuthService.class, AuthService::authenticate, request).getToken());
    }

    /// Makes a call that is harmless to repeat.
    <S, Q extends MessageLite, A extends MessageLite> A ask(
            Class<S> service, Caller.Method<S, Q, A> method, Q request)
            throws InterruptedException {
        Caller caller = new Caller(connection.caller(0).services(),
                () -> ClientCall.within(ATTEMPT_TIMEOUT).with(credentials));
        String title = request.getClass().getSimpleName() + " at " + member.name();
        Set<String> printedErrors = new HashSet<>();
        return Polling.<Optional<A>>until("a response to " + title, () -> {
            try {
                return Optional.of(caller.ask(service, method, request));
            } catch (KvException failure) {
                member.pause(0); // fails if the member has exited
                if (!TRANSIENT_CODES.contains(failure.status())) {
                    throw failure;
                }
                if (printedErrors.add(failure.getMessage())) {
                    out.println("  repeating " + title + ": " + failure.getMessage());
                }
                return Optional.empty();
            }
        }, Optional::isPresent).orElseThrow();
    }

    /// Makes a change that the cluster refuses to make twice.
    ///
    /// @param alreadyDone the error of a repeated call whose first attempt was applied
    <S, Q extends MessageLite, A extends MessageLite> void change(
            Class<S> service, Caller.Method<S, Q, A> method, Q request, ErrorCode alreadyDone)
            throws InterruptedException {
        try {
            ask(service, method, request);
        } catch (KvException failure) {
            if (!failure.code().equals(Optional.of(alreadyDone))) {
                throw failure;
            }
        }
    }

    /// Waits until the member has applied all acknowledged changes, and returns its header.
    ResponseHeader awaitCurrent() throws InterruptedException {
        return ask(KvService.class, KvService::range,
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/")).build()).getHeader();
    }

    /// Opens a stream that lasts as long as the connection.
    WatchStream openWatchStream() {
        return new WatchStream(
                connection.first(WatchService.class), ClientCall.unlimited().with(credentials));
    }

    @Override
    public void close() {
        connection.close();
    }
}
