package kv.transport.tls;

import java.util.concurrent.atomic.AtomicBoolean;

/// Warns that Java's TLS serves although BoringSSL was chosen. Any thread.
final class JavaFallbackWarning {

    private static final System.Logger LOG = System.getLogger(JavaFallbackWarning.class.getName());
    /// A missing library affects all ports of the process, so they share one warning.
    private static final AtomicBoolean WARNED_OF_MISSING_LIBRARY = new AtomicBoolean();

    private JavaFallbackWarning() {
    }

    static void warn(TlsSettings settings) {
        if (BoringTls.isAvailable()) {
            log("BoringSSL needs TLS 1.3 and a certificate with an RSA, P-256 or P-384 key that"
                    + " may sign. Check --tls-max-version and " + settings.files());
        } else if (!WARNED_OF_MISSING_LIBRARY.getAndSet(true)) {
            log("BoringSSL is missing on this platform. The member works, but without the"
                    + " post-quantum key exchange, and more slowly just after a start");
        }
    }

    private static void log(String reason) {
        LOG.log(System.Logger.Level.WARNING, "Java's TLS is used, because " + reason
                + ". --tls-provider=auto turns this warning off");
    }
}
