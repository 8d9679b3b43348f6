package kv.transport.tls;

import java.security.Security;
import java.util.Objects;
import java.util.regex.Pattern;

/// Java's security property `jdk.tls.keyLimits`: the bytes after which TLS 1.3 renews a key.
///
/// Once Java has received that many bytes with AES, it sends a KeyUpdate for each further record
/// until the peer responds (JDK-8329548). Go and BoringSSL then end the connection. So kvd's
/// programs turn that limit off, and [KeyRenewingHandler] applies it to the sent bytes.
final class KeyLimits {

    private static final String PROPERTY = "jdk.tls.keyLimits";
    private static final long DEFAULT_BYTES = 1L << 37;
    private static final Pattern AES_LIMIT = Pattern.compile(
            "AES/GCM/NoPadding KeyUpdate (2\\^)?(\\d+)", Pattern.CASE_INSENSITIVE);
    /// The value from before [#turnOffInJava()].
    private static final String CONFIGURED =
            Objects.requireNonNullElse(Security.getProperty(PROPERTY), "");

    /// The bytes that a connection sends with one key.
    static final long BYTES_PER_KEY = bytesPerKey(CONFIGURED);

    private KeyLimits() {
    }

    /// The limit for AES in a value of the property, but at most Java's default.
    static long bytesPerKey(String limits) {
        return AES_LIMIT.matcher(limits).results().mapToLong(limit -> {
            double number = Double.parseDouble(limit.group(2));
            return (long) (limit.group(1) == null ? number : Math.pow(2, number));
        }).filter(bytes -> bytes > 0).reduce(DEFAULT_BYTES, Math::min);
    }

    /// Sets the highest limit that Java accepts. Has no effect after the first use of Java's TLS.
    static void turnOffInJava() {
        if (!CONFIGURED.isEmpty()) {
            Security.setProperty(PROPERTY,
                    AES_LIMIT.matcher(CONFIGURED).replaceAll("AES/GCM/NoPadding KeyUpdate 2^62"));
        }
    }
}
