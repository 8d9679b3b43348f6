package kv.transport.tls.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.TBSCertList;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// A certificate authority with files in a directory: `ca.pem`, `NAME.pem` and `NAME.key` for each
/// certificate, and the revocation list `crl.pem`.
public final class TestAuthority {

    private static final Duration DAY = Duration.ofDays(1);

    static {
        System.setProperty("kvd.tls.process", "true"); // as in the programs
    }

    private final Path directory;
    private final X500Principal name;
    private final KeyPair keys = keys("EC");

    /// Creates the authority and its certificate.
    public TestAuthority(Path directory) throws IOException {
        this.directory = directory;
        name = new X500Principal("CN=authority of " + directory.getFileName());
        Instant now = Instant.now();
        write("ca", sign(new NewCertificate(name, List.of(), now.minus(DAY), now.plus(DAY)), keys));
        revoke();
    }

    /// Generates a key pair. Keys are short for algorithms whose long keys take seconds.
    static KeyPair keys(String algorithm) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            if (algorithm.equals("RSA")) {
                generator.initialize(1024);
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The path of a file in the authority's directory.
    public Path file(String file) {
        return directory.resolve(file);
    }

    /// Creates a valid certificate with a new key.
    public X509Certificate issue(String file, String commonName, String... hosts)
            throws IOException {
        Instant now = Instant.now();
        return issue(file, now.minus(DAY), now.plus(DAY), commonName, hosts);
    }

    /// Creates a certificate with a new key and these dates.
    public X509Certificate issue(String file, Instant from, Instant until, String commonName,
            String... hosts) throws IOException {
        KeyPair own = keys("EC");
        X509Certificate certificate = sign(new NewCertificate(
                new X500Principal("CN=" + commonName), List.of(hosts), from, until), own);
        write(file, certificate);
        writeKey(file, own.getPrivate());
        return certificate;
    }

    /// Creates a valid certificate for a given key.
    public void issue(String file, KeyPair own) throws IOException {
        Instant now = Instant.now();
        write(file, sign(new NewCertificate(
                new X500Principal("CN=" + file), List.of(), now.minus(DAY), now.plus(DAY)), own));
        writeKey(file, own.getPrivate());
    }

    X509Certificate sign(NewCertificate request, KeyPair subject) throws IOException {
        try {
            return request.sign(subject.getPublic(), name, keys.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    void write(String file, X509Certificate certificate) throws IOException {
        try {
            replace(file + ".pem", new Pem("CERTIFICATE", certificate.getEncoded()).text());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    void writeKey(String file, PrivateKey key) throws IOException {
        replace(file + ".key", new Pem("PRIVATE KEY", key.getEncoded()).text());
    }

    /// Replaces a file atomically, so that no reader sees an incomplete one.
    private void replace(String file, String text) throws IOException {
        Path next = Files.writeString(file(file + ".next"), text);
        Files.move(next, file(file), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }

    /// Writes a revocation list with exactly these certificates. It is overdue at once, which must
    /// not matter.
    public void revoke(X509Certificate... revoked) throws IOException {
        var algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA512);
        var now = new Time(Date.from(Instant.now()));
        var list = new V2TBSCertListGenerator();
        list.setSignature(algorithm);
        list.setIssuer(X500Name.getInstance(name.getEncoded()));
        list.setThisUpdate(now);
        list.setNextUpdate(now);
        for (X509Certificate certificate : revoked) {
            list.addCRLEntry(new ASN1Integer(certificate.getSerialNumber()), now, 0);
        }
        TBSCertList content = list.generateTBSCertList();
        try {
            Signature signature = Signature.getInstance("SHA512withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(content.getEncoded());
            replace("crl.pem", new Pem("X509 CRL", new DERSequence(new ASN1Encodable[] {
                content, algorithm, new DERBitString(signature.sign())}).getEncoded()).text());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// TLS settings with one of the certificates. They trust the authority.
    public TlsSettings settings(String file) {
        return new TlsSettings(
                Optional.of(new TlsFile("--cert-file", file(file + ".pem"))),
                Optional.of(new TlsFile("--key-file", file(file + ".key"))),
                Optional.of(new TlsFile("--trusted-ca-file", file("ca.pem"))),
                Optional.of(new TlsFile("--client-crl-file", file("crl.pem"))),
                java.util.Set.of(), java.util.Set.of(), false, TlsProtocols.STANDARD);
    }

    /// TLS settings of a client without a certificate. They trust the authority.
    public TlsSettings strangerSettings() {
        TlsSettings all = settings("none");
        return new TlsSettings(Optional.empty(), Optional.empty(), all.authorities(),
                Optional.empty(), all.names(), all.hosts(), false, all.protocols());
    }
}
