package kv.transport.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The certificates that a [TlsContext] uses for new connections at one moment.
///
/// @param certificate this side's certificate; empty if none is configured
/// @param authorities the trusted CA certificates; empty if those of the system are used
/// @param hasDroppedAuthority whether the context has trusted a CA that it no longer trusts.
///     Connections that were opened with such a CA stay open
/// @param failures the errors of changed files whose previous content stays in use
public record TlsState(Optional<X509Certificate> certificate, List<X509Certificate> authorities,
        boolean hasDroppedAuthority, List<String> failures) {
}
