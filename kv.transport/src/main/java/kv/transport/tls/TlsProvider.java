package kv.transport.tls;

import java.util.Locale;

/// Which TLS implementation the connections of a server use. Java's TLS is the fallback wherever
/// BoringSSL is missing, or does not support one of the settings.
public enum TlsProvider {

    /// BoringSSL wherever it admits the same peers as Java's TLS, and for clients that offer only
    /// the post-quantum key exchange.
    AUTO,
    /// Only Java's TLS.
    JAVA,
    /// BoringSSL for all clients with certificates too, although it refuses some that Go admits.
    BORINGSSL;

    private static final String PROPERTY = "kvd.tls.provider";

    /// The choice of the system property `kvd.tls.provider`.
    ///
    /// @throws IllegalArgumentException if its value is unknown
    public static TlsProvider chosen() {
        return named("-D" + PROPERTY, System.getProperty(PROPERTY, "auto"));
    }

    /// The provider with a name, in any case.
    ///
    /// @param setting where the name is from, for the error
    /// @throws IllegalArgumentException if the name is unknown
    public static TlsProvider named(String setting, String name) {
        try {
            return valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    setting + "=" + name + " must be auto, java or boringssl", e);
        }
    }
}
