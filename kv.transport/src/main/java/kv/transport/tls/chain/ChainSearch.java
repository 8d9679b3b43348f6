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
    private static final int MAX_SIGNATURES = 100;

    private final List<X509Certificate> sent;
    private final Authorities authorities;
    private final ChainRules rules;
    private int signatures;
    /// The first refusal of an issuer whose signature was valid. It is more informative than
    /// [#unsigned].
    private Refusal broken;
    private Refusal unsigned;

    private ChainSearch(List<X509Certificate> sent, Authorities authorities, ChainRules rules) {
        this.sent = sent;
        this.authorities = authorities;
        this.rules = rules;
    }

    /// Verifies the certificate chain that a peer has sent. Any thread.
    ///
    /// @param sent the peer's own certificate, followed by others
    /// @return the path from the peer's certificate to a trusted one
    /// @throws Refusal if no path satisfies the rules
    public static List<X509Certificate> verify(
            List<X509Certificate> sent, Authorities authorities, ChainRules rules) throws Refusal {
        for (X509Certificate certificate : sent) {
            ChainRules.fields(sent, certificate);
        }
        List<X509Certificate> own = List.of(sent.getFirst());
        rules.checkLast(own);
        if (authorities.contains(sent.getFirst())) {
            return own;
        }
        var search = new ChainSearch(sent, authorities, rules);
        return search.complete(own).orElseThrow(search::refusal);
    }

    private Optional<List<X509Certificate>> complete(List<X509Certificate> path) {
        for (X509Certificate issuer : issuers(path)) {
            if (++signatures > MAX_SIGNATURES) {
                break;
            }
            var found = follow(Stream.concat(path.stream(), Stream.of(issuer)).toList());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// Checks the issuer that was last added to a path, and extends the path to a trusted
    /// certificate.
    private Optional<List<X509Certificate>> follow(List<X509Certificate> path) {
        try {
            rules.checkSignature(path);
        } catch (Refusal e) {
            unsigned = unsigned == null ? e : unsigned;
            return Optional.empty();
        }
        try {
            boolean trusted = authorities.contains(path.getLast());
            rules.checkIssuer(path, trusted);
            if (!trusted) {
                return complete(path);
            }
            rules.checkWhole(path);
            return Optional.of(path);
        } catch (Refusal e) {
            broken = broken == null ? e : broken;
            return Optional.empty();
        }
    }

    /// The possible issuers of the last certificate of a path. Trusted ones come first, and within
    /// each group those that match its authority key identifier.
    private List<X509Certificate> issuers(List<X509Certificate> path) {
        X509Certificate last = path.getLast();
        var keyId = ChainRules.wellFormed(last).map(fields -> fields.keyIds().issuer());
        Comparator<X509Certificate> order = Comparator.comparing(issuer ->
                !ChainRules.wellFormed(issuer).map(fields -> fields.keyIds().own()).equals(keyId));
        List<X509Certificate> issuers = Stream.concat(
                authorities.named(last.getIssuerX500Principal()).stream().sorted(order),
                sent.stream().filter(other -> other.getSubjectX500Principal()
                        .equals(last.getIssuerX500Principal())).sorted(order))
                .distinct().filter(issuer -> path.stream().noneMatch(used -> same(used, issuer)))
                .toList();
        if (issuers.isEmpty() && unsigned == null) {
            unsigned = Refusal.of(path, last, "issued by " + last.getIssuerX500Principal()
                    + " (Issuer), which is not among the authorities in " + authorities.source());
        }
        return issuers;
    }

    /// Whether two certificates are for the same subject, key and names. A path with both would be
    /// a loop.
    private static boolean same(X509Certificate one, X509Certificate other) {
        String names = "2.5.29.17";
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && Objects.equals(one.getPublicKey(), other.getPublicKey())
                && Arrays.equals(one.getExtensionValue(names), other.getExtensionValue(names));
    }

    private Refusal refusal() {
        if (signatures > MAX_SIGNATURES) {
            return new Refusal(sent.getFirst(),
                    "no trusted authority among " + MAX_SIGNATURES + " possible issuers (Issuer)");
        }
        return broken == null ? unsigned : broken;
    }
}
