package kv.transport.tls.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// The self-signed certificate of a member (`--auto-tls`, `--peer-auto-tls`), in the files
/// `cert.pem` and `key.pem` as in etcd. It protects against eavesdropping but not against
/// impersonation, because peers cannot verify it.
public final class OwnCertificate {

    private static final Duration YEAR = Duration.ofDays(365);

    private OwnCertificate() {
    }

    /// Returns the certificate and key files of a directory, and creates them if one is missing. An
    /// expired certificate is not replaced, as in etcd.
    ///
    /// @param option the flag that requires the certificate, such as `--auto-tls`
    /// @param directory contains the two files
    /// @param hosts host names and IP addresses of the member
    /// @param years validity of a new certificate
    /// @return the certificate file and the key file
    /// @throws IOException if the files cannot be written
    public static List<TlsFile> files(String option, Path directory, List<String> hosts, int years)
            throws IOException {
        Path certificate = directory.resolve("cert.pem").toAbsolutePath();
        Path key = directory.resolve("key.pem").toAbsolutePath();
        if (!exists(directory)) {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rwx------")));
            write(certificate, key, hosts, years);
        }
        return List.of(new TlsFile(option, certificate), new TlsFile(option, key));
    }

    /// Whether a directory has both files.
    public static boolean exists(Path directory) {
        return Files.exists(directory.resolve("cert.pem"))
                && Files.exists(directory.resolve("key.pem"));
    }

    private static void write(Path certificate, Path key, List<String> hosts, int years)
            throws IOException {
        try {
            KeyPair pair = CertificateAuthority.newKeys();
            X500Principal self = new X500Principal("O=etcd");
            Instant now = Instant.now();
            X509Certificate signed = new NewCertificate(
                    self, hosts, now, now.plus(YEAR.multipliedBy(years)))
                    .sign(pair.getPublic(), self, pair.getPrivate());
            Files.deleteIfExists(key);
            Files.createFile(key, PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------")));
            Files.writeString(key, CertificateAuthority.pem(pair.getPrivate()),
                    StandardOpenOption.WRITE);
            Files.writeString(certificate, CertificateAuthority.pem(signed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot create certificates", e);
        }
    }
}
