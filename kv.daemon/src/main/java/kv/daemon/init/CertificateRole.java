package kv.daemon.init;

import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/// What a certificate is for.
enum CertificateRole {

    /// A member's client port and console.
    SERVER,
    /// A member's peer port, and its connections to other members.
    PEER,
    /// The rights of `root`, with which a member adds itself. It is never renewed.
    JOIN,
    /// A user.
    USER;

    /// The authority of clients and that of peers.
    static final List<String> AUTHORITIES = List.of("ca", "peer-ca");
    static final List<CertificateRole> OF_MEMBERS = List.of(SERVER, PEER, JOIN);

    String authority() {
        return AUTHORITIES.get(this == PEER ? 1 : 0);
    }

    /// A member's own certificates have no common name, which would authenticate as a user.
    X500Principal subject(String owner) {
        return new X500Principal(switch (this) {
            case SERVER, PEER -> "OU=" + owner + ",O=kvd";
            case JOIN -> "CN=" + ClusterDescription.ROOT;
            case USER -> "CN=" + owner;
        });
    }

    /// The path of the certificate and its key, without `.pem` or `.key`.
    String file(String owner) {
        return (this == USER ? ClusterDescription.userFolder(owner)
                : ClusterDescription.memberFolder(owner)) + "/" + name().toLowerCase(Locale.ROOT);
    }
}
