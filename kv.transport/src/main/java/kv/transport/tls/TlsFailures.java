package kv.transport.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import kv.transport.tls.chain.CertificateRefusal;

/// Readable reasons for failed TLS handshakes.
public final class TlsFailures {

    private static final Pattern ALERT = Pattern.compile("(?:Received fatal alert: "
            + "|OPENSSL_internal:(?:SSLV3|TLSV1)_ALERT_)(\\w+)");
    /// BoringSSL's other errors have a number and a library before their name.
    private static final Pattern NATIVE = Pattern.compile("OPENSSL_internal:(\\w+)");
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
                .findFirst().or(() -> causes(failure).reduce((error, last) -> last)).orElseThrow();
        String text = reason.getMessage() == null ? "malformed handshake" : reason.getMessage();
        Matcher alert = ALERT.matcher(text);
        if (alert.find()) {
            String name = alert.group(1).toLowerCase(Locale.ROOT);
            return "remote error: tls: " + GO_TEXTS.getOrDefault(name, name.replace('_', ' '));
        }
        Matcher error = NATIVE.matcher(text);
        return reason instanceof SSLException && error.find()
                ? "tls: " + error.group(1).toLowerCase(Locale.ROOT).replace('_', ' ') : text;
    }

    /// Whether this side has refused the certificate of the other.
    public static boolean refusedCertificate(Throwable failure) {
        return causes(failure).anyMatch(CertificateException.class::isInstance);
    }

    /// Like [#refusedCertificate(Throwable)], for a message that quotes a [#reason].
    public static boolean refusedCertificate(String message) {
        return message.contains(": " + CertificateRefusal.BEGINNING);
    }

    /// Whether a handshake has failed because of what one side has sent, not because of the
    /// connection or the time.
    public static boolean refused(Throwable failure) {
        return failure instanceof SSLException
                && !(failure instanceof SslHandshakeTimeoutException)
                && causes(failure).filter(IOException.class::isInstance)
                        .allMatch(SSLException.class::isInstance);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
