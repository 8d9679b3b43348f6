package kv.member.config;

import java.util.Optional;
import kv.transport.tls.TlsProvider;

/// The TLS settings of all ports. They apply to `https` and `unixs` URLs only.
///
/// @param client settings of the client and metrics ports
/// @param peer settings of the peer ports
/// @param console settings of the console's addresses: those of the client ports, unless it has its
///     own certificate
/// @param peerCertAuth whether `--peer-client-cert-auth` is set, and not only a CA for peers
/// @param ownCertificateYears validity of new self-signed certificates, in years
/// @param provider the implementation of TLS; empty for that of the process
public record SecurityConfig(PortSecurity client, PortSecurity peer, PortSecurity console,
        boolean peerCertAuth, int ownCertificateYears, Optional<TlsProvider> provider) {
}
