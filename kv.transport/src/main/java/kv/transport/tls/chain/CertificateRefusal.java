package kv.transport.tls.chain;

import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Thrown when a peer's certificate is refused. The message names the certificate, the authority if
/// the fault is there, and the faulty field.
public final class CertificateRefusal extends CertificateException {

    /// The first words of every message.
    public static final String BEGINNING = "the certificate of ";

    private static final long serialVersionUID = 1L;

    /// @param certificate the peer's own certificate
    /// @param fault what is wrong with it
    public CertificateRefusal(X509Certificate certificate, String fault) {
        // The peer chooses the names, and the message may be printed on a terminal.
        super((BEGINNING + name(certificate) + ": " + fault).replaceAll("\\p{Cc}", "?"),
                // With this cause, Java's client sends the alert that Go's does: bad certificate.
                new CertPathValidatorException(null, null, null, -1,
                        CertPathValidatorException.BasicReason.INVALID_SIGNATURE));
    }

    /// Creates the refusal of a path for a fault of one of its certificates.
    static CertificateRefusal of(List<X509Certificate> path, X509Certificate faulty, String fault) {
        return new CertificateRefusal(path.getFirst(), faulty.equals(path.getFirst()) ? fault
                : "its authority " + name(faulty) + ": " + fault);
    }

    private static String name(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().toString();
        return subject.isEmpty() ? "serial " + certificate.getSerialNumber().toString(16) : subject;
    }
}
