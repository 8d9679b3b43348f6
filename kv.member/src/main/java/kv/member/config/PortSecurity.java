package kv.member.config;

import kv.transport.tls.TlsSettings;

/// TLS settings of the client ports, or of the peer ports.
///
/// @param server settings for accepted connections
/// @param caller settings for connections that this member opens to such a port
/// @param asksCallers whether clients of the port must present a certificate
/// @param checksAddresses whether a client's address must match its certificate
/// @param ownCertificate whether to create a self-signed certificate if none is configured
public record PortSecurity(
        TlsSettings server,
        TlsSettings caller,
        boolean asksCallers,
        boolean checksAddresses,
        boolean ownCertificate) {
}
