package kv.transport.tls.file;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.bouncycastle.util.Properties;

/// Parses certificates with Java's parser, and falls back to Bouncy Castle's for those that Java
/// refuses. Go accepts an empty issuer, and an empty subject with alternative names that are not
/// critical; cert-manager makes such certificates. Stateless.
final class CertificateParser extends CertificateFactorySpi {

    private final CertificateFactory jdkFactory = javaFactory();

    /// The security provider through which Java's TLS finds this parser. Java uses the first
    /// provider that has an X.509 parser.
    static final class ParserProvider extends Provider {

        private static final long serialVersionUID = 1L;

        ParserProvider() {
            super("kvd", "1", "X.509 certificates with empty names");
            putService(new Service(this, "CertificateFactory", "X.509",
                    CertificateParser.class.getName(), null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new CertificateParser();
                }
            });
        }
    }

    static CertificateFactory javaFactory() {
        try {
            return CertificateFactory.getInstance("X.509", "SUN");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support X.509", e);
        }
    }

    /// Makes this the parser of the whole process, unless it already is.
    static void install() {
        Security.insertProviderAt(new ParserProvider(), 1);
    }

    /// Parses exactly one certificate in DER.
    static X509Certificate parse(byte[] encoded) throws CertificateException {
        Certificate certificate = new CertificateParser()
                .engineGenerateCertificate(new ByteArrayInputStream(encoded));
        if (!Arrays.equals(certificate.getEncoded(), encoded)) {
            throw new CertificateException("not exactly one certificate in DER");
        }
        return (X509Certificate) certificate;
    }

    @Override
    public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
        if (!(in instanceof ByteArrayInputStream bytes)) {
            return jdkFactory.generateCertificate(in);
        }
        bytes.mark(0);
        try {
            return jdkFactory.generateCertificate(bytes);
        } catch (CertificateException e) {
            bytes.reset();
            return parseLeniently(bytes.readAllBytes(), e);
        }
    }

    private static Certificate parseLeniently(byte[] encoded, CertificateException refusal)
            throws CertificateException {
        Properties.setThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT, true);
        try {
            Certificate certificate =
                    new org.bouncycastle.jcajce.provider.asymmetric.x509.CertificateFactory()
                            .engineGenerateCertificate(new ByteArrayInputStream(encoded));
            // The library parses some fields only when they are used, and repairs encodings.
            if (certificate instanceof X509Certificate x509 && x509.getPublicKey() != null
                    && x509.getSubjectX500Principal() != null
                    && x509.getIssuerX500Principal() != null
                    && Arrays.equals(x509.getEncoded(), encoded)) {
                return certificate;
            }
        } catch (CertificateException | RuntimeException e) {
            refusal.addSuppressed(e);
        } finally {
            Properties.removeThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT);
        }
        throw refusal;
    }

    @Override
    public Collection<? extends Certificate> engineGenerateCertificates(InputStream in)
            throws CertificateException {
        return jdkFactory.generateCertificates(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
        return jdkFactory.generateCertPath(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in, String encoding)
            throws CertificateException {
        return jdkFactory.generateCertPath(in, encoding);
    }

    @Override
    public CertPath engineGenerateCertPath(List<? extends Certificate> certificates)
            throws CertificateException {
        return jdkFactory.generateCertPath(certificates);
    }

    @Override
    public Iterator<String> engineGetCertPathEncodings() {
        return jdkFactory.getCertPathEncodings();
    }

    @Override
    public CRL engineGenerateCRL(InputStream in) throws CRLException {
        return jdkFactory.generateCRL(in);
    }

    @Override
    public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
        return jdkFactory.generateCRLs(in);
    }
}
