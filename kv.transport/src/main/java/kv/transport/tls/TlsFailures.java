package kv.transport.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Readable reasons for failed TLS handshakes.
public final class TlsFailures {

    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");
    /// Go's texts for alerts, where they are not the alert's name. Java's server sends
    /// `certificate_unknown` for every certificate that it refuses.
    private static final Map<String, String> GO_TEXTS = Map.of(
            "certificate_unknown", "bad certificate",
            "certificate_expired", "expired certificate",
            "certificate_revoked", "revoked certificate",
            "unknown_ca", "unknown certificate authority",
            "protocol_version", "protocol version not supported",
            "decrypt_error", "error decrypting message",
            "decode_error", "error decoding message");

    private TlsFailures() {
    }

    /// The reason if the failure came from TLS; empty for any other failure.
    public static Optional<String> reason(Throwable failure) {
        return causes(failure).anyMatch(SSLException.class::isInstance)
                ? Optional.of(text(failure)) : Optional.empty();
    }

    /// The message of the certificate error among the causes, or else that of the root cause. An
    /// alert from the peer is given in etcd's words.
    static String text(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            return "the other side does not speak TLS"; // Netty's message has all received bytes
        }
        Throwable reason = causes(failure).filter(CertificateException.class::isInstance)
                .findFirst().or(() -> causes(failure).reduce((_, last) -> last)).orElseThrow();
        String text = reason.getMessage() == null ? "malformed handshake" : reason.getMessage();
        Matcher alert = ALERT.matcher(text);
        return alert.find() ? "remote error: tls: "
                + GO_TEXTS.getOrDefault(alert.group(1), alert.group(1).replace('_', ' ')) : text;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
