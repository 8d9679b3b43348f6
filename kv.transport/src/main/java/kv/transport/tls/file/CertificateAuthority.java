package kv.transport.tls.file;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;

/// A certificate authority that issues only leaf certificates. Any thread.
///
/// @param certificate the authority's self-signed certificate
/// @param key the authority's private EC key
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {

    /// How far the validity of a new certificate begins in the past, so that it is also valid on a
    /// machine whose clock is behind.
    private static final Duration BACKDATED = Duration.ofHours(1);
    private static final int KEY_ID_BYTES = 20;

    /// Creates a self-signed authority that cannot have intermediate authorities.
    public static CertificateAuthority create(X500Principal name, Instant until)
            throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        var usage = new ExtensionsGenerator();
        usage.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        usage.addExtension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        usage.addExtension(Extension.subjectKeyIdentifier, false,
                new SubjectKeyIdentifier(keyId(keys.getPublic())));
        return new CertificateAuthority(
                new NewCertificate(name, List.of(), Instant.now().minus(BACKDATED), until)
                        .sign(keys.getPublic(), name, keys.getPrivate(), usage), keys.getPrivate());
    }

    /// Creates keys on the curve P-256. Browsers do not support P-521, which etcd uses.
    public static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(new ECGenParameterSpec("secp256r1"));
        return keys.generateKeyPair();
    }

    /// Signs a certificate, which expires with the authority at the latest.
    ///
    /// @param hosts the names and addresses of a server, which can be a client too. Without any,
    ///     the certificate is only for a client
    public X509Certificate sign(X500Principal subject, PublicKey owner, List<String> hosts,
            Instant until) throws GeneralSecurityException, IOException {
        var usage = new ExtensionsGenerator();
        usage.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        usage.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        usage.addExtension(Extension.extendedKeyUsage, false, hosts.isEmpty()
                ? new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)
                : new ExtendedKeyUsage(new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
        usage.addExtension(
                Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(owner)));
        usage.addExtension(Extension.authorityKeyIdentifier, false, ownKeyId());
        Instant end = certificate.getNotAfter().toInstant();
        return new NewCertificate(
                subject, hosts, Instant.now().minus(BACKDATED), until.isAfter(end) ? end : until)
                .sign(owner, certificate.getSubjectX500Principal(), key, usage);
    }

    /// Signs a revocation list, which is valid as long as the authority.
    ///
    /// @param revoked the times of revocation by serial number
    /// @return the list in PEM format
    public String signRevocationList(Map<BigInteger, Instant> revoked)
            throws GeneralSecurityException, IOException {
        Instant now = Instant.now();
        var fields = new V2TBSCertListGenerator();
        fields.setSignature(NewCertificate.SIGNATURE);
        fields.setIssuer(X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
        fields.setThisUpdate(new Time(Date.from(now.minus(BACKDATED)), Locale.ROOT));
        fields.setNextUpdate(new Time(certificate.getNotAfter(), Locale.ROOT));
        revoked.forEach((serial, time) -> fields.addCRLEntry(new ASN1Integer(serial),
                new Time(Date.from(time), Locale.ROOT), CRLReason.unspecified));
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.authorityKeyIdentifier, false, ownKeyId());
        extensions.addExtension(Extension.cRLNumber, false, new ASN1Integer(now.toEpochMilli()));
        fields.setExtensions(extensions.generate());
        return new Pem("X509 CRL", NewCertificate.signed(fields.generateTBSCertList(), key)).text();
    }

    /// Copies the identifier from the certificate, because other tools compute it in other ways.
    private AuthorityKeyIdentifier ownKeyId() throws GeneralSecurityException {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return new AuthorityKeyIdentifier(extension == null ? keyId(certificate.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                        ASN1OctetString.getInstance(extension).getOctets()).getKeyIdentifier());
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(
                MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }

    /// The certificate in PEM format.
    public static String pem(X509Certificate certificate) throws GeneralSecurityException {
        return new Pem("CERTIFICATE", certificate.getEncoded()).text();
    }

    /// The key in PEM format, as PKCS#8 without a passphrase.
    public static String pem(PrivateKey key) {
        return new Pem("PRIVATE KEY", key.getEncoded()).text();
    }
}
