package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// The TLS clients of one member: the response to `/kvd/client-tls`. Times are in milliseconds
/// since 1970.
///
/// @param initWithoutAuth whether the member's certificate is from `kvd init`, and authentication
///     is off
/// @param certificates the certificates of connected and recent clients
/// @param failures the addresses whose handshakes keep failing
public record ClientTlsReport(@SerializedName("init_without_auth") boolean initWithoutAuth,
        List<Use> certificates, List<Failures> failures) {

    /// The use of one certificate from one address.
    ///
    /// @param name the common name, or else the subject
    /// @param renewalDue whether the certificate should have been replaced by now
    /// @param connections the number of open connections
    public record Use(String name, String address, @SerializedName("expiry_ms") long expiryMs,
            @SerializedName("renewal_due") boolean renewalDue,
            @SerializedName("first_handshake_ms") long firstHandshakeMs,
            @SerializedName("last_handshake_ms") long lastHandshakeMs, int connections) {
    }

    /// A series of failed handshakes from one address.
    ///
    /// @param reason why the last handshake failed
    public record Failures(String address, String reason, long count) {
    }
}
