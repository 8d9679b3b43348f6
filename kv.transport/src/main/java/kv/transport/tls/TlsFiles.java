package kv.transport.tls;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;
import kv.transport.tls.file.WatchedFiles;
import kv.transport.tls.file.WatchedFiles.Version;

/// The files of one side, in three parts that are read separately, so that a revocation does not
/// wait for a key that is missing or hangs. Any thread.
final class TlsFiles {

    private final WatchedFiles<Optional<TlsIdentity>> identity;
    private final WatchedFiles<List<X509Certificate>> authorities;
    private final WatchedFiles<Set<BigInteger>> revoked;

    /// What the files held when they were last read.
    record Reading(Version<Optional<TlsIdentity>> identity,
            Version<List<X509Certificate>> authorities, Version<Set<BigInteger>> revoked) {

        TlsContent content() {
            return new TlsContent(identity.content(), authorities.content(), revoked.content());
        }

        /// The reason for each part that has kept its previous content.
        List<String> failures() {
            return Stream.of(identity.failure(), authorities.failure(), revoked.failure())
                    .flatMap(Optional::stream).toList();
        }

        /// Changes with each new outcome of a read.
        long number() {
            return identity.number() + authorities.number() + revoked.number();
        }
    }

    @FunctionalInterface
    private interface Part<T> {
        T read() throws BadTlsFile;
    }

    /// Reads the files on the caller's thread.
    TlsFiles(TlsSettings settings) throws BadTlsFile {
        identity = watch(() -> identity(settings),
                Stream.concat(settings.certificate().stream(), settings.key().stream()));
        authorities = watch(() -> settings.authorities().isEmpty() ? List.of()
                : Certificates.read(settings.authorities().get()), settings.authorities().stream());
        revoked = watch(() -> settings.revoked().isEmpty() ? Set.of()
                : Certificates.revoked(settings.revoked().get()), settings.revoked().stream());
    }

    private static <T> WatchedFiles<T> watch(Part<T> part, Stream<TlsFile> files)
            throws BadTlsFile {
        List<Path> paths = files.map(TlsFile::path).toList();
        return new WatchedFiles<T>(paths, part::read).start(part.read());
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

    /// Never waits for a file.
    Reading latest() {
        return new Reading(identity.latest(), authorities.latest(), revoked.latest());
    }

    void close() {
        identity.close();
        authorities.close();
        revoked.close();
    }
}
