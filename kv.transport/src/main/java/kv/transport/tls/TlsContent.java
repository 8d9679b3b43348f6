package kv.transport.tls;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.transport.tls.chain.ChainRules;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;

/// The content of the files of one side.
///
/// @param identity our certificate and key; empty if none is configured
/// @param authorities empty for those of the system
/// @param revoked serial numbers
record TlsContent(Optional<TlsIdentity> identity, List<X509Certificate> authorities,
        Set<BigInteger> revoked) {

    static final TlsContent NONE = new TlsContent(Optional.empty(), List.of(), Set.of());

    @FunctionalInterface
    private interface Part<T> {
        T read() throws BadTlsFile;
    }

    /// Reads the files. Each of the three parts that cannot be read stays as it is here, so a
    /// revocation does not wait for a missing key.
    ///
    /// @param failures gets the reason for each such part
    TlsContent reread(TlsSettings settings, List<BadTlsFile> failures) {
        return new TlsContent(
                read(() -> identity(settings), identity, failures),
                settings.authorities().map(
                        file -> read(() -> Certificates.read(file), authorities, failures))
                        .orElse(List.of()),
                settings.revoked().map(
                        file -> read(() -> Certificates.revoked(file), revoked, failures))
                        .orElse(Set.of()));
    }

    private static <T> T read(Part<T> part, T previous, List<BadTlsFile> failures) {
        try {
            return part.read();
        } catch (BadTlsFile e) {
            failures.add(e);
            return previous;
        }
    }

    private static Optional<TlsIdentity> identity(TlsSettings settings) throws BadTlsFile {
        Optional<TlsFile> certificate = settings.certificate();
        Optional<TlsFile> key = settings.key();
        if (certificate.isPresent() != key.isPresent()) {
            throw new BadTlsFile(certificate.or(() -> key).orElseThrow(), certificate.isPresent()
                    ? "no key file is set for this certificate"
                    : "no certificate file is set for this key");
        }
        return certificate.isEmpty() ? Optional.empty()
                : Optional.of(TlsIdentity.read(certificate.get(), key.orElseThrow()));
    }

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
            ChainRules.malformation(authority).ifPresent(fault -> faults.add(
                    settings.authorities().orElseThrow() + ": the authority "
                            + authority.getSubjectX500Principal() + " is not trusted: " + fault));
        }
        return faults;
    }
}
