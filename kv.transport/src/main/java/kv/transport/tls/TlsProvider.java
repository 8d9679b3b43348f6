package kv.transport.tls;

import java.util.Locale;

/// Which implementation of TLS the connections of a server use. Java's takes the place of BoringSSL
/// wherever that is missing, or lacks one of the settings.
enum TlsProvider {

    /// BoringSSL wherever it admits the same peers as Java's TLS, see [BoringTls].
    AUTO,
    /// Only Java's TLS.
    JAVA,
    /// BoringSSL for all clients with certificates too, although it refuses some that Go admits.
    BORINGSSL;

    private static final String PROPERTY = "kvd.tls.provider";

    /// The choice of the system property.
    ///
    /// @throws IllegalArgumentException if its value is unknown
    static TlsProvider chosen() {
        String name = System.getProperty(PROPERTY, "auto");
        try {
            return valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "-D" + PROPERTY + "=" + name + " must be auto, java or boringssl", e);
        }
    }
}
