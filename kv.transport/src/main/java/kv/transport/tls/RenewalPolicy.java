package kv.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import kv.api.text.InitSubjects;

/// Decides from when the expiry of a client's certificate deserves a warning. Stateless.
final class RenewalPolicy {

    private static final Duration NOTICE = Duration.ofDays(30);
    /// A week, and the hour by which certificates are backdated.
    private static final Duration MAX_JOIN_LIFETIME = Duration.ofDays(8);

    private RenewalPolicy() {
    }

    /// Whether `kvd init` has issued the certificate to a member. A member reports the expiry of
    /// its own certificate, and needs `join.pem` only once.
    static boolean belongsToMember(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        return InitSubjects.isMember(subject) || subject.equals("CN=root")
                && lifetime(certificate).compareTo(MAX_JOIN_LIFETIME) < 0;
    }

    /// A person renews the certificates of `kvd init`. For other CAs a program may do so, usually
    /// when a third of the lifetime is left, so the warning waits for the last quarter.
    ///
    /// @return [Instant#MAX] for a short-lived certificate, which is always near its expiry
    static Instant renewalTime(X509Certificate certificate) {
        Instant expiry = certificate.getNotAfter().toInstant();
        Duration lifetime = lifetime(certificate);
        Duration quarter = lifetime.dividedBy(4);
        if (quarter.compareTo(NOTICE) > 0
                || InitSubjects.isClientAuthority(certificate.getIssuerX500Principal().getName())) {
            return expiry.minus(NOTICE);
        }
        return lifetime.toDays() <= NOTICE.toDays() ? Instant.MAX : expiry.minus(quarter);
    }

    private static Duration lifetime(X509Certificate certificate) {
        return Duration.between(
                certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }
}
