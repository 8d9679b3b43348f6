package kv.transport.tls;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.transport.tls.chain.ChainRules;
import kv.transport.tls.file.RevokedCertificates;
import kv.transport.tls.file.TlsIdentity;

/// The parsed content of the TLS files of a server or a client.
///
/// @param identity our certificate and key; empty if none is configured
/// @param authorities the trusted CA certificates; empty to use those of the system
/// @param revoked the certificates in the revocation list
record TlsContent(Optional<TlsIdentity> identity, List<X509Certificate> authorities,
        RevokedCertificates revoked) {

    /// Our certificate and its issuers; empty if none is configured.
    List<X509Certificate> chain() {
        return identity.map(TlsIdentity::chain).orElse(List.of());
    }

    /// Reasons why handshakes may fail; each names the file.
    ///
    /// @param server whether this side accepts connections
    List<String> faults(TlsSettings settings, boolean server) {
        List<String> faults = new ArrayList<>();
        identity.ifPresent(own -> own.faults(server).forEach(
                fault -> faults.add(settings.certificate().orElseThrow() + ": " + fault)));
        for (X509Certificate authority : authorities) {
            ChainRules.parseFault(authority).ifPresent(fault -> faults.add(
                    settings.authorities().orElseThrow() + ": the authority "
                            + authority.getSubjectX500Principal() + " is not trusted: " + fault));
        }
        return faults;
    }
}
