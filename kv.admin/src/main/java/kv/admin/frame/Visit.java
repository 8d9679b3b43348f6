package kv.admin.frame;

import com.google.protobuf.MessageLite;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.service.ClientCall;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;
import kv.client.local.MemberCalls;

/// One request of a user. Its calls to the cluster have the rights of that user: the cluster
/// refuses what the user may not do, and the page shows its response. Thread-safe.
///
/// @param values the parameters
/// @param session the cluster
/// @param credentials tells the cluster who calls
/// @param user the name of the user; empty for a guest
/// @param cancellable lets a call end when the browser leaves, and returns it
public record Visit(Values values, ClientSession session, Credentials credentials, String user,
        UnaryOperator<ClientCall> cancellable) {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final Duration LONG_TIME_LIMIT = Duration.ofMinutes(5);

    /// Creates a visit whose calls go on when the browser leaves.
    public Visit(Values values, ClientSession session, Credentials credentials, String user) {
        this(values, session, credentials, user, UnaryOperator.identity());
    }

    /// Creates the context of a call with the usual time limit and the user's token.
    public ClientCall call() {
        return signed(ClientCall.within(TIME_LIMIT));
    }

    /// Adds the user's token to a call.
    public ClientCall signed(ClientCall call) {
        return call.with(credentials.metadata());
    }

    /// The cluster's services with the user's rights. Any member responds.
    public Caller cluster() {
        return new Caller(session.services(), () -> cancellable.apply(call()));
    }

    /// Like [#cluster()], with enough time to read a long history or to delete a large folder.
    public Caller patientCluster() {
        return new Caller(session.services(),
                () -> cancellable.apply(signed(ClientCall.within(LONG_TIME_LIMIT))));
    }

    /// Like [#cluster()], without a time limit, for maintenance whose time grows with the data.
    public Caller unlimitedCluster() {
        return new Caller(session.services(), () -> signed(ClientCall.unlimited()));
    }

    /// kvd's own calls at all members, with the user's rights.
    public MemberCalls members() {
        return new MemberCalls(session, List.of(), this::call);
    }

    /// The services of one member with the user's rights. Its calls have no time limit, because the
    /// time of a defragmentation or a hash grows with the data.
    ///
    /// @param endpoint one of its client URLs
    public Caller member(String endpoint) {
        return new Caller(session.servicesOf(endpoint),
                () -> cancellable.apply(signed(ClientCall.unlimited())));
    }

    /// Calls a method of the cluster and waits for the response.
    ///
    /// @throws KvException if the cluster refuses
    public <S, Q extends MessageLite, A extends MessageLite> A ask(
            Class<S> service, Caller.Method<S, Q, A> method, Q request) {
        return cluster().ask(service, method, request);
    }
}
