package kv.transport.tls;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.transport.tls.file.TlsFile;

/// TLS files and rules for one side of a connection.
///
/// @param certificate file with this side's certificate, followed by its issuers; empty for a
///     client without a certificate
/// @param key file with the certificate's private key; empty exactly if `certificate` is
/// @param authorities CA certificates that the peer's certificate must lead to; empty for the
///     system's default authorities
/// @param revoked revocation list (CRL) for the certificates of clients and of other members
/// @param names allowed common names of the peer; empty allows any
/// @param hosts host names of which the peer's certificate must contain one; empty allows any
/// @param trustsAnybody whether to accept any peer certificate without a check
/// @param protocols versions and cipher suites
public record TlsSettings(
        Optional<TlsFile> certificate,
        Optional<TlsFile> key,
        Optional<TlsFile> authorities,
        Optional<TlsFile> revoked,
        Set<String> names,
        Set<String> hosts,
        boolean trustsAnybody,
        TlsProtocols protocols) {

    /// Settings of a client that presents no certificate and trusts the system's default
    /// authorities.
    public static final TlsSettings STANDARD = new TlsSettings(Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), Set.of(), Set.of(), false, TlsProtocols.STANDARD);

    /// Settings for a self-signed certificate. Peers use self-signed certificates too, so theirs
    /// are accepted without a check.
    ///
    /// @param pair the certificate file and the key file
    public static TlsSettings selfSigned(List<TlsFile> pair, TlsProtocols protocols) {
        return new TlsSettings(Optional.of(pair.getFirst()), Optional.of(pair.getLast()),
                Optional.empty(), Optional.empty(), Set.of(), Set.of(), true, protocols);
    }

    /// All configured files.
    List<TlsFile> files() {
        return Stream.of(certificate, key, authorities, revoked).flatMap(Optional::stream).toList();
    }
}
