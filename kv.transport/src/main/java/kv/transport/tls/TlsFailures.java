package kv.transport.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Readable reasons for failed TLS handshakes.
public final class TlsFailures {

    private TlsFailures() {
    }

    /// The reason if the failure came from TLS; empty for any other failure.
    public static Optional<String> reason(Throwable failure) {
        return causes(failure).anyMatch(SSLException.class::isInstance)
                ? Optional.of(text(failure)) : Optional.empty();
    }

    /// The message of the certificate error among the causes, or else that of the root cause.
    static String text(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            return "the other side does not speak TLS"; // Netty's message has all received bytes
        }
        Throwable reason = causes(failure).filter(CertificateException.class::isInstance)
                .findFirst().or(() -> causes(failure).reduce((_, last) -> last)).orElseThrow();
        return reason.getMessage() == null ? "malformed handshake" : reason.getMessage();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
