package kv.plugin.protocol.grpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.net.HttpProxies;
import kv.net.Url;
import kv.transport.tls.TlsContext;

/// Explains why a server that is there has not taken a connection. kvsh, the console and `--join`
/// all get their reasons from here. A server says little about a refusal, or just closes the
/// connection, so this adds what the client has offered, and the next step. Thread-safe.
///
/// @param tls the client's certificates; empty for a channel without TLS
/// @param url the server's URL
record HandshakeDiagnosis(Optional<TlsContext> tls, Url url) implements ClientInterceptor {

    private static final Pattern CLOSED =
            Pattern.compile("(?i)(connection error: |network ).*(closed|reset|broken pipe).*");

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var tracer = new ConnectionTracer();
        return new SimpleForwardingClientCall<>(
                next.newCall(method, options.withStreamTracerFactory(tracer))) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(explaining(listener, tracer), headers);
            }
        };
    }

    private <R> ClientCall.Listener<R> explaining(
            ClientCall.Listener<R> listener, ConnectionTracer tracer) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                super.onClose(status.isOk() || tracer.hadConnection() ? status
                        : withoutConnection(status), trailers);
            }
        };
    }

    /// Marks the failure as never sent. The mark is the status's cause, which no server can set.
    private Status withoutConnection(Status status) {
        KvException failure = Failures.of(
                explain(status).map(Status.UNAVAILABLE::withDescription).orElse(status));
        if (failure.status() != StatusCode.UNAVAILABLE) {
            return status;
        }
        String reason = failure.getMessage() + HttpProxies.SYSTEM.forGrpc(url)
                .map(proxy -> "; " + HttpProxies.SYSTEM.advice(proxy, url)).orElse("");
        return Status.UNAVAILABLE.withDescription(reason).withCause(KvException.neverSent(reason));
    }

    private Optional<String> explain(Status status) {
        String seen = Failures.of(status).getMessage();
        if (seen.startsWith("tls: ")) {
            return Optional.of(seen + nextStepAfterOwnRefusal(seen));
        }
        return serverRefusal(seen, status.getCause()).map(reason -> "handshake failed: " + reason);
    }

    private String nextStepAfterOwnRefusal(String seen) {
        if (seen.contains("No supported CertificateVerify signature")) {
            return "; " + ownCertificate(); // the server takes no signature of this client's key
        }
        if (seen.contains("does not speak TLS")) {
            return ": use http://, or a port with TLS";
        }
        if (seen.contains(", not for ")) {
            return ": use one of these hosts, or add this one to the server's certificate";
        }
        return seen.contains("the certificate of")
                ? ": check --cacert and the server's certificate" : "";
    }

    private Optional<String> serverRefusal(String seen, Throwable cause) {
        if (seen.contains("ALPN") || seen.endsWith("no application protocol")) {
            return Optional.of(Failures.NO_GRPC);
        }
        if (seen.startsWith("remote error: ")) {
            return Optional.of(seen.contains("protocol") ? seen : seen + "; " + ownCertificate());
        }
        return CLOSED.matcher(seen).matches()
                ? Optional.of("the server closed the connection" + nextStepAfterClose(cause))
                : Optional.empty();
    }

    private String nextStepAfterClose(Throwable cause) {
        if (tls.isEmpty()) {
            return ": if it is still starting, its log says what it waits for; if it expects TLS,"
                    + " use https://; or check that this is its client port";
        }
        boolean beforeTls = cause != null && Stream.of(cause.getSuppressed())
                .anyMatch(SSLHandshakeException.class::isInstance);
        // etcd sends no alert for a revoked certificate, and a reset can overtake any alert.
        return (beforeTls ? "" : "; " + ownCertificate()) + ". If the port has no TLS, use http://"
                + (beforeTls ? "; if the server is starting, its log says what it waits for" : "");
    }

    private String ownCertificate() {
        return tls.flatMap(TlsContext::describeCertificate)
                .map(own -> "this client has " + own + likelyCause(tls.orElseThrow()))
                .orElse("this client has no certificate: give one with --cert and --key");
    }

    private static String likelyCause(TlsContext own) {
        if (own.expiry().filter(Instant.now()::isAfter).isPresent()) {
            return ", which has expired: renew it";
        }
        String seeLog = "the server's log says whether it is revoked or of another authority";
        if (own.isRefusedByBoringSsl()) {
            return ", which a server with --tls-provider=boringssl refuses: use a certificate with"
                    + " an RSA, P-256 or P-384 key and the key usage digitalSignature, or give the"
                    + " server --tls-provider=auto. Otherwise, " + seeLog;
        }
        return ": " + seeLog;
    }
}
