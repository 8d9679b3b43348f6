package kv.transport.tls.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import kv.api.process.DurableFile;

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
            DurableFile.createFolder(directory);
            write(certificate, key, hosts, years);
        }
        return List.of(new TlsFile(option, certificate), new TlsFile(option, key));
    }

    /// Whether a directory has both files. Empty ones do not count: a power failure can leave them
    /// if etcd or an earlier release has written them.
    public static boolean exists(Path directory) {
        return directory.resolve("cert.pem").toFile().length() > 0
                && directory.resolve("key.pem").toFile().length() > 0;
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
            Files.deleteIfExists(certificate); // a crash must not leave it beside the new key
            DurableFile.write(
                    key, DurableFile.PRIVATE, CertificateAuthority.pem(pair.getPrivate()));
            DurableFile.write(certificate, DurableFile.PUBLIC, CertificateAuthority.pem(signed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot create certificates", e);
        }
    }
}
