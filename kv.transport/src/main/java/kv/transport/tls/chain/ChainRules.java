package kv.transport.tls.chain;

import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The rules that a certification path must satisfy. A path is the peer's own certificate, followed
/// by its issuers. The dates and limits of the trusted certificate at its end count like those of
/// the others.
///
/// @param purpose what the peer uses its certificate for
/// @param now the time at which all certificates must be valid
public record ChainRules(CertificatePurpose purpose, Instant now) {

    /// The last common name in the subject of a certificate; empty if it has none or is malformed.
    public static Optional<String> commonName(X509Certificate certificate) {
        return fieldsIfWellFormed(certificate).flatMap(fields -> fields.subject().commonName());
    }

    /// The alternative names of a certificate; none if it is malformed.
    public static AlternativeNames alternativeNames(X509Certificate certificate) {
        return fieldsIfWellFormed(certificate).map(CertificateFields::names)
                .orElse(AlternativeNames.NONE);
    }

    /// The reason if a certificate is malformed, so that no path may contain it.
    public static Optional<String> parseFault(X509Certificate certificate) {
        try {
            CertificateFields.of(certificate);
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(e.getMessage());
        }
    }

    static Optional<CertificateFields> fieldsIfWellFormed(X509Certificate certificate) {
        try {
            return Optional.of(CertificateFields.of(certificate));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    /// The reason if a certificate is expired or not yet valid.
    public static Optional<String> validityFault(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            return Optional.of("not valid before " + from + " (Not Before)");
        }
        return now.isAfter(until)
                ? Optional.of("expired since " + until + " (Not After)") : Optional.empty();
    }

    static CertificateFields fields(List<X509Certificate> path, X509Certificate certificate)
            throws CertificateRefusal {
        try {
            return CertificateFields.of(certificate);
        } catch (CertificateException e) {
            throw CertificateRefusal.of(path, certificate, e.getMessage());
        }
    }

    /// Checks the last certificate of a path by the rules that apply at every position: validity,
    /// critical extensions, key and extended key usage.
    void checkLastCertificate(List<X509Certificate> path) throws CertificateRefusal {
        CertificateFields fields = fields(path, path.getLast());
        Optional<String> fault = validityFault(path.getLast(), now)
                .or(() -> fields.unsupportedExtension().map(
                        name -> "has a critical extension that is not supported (" + name + ")"))
                .or(() -> fields.keyFault().map(key -> key + " (Subject Public Key Info)"));
        require(fault.isEmpty(), path, path.getLast(), fault.orElse(""));
        require(fields.usage().allows(purpose), path, path.getLast(),
                "is not for " + purpose.label() + " (Extended Key Usage)");
    }

    /// Checks that the last certificate of a path has signed the one before it.
    void checkSignature(List<X509Certificate> path) throws CertificateRefusal {
        X509Certificate issuer = path.getLast();
        X509Certificate issued = path.get(path.size() - 2);
        CertificateFields fields = fields(path, issued);
        CertificateFields signer = fields(path, issuer);
        require(fields.issuer().equals(signer.subject()), path, issued,
                "spells or encodes the name of its authority differently (Issuer)");
        require(fields.signatureAlgorithmAccepted(), path, issued,
                "is signed with " + issued.getSigAlgName()
                        + ", which is insecure or not supported (Signature Algorithm)");
        // Check the key first, because verifying a signature takes longer with a larger key.
        require(signer.keyFault().isEmpty(), path, issuer,
                signer.keyFault().orElse("") + " (Subject Public Key Info)");
        try {
            issued.verify(issuer.getPublicKey());
        } catch (GeneralSecurityException | ProviderException e) {
            throw CertificateRefusal.of(path, issued, "cannot be verified with the key of "
                    + issuer.getSubjectX500Principal() + ": " + e.getMessage() + " (Signature)");
        }
    }

    /// Checks that the last certificate of a path may issue those before it.
    ///
    /// @param trusted whether that certificate is a trusted authority; then it may have X.509
    ///     version 1, which has no extensions
    void checkIssuer(List<X509Certificate> path, boolean trusted) throws CertificateRefusal {
        X509Certificate issuer = path.getLast();
        CertificateUsage usage = fields(path, issuer).usage();
        checkLastCertificate(path);
        require(usage.isCa() || trusted && issuer.getVersion() < 3, path, issuer,
                "is not a CA (Basic Constraints)");
        require(usage.signsCertificates(), path, issuer, "lacks keyCertSign (Key Usage)");
        require(path.size() - 2 <= usage.maxPathLength(), path, issuer, "allows only "
                + usage.maxPathLength() + " intermediate authorities (Basic Constraints)");
    }

    /// Checks the name constraints and policies of a path that ends with a trusted certificate.
    /// They come last, because a peer could make them slow with authorities of its own.
    void checkWholePath(List<X509Certificate> path) throws CertificateRefusal {
        List<CertificateFields> below = new ArrayList<>();
        for (X509Certificate certificate : path) {
            CertificateFields fields = fields(path, certificate);
            Optional<String> name = fields.constraints().flatMap(constraints -> below.stream()
                    .flatMap(issued -> constraints.firstViolatingName(issued.names()).stream())
                    .findFirst());
            require(name.isEmpty(), path, certificate,
                    "may not certify the name \"" + name.orElse("") + "\" (Name Constraints)");
            below.add(fields);
        }
        below.removeLast();
        require(below.isEmpty() || CertificatePolicies.areSatisfiedBy(below.reversed()),
                path, path.getFirst(),
                "has no policy that is valid for its whole chain (Certificate Policies)");
    }

    private static void require(boolean condition, List<X509Certificate> path,
            X509Certificate certificate, String fault) throws CertificateRefusal {
        if (!condition) {
            throw CertificateRefusal.of(path, certificate, fault);
        }
    }
}
