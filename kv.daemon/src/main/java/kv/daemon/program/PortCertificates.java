package kv.daemon.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.client.ClientTls;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import kv.net.Url;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsNames;
import kv.transport.tls.TlsPort;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;

/// Loads the certificates of a program. Stateless.
final class PortCertificates {

    private PortCertificates() {
    }

    /// Creates the TLS settings of a port; empty for a URL without TLS.
    ///
    /// @throws ProgramRefusal if a file cannot be used, or if the versions or cipher suites are
    ///         invalid, which is also checked without TLS, as in etcd; with etcd's text
    static Optional<TlsPort> of(URI url, ProgramPort.Tls tls) {
        try {
            TlsProtocols protocols = TlsProtocols.of(
                    tls.leastVersion(), tls.mostVersion(), tls.cipherSuites());
            if (!Url.of(url).secure()) {
                return Optional.empty();
            }
            TlsContext context = TlsContext.forServer(settings(url, tls, protocols));
            context.rememberRevocations();
            return Optional.of(new TlsPort(context, tls.authorities().isPresent(), false, false));
        } catch (IOException e) {
            throw new ProgramRefusal("failed to create TLS listener: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new ProgramRefusal(e.getMessage());
        }
    }

    private static TlsSettings settings(URI url, ProgramPort.Tls tls, TlsProtocols protocols)
            throws IOException {
        Optional<TlsFile> certificate = file("--cert-file", tls.certificate());
        Optional<TlsFile> key = file("--key-file", tls.key());
        if (certificate.isEmpty() && key.isEmpty() && tls.own().isPresent()) {
            List<TlsFile> own = OwnCertificate.files(
                    "--auto-tls", tls.own().get(), List.of(Url.of(url).host()),
                    tls.ownYears());
            certificate = Optional.of(own.getFirst());
            key = Optional.of(own.getLast());
        }
        return new TlsSettings(certificate, key, file("--trusted-ca-file", tls.authorities()),
                file("--client-crl-file", tls.revoked()), Set.of(), Set.of(), false, protocols);
    }

    /// Creates the TLS context for outgoing connections.
    ///
    /// @throws ProgramRefusal if a file cannot be used
    static TlsContext of(ClientTls tls) {
        try {
            return TlsContext.forClient(new TlsSettings(file("--cert", tls.certificate()),
                    file("--key", tls.key()), file("--cacert", tls.authorities()),
                    Optional.empty(), Set.of(), Set.of(), tls.trustsAnybody(),
                    TlsProtocols.STANDARD));
        } catch (BadTlsFile e) {
            throw new ProgramRefusal(e.getMessage());
        }
    }

    /// The common name of the first certificate in a file, or an empty text.
    ///
    /// @throws ProgramRefusal if the file cannot be used; with etcd's text if it is missing
    static String commonName(TlsFile file) {
        try {
            return TlsNames.common(Certificates.read(file).getFirst()).orElse("");
        } catch (BadTlsFile e) {
            throw new ProgramRefusal(Files.notExists(file.path())
                    ? "open " + file.path() + ": no such file or directory" : e.getMessage());
        }
    }

    private static Optional<TlsFile> file(String flag, Optional<Path> path) {
        return path.map(file -> new TlsFile(flag, file));
    }
}
