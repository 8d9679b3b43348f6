package kv.transport.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.RevokedCertificates;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;
import kv.transport.tls.file.WatchedFiles;
import kv.transport.tls.file.WatchedFiles.Version;

/// Watches the TLS files of a server or a client. Identity, authorities and revocation list are
/// read separately, so that a revocation does not wait for a key file that is missing or hangs. Any
/// thread.
final class TlsFiles {

    private final WatchedFiles<Optional<TlsIdentity>> identity;
    private final WatchedFiles<List<X509Certificate>> authorities;
    private final WatchedFiles<RevokedCertificates> revoked;
    private final Set<X509Certificate> everTrusted = ConcurrentHashMap.newKeySet();

    /// The latest read results of the identity, the authorities and the revocation list.
    record LatestReads(Version<Optional<TlsIdentity>> identity,
            Version<List<X509Certificate>> authorities, Version<RevokedCertificates> revoked) {

        TlsContent content() {
            return new TlsContent(identity.content(), authorities.content(), revoked.content());
        }

        /// The errors of the files that could not be read again, and so keep their previous
        /// content.
        List<String> failures() {
            return Stream.of(identity.failure(), authorities.failure(), revoked.failure())
                    .flatMap(Optional::stream).toList();
        }

        /// A number that changes whenever a read of any of the files has a new result.
        long changeNumber() {
            return identity.number() + authorities.number() + revoked.number();
        }
    }

    /// Reads the files on the caller's thread. If one cannot be used, none is watched.
    TlsFiles(TlsSettings settings) throws BadTlsFile {
        identity = watch(() -> identity(settings),
                Stream.concat(settings.certificate().stream(), settings.key().stream()));
        authorities = watch(() -> authorities(settings), settings.authorities().stream());
        revoked = watch(() -> revoked(settings, authorities.latest().content()),
                settings.revoked().stream());
        Optional<TlsIdentity> own = identity(settings);
        List<X509Certificate> trusted = authorities(settings);
        var first = new TlsContent(own, trusted, revoked(settings, trusted));
        identity.start(first.identity());
        authorities.start(first.authorities());
        revoked.start(first.revoked());
    }

    private static <T> WatchedFiles<T> watch(Callable<T> reader, Stream<TlsFile> files) {
        return new WatchedFiles<>(files.map(TlsFile::path).toList(), reader);
    }

    private static List<X509Certificate> authorities(TlsSettings settings) throws BadTlsFile {
        return settings.authorities().isEmpty() ? List.of()
                : Certificates.read(settings.authorities().get());
    }

    private static RevokedCertificates revoked(TlsSettings settings, List<X509Certificate> trusted)
            throws BadTlsFile {
        return settings.revoked().isEmpty() ? RevokedCertificates.NONE
                : RevokedCertificates.read(settings.revoked().get(), trusted);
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

    /// The latest read results. Never waits for a file.
    LatestReads latest() {
        return new LatestReads(identity.latest(), authorities.latest(), revoked.latest());
    }

    /// Remembers the authorities of a content with which connections may be opened.
    void onUse(TlsContent content) {
        everTrusted.addAll(content.authorities());
    }

    /// Whether an earlier content in use had an authority that `content` does not have.
    boolean lacksEarlierAuthority(TlsContent content) {
        return !content.authorities().containsAll(everTrusted);
    }

    WatchedFiles<RevokedCertificates> revocationList() {
        return revoked;
    }

    void close() {
        identity.close();
        authorities.close();
        revoked.close();
    }
}
