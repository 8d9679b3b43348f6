package kv.transport.tls.file;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// The content of a certificate before it is signed (RFC 5280). Signatures are always ECDSA.
///
/// @param subject the owner's name
/// @param hosts host names and IP addresses of the owner; may be empty
/// @param from start of the validity
/// @param until end of the validity
record NewCertificate(X500Principal subject, List<String> hosts, Instant from, Instant until) {

    static final AlgorithmIdentifier SIGNATURE =
            new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    private static final int SERIAL_BITS = 127;

    /// Creates a certificate for servers and clients that, like etcd's self-signed ones, is a CA.
    ///
    /// @param key the subject's public key
    /// @param issuer the signer's name; for a self-signed certificate, the same as the subject
    /// @param issuerKey the signer's private key, an EC key
    X509Certificate sign(PublicKey key, X500Principal issuer, PrivateKey issuerKey)
            throws GeneralSecurityException, IOException {
        return sign(key, issuer, issuerKey, anyUsage());
    }

    /// Creates a certificate with the extensions that say what it may be used for.
    X509Certificate sign(PublicKey key, X500Principal issuer, PrivateKey issuerKey,
            ExtensionsGenerator usage) throws GeneralSecurityException, IOException {
        var fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom())));
        fields.setSignature(SIGNATURE);
        fields.setIssuer(X500Name.getInstance(issuer.getEncoded()));
        fields.setStartDate(new Time(Date.from(from), Locale.ROOT));
        fields.setEndDate(new Time(Date.from(until), Locale.ROOT));
        fields.setSubject(X500Name.getInstance(subject.getEncoded()));
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        fields.setExtensions(withHosts(usage));
        TBSCertificate content = fields.generateTBSCertificate();
        return CertificateParser.parse(signed(content, issuerKey));
    }

    /// Encodes the content of a certificate or of a revocation list together with its signature.
    static byte[] signed(ASN1Object content, PrivateKey issuerKey)
            throws GeneralSecurityException, IOException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(issuerKey);
        signature.update(content.getEncoded(ASN1Encoding.DER));
        return new DERSequence(
                new ASN1Object[] {content, SIGNATURE, new DERBitString(signature.sign())})
                .getEncoded(ASN1Encoding.DER);
    }

    private static ExtensionsGenerator anyUsage() throws IOException {
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature
                | KeyUsage.keyEncipherment | KeyUsage.keyCertSign | KeyUsage.cRLSign));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(
                new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        return extensions;
    }

    private Extensions withHosts(ExtensionsGenerator extensions) throws IOException {
        if (!hosts.isEmpty()) {
            extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(
                    hosts.stream().map(NewCertificate::name).toArray(GeneralName[]::new)));
        }
        return extensions.generate();
    }

    private static GeneralName name(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address == null ? new GeneralName(GeneralName.dNSName, host)
                : new GeneralName(GeneralName.iPAddress, new DEROctetString(address));
    }
}
