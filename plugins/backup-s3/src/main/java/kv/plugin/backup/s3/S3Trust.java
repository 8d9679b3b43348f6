package kv.plugin.backup.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import kv.net.SystemCaFiles;

/// The CAs that verify an S3 server or a credential service. Creating them reads files.
///
/// @param advice names the setting to check if a certificate is refused
record S3Trust(TrustManager[] managers, String advice) {

    private static final String JAVA_STORE = "javax.net.ssl.trustStore";
    private static final Pattern PEM_BLOCK =
            Pattern.compile("(?m)^-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    /// Trusts only the CAs of `s3.ca-file`.
    static S3Trust ofFile(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new S3Trust(
                    trusting(CertificateFactory.getInstance("X.509").generateCertificates(in)),
                    "its CA must be in s3.ca-file " + file);
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("cannot read the certificates of s3.ca-file: " + e, e);
        }
    }

    /// Trusts the system's CAs, and also Java's, because a container may have no others. A trust
    /// store that the operator has given to Java is not extended.
    static S3Trust ofSystem() throws IOException {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            if (System.getProperty(JAVA_STORE) != null) {
                return new S3Trust(factory.getTrustManagers(), "its CA must be in " + JAVA_STORE);
            }
            var ofJava = (X509TrustManager) factory.getTrustManagers()[0];
            List<Certificate> authorities = new ArrayList<>(List.of(ofJava.getAcceptedIssuers()));
            SystemCaFiles.read(System.getenv())
                    .map(content -> new String(content, StandardCharsets.US_ASCII))
                    .flatMap(text -> PEM_BLOCK.matcher(text).results())
                    .forEach(block -> parse(block.group()).ifPresent(authorities::add));
            return new S3Trust(trusting(authorities), "its CA must be among the system's"
                    + " (SSL_CERT_FILE, SSL_CERT_DIR, /etc/ssl/certs), or for a bucket in"
                    + " --plugin-option s3.ca-file=FILE");
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read Java's CAs; check " + JAVA_STORE + ": " + e, e);
        }
    }

    /// One malformed certificate must not hide the others of its file.
    private static Optional<Certificate> parse(String block) {
        try {
            return Optional.of(CertificateFactory.getInstance("X.509").generateCertificate(
                    new ByteArrayInputStream(block.getBytes(StandardCharsets.US_ASCII))));
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }

    private static TrustManager[] trusting(Collection<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate authority : Set.copyOf(authorities)) {
            store.setCertificateEntry(String.valueOf(store.size()), authority);
        }
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }
}
