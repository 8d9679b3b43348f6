package kv.harness;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A certificate and its key as PEM files, made with `openssl`. The key of `NAME.pem` or `NAME.crt`
/// is `NAME.key`.
public record PemCertificate(Path file, Algorithm algorithm) {

    private static final char[] PASSWORD = "unused".toCharArray();

    /// The kind of key.
    public enum Algorithm { EC, RSA }

    /// Creates a certificate for 127.0.0.1. A server trusts it if the file is also its
    /// `--trusted-ca-file`.
    ///
    /// @param subject such as `/CN=alice`
    public static PemCertificate selfSigned(Path file, String subject) throws IOException {
        return new PemCertificate(file, Algorithm.EC)
                .create(subject, "-addext", "subjectAltName=IP:127.0.0.1");
    }

    /// Creates the certificate of an authority.
    public static PemCertificate authority(Path file, Algorithm algorithm) throws IOException {
        return new PemCertificate(file, algorithm)
                .create("/CN=ca", "-addext", "basicConstraints=critical,CA:TRUE");
    }

    /// Creates a certificate that this authority has signed, in the same folder.
    ///
    /// @param hosts the subject's alternative names, such as `DNS:localhost,IP:127.0.0.1`
    public PemCertificate issue(String fileName, String subject, String hosts) throws IOException {
        return new PemCertificate(file.resolveSibling(fileName), algorithm).create(subject,
                "-CA", file, "-CAkey", keyFile(), "-addext", "subjectAltName=" + hosts);
    }

    private PemCertificate create(String subject, Object... options) throws IOException {
        Files.createDirectories(file.getParent());
        ExternalCommand.of(ExternalProgram.require("openssl", "openssl"), "req", "-x509", "-nodes",
                        "-config", "/dev/null", "-subj", subject, "-keyout", keyFile(),
                        "-out", file)
                .with("-newkey", algorithm == Algorithm.RSA
                        ? "rsa:2048" : List.of("ec", "-pkeyopt", "ec_paramgen_curve:P-256"))
                .succeed(options);
        return this;
    }

    /// The file of the private key.
    public Path keyFile() {
        return Path.of(file.toString().replaceFirst("\\.\\w+$", ".key"));
    }

    /// Creates a TLS context that presents this certificate and trusts no other.
    public SSLContext sslContext() throws IOException, GeneralSecurityException {
        var own = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(file)));
        byte[] encoded = Base64.getMimeDecoder()
                .decode(Files.readString(keyFile()).replaceAll("-----.*-----", ""));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", KeyFactory.getInstance(algorithm.name())
                .generatePrivate(new PKCS8EncodedKeySpec(encoded)),
                PASSWORD, new X509Certificate[] {own});
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD);
        var trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }
}
