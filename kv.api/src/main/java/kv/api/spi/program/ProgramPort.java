package kv.api.spi.program;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.protocol.ProtocolLimits;

/// A port on which a program serves clients.
///
/// @param url `http://host:port`, or `https://host:port` for TLS; port 0 takes a free one
/// @param tls the certificates; ignored for `http`
/// @param limits limits that the protocols enforce
/// @param web the web pages and host names that the port admits
public record ProgramPort(URI url, Tls tls, ProtocolLimits limits, WebAccess web) {

    /// Creates a port that admits no web page.
    public ProgramPort(URI url, Tls tls, ProtocolLimits limits) {
        this(url, tls, limits, new WebAccess(List.of(), List.of(), List.of()));
    }

    /// Which HTTP requests a port admits, by the same rules as a member's client port.
    ///
    /// @param origins as in `--cors`
    /// @param hosts as in `--host-whitelist`
    /// @param advertisedUrls further URLs under which clients know the port
    public record WebAccess(List<String> origins, List<String> hosts, List<String> advertisedUrls) {
    }

    /// The certificates of a port, in PEM files.
    ///
    /// @param certificate the server certificate
    /// @param key the private key of that certificate
    /// @param authorities CA certificates that verify clients; if set, each client must send a
    ///     certificate
    /// @param revoked revocation list for client certificates
    /// @param own directory for a self-signed certificate, which is used if `certificate` is not
    ///     set
    /// @param ownYears validity of a new self-signed certificate in years
    /// @param cipherSuites for TLS 1.2; empty for the default ones
    /// @param leastVersion the minimum version, `TLS1.2` or `TLS1.3`; empty for the default
    /// @param mostVersion the maximum version, in the same form
    public record Tls(
            Optional<Path> certificate,
            Optional<Path> key,
            Optional<Path> authorities,
            Optional<Path> revoked,
            Optional<Path> own,
            int ownYears,
            List<String> cipherSuites,
            String leastVersion,
            String mostVersion) {
    }
}
