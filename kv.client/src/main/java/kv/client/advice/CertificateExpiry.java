package kv.client.advice;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/// Reads when the caller's certificate expires. Stateless.
public final class CertificateExpiry {

    private CertificateExpiry() {
    }

    /// The expiry of the first certificate in a PEM file, which may also contain a key. Empty if
    /// there is none, or if the file is a pipe, which the connection has already read.
    public static Optional<Instant> read(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            byte[] pem = Files.readAllBytes(file);
            int start = Math.max(0, new String(pem, StandardCharsets.ISO_8859_1)
                    .indexOf("-----BEGIN CERTIFICATE-----"));
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem, start, pem.length - start));
            return Optional.of(certificate.getNotAfter().toInstant());
        } catch (IOException | CertificateException unreadable) {
            return Optional.empty();
        }
    }
}
