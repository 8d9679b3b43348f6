package kv.api.spi.client;

import java.time.Duration;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.ClientCall;
import kv.api.service.Services;

/// Connections to a cluster's members. Thread-safe.
public interface ClientSession extends AutoCloseable {

    /// The error of a call whose login must not go to a server with an unverified certificate.
    String UNVERIFIED = "its certificate is not verified, so it gets no login; use its own"
            + " console, or see docs/reference/console.md#other-members";

    /// All of etcd's services. Each call goes to any endpoint that responds.
    Services services();

    /// The services of exactly one endpoint, for calls about that member (`Status`, `HashKV`).
    ///
    /// @throws KvException if the endpoint is not supported, such as a URL with another
    ///         scheme
    Services servicesOf(String endpoint);

    /// Whether a token or a password may be sent to a URL from the list of members. It may not if
    /// the session's endpoints have TLS and the URL has none; such a call then fails.
    default boolean takesLogin(String url) {
        return true;
    }

    /// The common name of the certificate that this session presents, if it has one. A server that
    /// checks certificates takes it as the user of calls without a token.
    default Optional<String> certificateUser() {
        return Optional.empty();
    }

    /// Requests a page such as `/metrics` from an endpoint over HTTP and returns it. Blocks.
    ///
    /// @throws KvException if it is unreachable or refuses the request
    default String page(String endpoint, String path) {
        throw new KvException(StatusCode.UNIMPLEMENTED, "this client makes no HTTP requests");
    }

    /// As [#page(String, String)], with a timeout in place of the session's own. The default
    /// implementation ignores the timeout.
    default String page(String endpoint, String path, Duration timeout) {
        return page(endpoint, path);
    }

    /// Posts JSON to one of kvd's own paths at an endpoint, and returns the response. Blocks until
    /// the call's deadline at the latest.
    ///
    /// @param path such as `/kvd/clients`
    /// @param call its metadata become headers; `token` is sent as a bearer token
    /// @throws KvException the member's refusal; `Unimplemented` if the server lacks the path
    default String post(String endpoint, String path, String json, ClientCall call) {
        throw new KvException(StatusCode.UNIMPLEMENTED, "this client makes no HTTP requests");
    }

    /// Calls a method of a service that is not etcd's, on any endpoint that responds. Blocks for up
    /// to ten seconds.
    ///
    /// @param method full name, such as `grpc.health.v1.Health/Check`
    /// @param request the encoded message
    /// @return the encoded response
    /// @throws KvException if there is none
    default byte[] call(String method, byte[] request) {
        throw new KvException(StatusCode.UNIMPLEMENTED, "this client calls only etcd's services");
    }

    /// Prepares the session's first connection, so that the timeout of the next call does not count
    /// the time in which the client loads its code. Returns when the attempt has succeeded or
    /// failed, and at the latest after the dial timeout. Only the next call reports a failure.
    ///
    /// @param endpoint empty for any
    /// @param call its cancellation ends the wait
    default void warmUp(Optional<String> endpoint, ClientCall call) {
        // Most clients have nothing to prepare.
    }

    /// Waits until an endpoint is connected.
    ///
    /// @return false if none was connected within the dial timeout
    boolean awaitConnected();

    @Override
    void close();
}
