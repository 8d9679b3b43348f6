package kv.transport.tls.chain;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Searches a path from a peer's certificate to a trusted one, depth first. The other certificates
/// that the peer sent may be in any order, and need not all be used. One instance for each search.
public final class ChainSearch {

    /// The most signatures to verify in one search. Limits the work that a peer can cause with
    /// certificates that sign each other.
    private static final int MAX_SIGNATURE_CHECKS = 100;

    private final List<X509Certificate> peerCertificates;
    private final TrustedAuthorities authorities;
    private final ChainRules rules;
    private int signatureCheckCount;
    /// The first refusal of an issuer whose signature was valid. It is more informative than
    /// [#firstSignatureRefusal].
    private CertificateRefusal firstIssuerRefusal;
    private CertificateRefusal firstSignatureRefusal;

    private ChainSearch(List<X509Certificate> peerCertificates, TrustedAuthorities authorities,
            ChainRules rules) {
        this.peerCertificates = peerCertificates;
        this.authorities = authorities;
        this.rules = rules;
    }

    /// Verifies the certificate chain that a peer has sent. Any thread.
    ///
    /// @param sent the peer's own certificate, followed by others
    /// @return the path from the peer's certificate to a trusted one
    /// @throws CertificateRefusal if no path satisfies the rules
    public static List<X509Certificate> verify(List<X509Certificate> sent,
            TrustedAuthorities authorities, ChainRules rules) throws CertificateRefusal {
        for (X509Certificate certificate : sent) {
            ChainRules.fields(sent, certificate);
        }
        List<X509Certificate> own = List.of(sent.getFirst());
        rules.checkLastCertificate(own);
        if (authorities.contains(sent.getFirst())) {
            return own;
        }
        var search = new ChainSearch(sent, authorities, rules);
        return search.completePath(own).orElseThrow(search::refusal);
    }

    private Optional<List<X509Certificate>> completePath(List<X509Certificate> path) {
        for (X509Certificate issuer : candidateIssuers(path)) {
            if (++signatureCheckCount > MAX_SIGNATURE_CHECKS) {
                break;
            }
            var found =
                    checkAndCompletePath(Stream.concat(path.stream(), Stream.of(issuer)).toList());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// Checks the issuer that was last added to a path, and extends the path to a trusted
    /// certificate.
    private Optional<List<X509Certificate>> checkAndCompletePath(List<X509Certificate> path) {
        try {
            rules.checkSignature(path);
        } catch (CertificateRefusal e) {
            firstSignatureRefusal = firstSignatureRefusal == null ? e : firstSignatureRefusal;
            return Optional.empty();
        }
        try {
            boolean trusted = authorities.contains(path.getLast());
            rules.checkIssuer(path, trusted);
            if (!trusted) {
                return completePath(path);
            }
            rules.checkWholePath(path);
            return Optional.of(path);
        } catch (CertificateRefusal e) {
            firstIssuerRefusal = firstIssuerRefusal == null ? e : firstIssuerRefusal;
            return Optional.empty();
        }
    }

    /// The possible issuers of the last certificate of a path. Trusted ones come first, and within
    /// each group those that match its authority key identifier.
    private List<X509Certificate> candidateIssuers(List<X509Certificate> path) {
        X509Certificate last = path.getLast();
        var keyId =
                ChainRules.fieldsIfWellFormed(last).map(fields -> fields.keyIds().authorityKeyId());
        Comparator<X509Certificate> order = Comparator.comparing(issuer ->
                !ChainRules.fieldsIfWellFormed(issuer).map(fields -> fields.keyIds().subjectKeyId())
                        .equals(keyId));
        List<X509Certificate> issuers = Stream.concat(
                authorities.withSubject(last.getIssuerX500Principal()).stream().sorted(order),
                peerCertificates.stream().filter(other -> other.getSubjectX500Principal()
                        .equals(last.getIssuerX500Principal())).sorted(order))
                .distinct()
                .filter(issuer -> path.stream().noneMatch(used -> isSameAuthority(used, issuer)))
                .toList();
        if (issuers.isEmpty() && firstSignatureRefusal == null) {
            firstSignatureRefusal = CertificateRefusal.of(path, last,
                    "issued by " + last.getIssuerX500Principal()
                            + " (Issuer), which is not among the authorities in "
                            + authorities.source());
        }
        return issuers;
    }

    /// Whether two certificates are for the same subject, key and names. A path with both would be
    /// a loop.
    private static boolean isSameAuthority(X509Certificate one, X509Certificate other) {
        String names = "2.5.29.17";
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && Objects.equals(one.getPublicKey(), other.getPublicKey())
                && Arrays.equals(one.getExtensionValue(names), other.getExtensionValue(names));
    }

    private CertificateRefusal refusal() {
        if (signatureCheckCount > MAX_SIGNATURE_CHECKS) {
            return new CertificateRefusal(peerCertificates.getFirst(), "no trusted authority among "
                    + MAX_SIGNATURE_CHECKS + " possible issuers (Issuer)");
        }
        return firstIssuerRefusal == null ? firstSignatureRefusal : firstIssuerRefusal;
    }
}
