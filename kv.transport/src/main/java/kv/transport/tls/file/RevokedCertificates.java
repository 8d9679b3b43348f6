package kv.transport.tls.file;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/// The serial numbers of revoked certificates, by their issuers. Immutable.
public final class RevokedCertificates {

    /// No certificate.
    public static final RevokedCertificates NONE = of(Map.of());

    private static final int DIGEST_BYTES = 12;

    private final Map<Issuer, Set<BigInteger>> byIssuer;
    private final Set<BigInteger> serials;

    /// A CA. Its key counts too, because a new CA often has the name of the old one.
    ///
    /// @param name a digest of the CA's name; empty if the CA is unknown
    /// @param key a digest of the CA's public key; empty if the CA is not in the CA file
    public record Issuer(String name, String key) {

        /// Has issued no certificate.
        public static final Issuer UNKNOWN = new Issuer("", "");

        private static Issuer of(X509Certificate authority) {
            return new Issuer(digest(authority.getSubjectX500Principal()),
                    digest(authority.getPublicKey().getEncoded()));
        }

        private boolean isMoreExactThan(Issuer other) {
            return !equals(other) && (other.equals(UNKNOWN) || other.equals(new Issuer(name, "")));
        }

        private boolean hasIssued(X509Certificate certificate, List<X509Certificate> authorities) {
            return name.equals(digest(certificate.getIssuerX500Principal())) && (key.isEmpty()
                    || authorities.stream().anyMatch(authority ->
                            equals(of(authority)) && hasSigned(authority, certificate::verify)));
        }
    }

    /// A certificate or a revocation list.
    private interface Signed {
        void verify(PublicKey key) throws GeneralSecurityException;
    }

    /// Keeps only the most exact record of each certificate.
    private RevokedCertificates(Map<Issuer, Set<BigInteger>> all) {
        Map<Issuer, Set<BigInteger>> kept = new HashMap<>();
        all.forEach((issuer, numbers) -> {
            Set<BigInteger> own = new HashSet<>(numbers);
            all.keySet().stream().filter(other -> other.isMoreExactThan(issuer))
                    .forEach(other -> own.removeAll(all.get(other)));
            if (!own.isEmpty()) {
                kept.put(issuer, Collections.unmodifiableSet(own));
            }
        });
        byIssuer = Collections.unmodifiableMap(kept);
        serials = kept.size() == 1 ? kept.values().iterator().next() : kept.values().stream()
                .flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
    }

    /// Copies the serial numbers.
    public static RevokedCertificates of(Map<Issuer, Set<BigInteger>> byIssuer) {
        return new RevokedCertificates(byIssuer);
    }

    /// Reads a file of revocation lists. A list speaks for the CA that has signed it, and for older
    /// CAs that have no list of their own: `kvd init` signs one list with its newest CA.
    ///
    /// @param authorities the trusted CAs
    /// @throws BadTlsFile if the file has anything but complete lists
    public static RevokedCertificates read(TlsFile file, List<X509Certificate> authorities)
            throws BadTlsFile {
        List<X509CRL> lists = Certificates.revocationLists(file);
        List<X509Certificate> withoutList = authorities.stream().filter(authority ->
                lists.stream().noneMatch(list -> hasSigned(authority, list))).toList();
        Map<Issuer, Set<BigInteger>> all = new HashMap<>();
        for (X509CRL list : lists) {
            Optional<X509Certificate> signer =
                    authorities.stream().filter(one -> hasSigned(one, list)).findFirst();
            Set<BigInteger> numbers = Certificates.serials(list);
            add(all, signer.map(Issuer::of).orElseGet(
                    () -> new Issuer(digest(list.getIssuerX500Principal()), "")), numbers);
            signer.ifPresent(newest -> withoutList.stream()
                    .filter(one -> one.getNotBefore().before(newest.getNotBefore()))
                    .forEach(older -> add(all, Issuer.of(older), numbers)));
        }
        return of(all);
    }

    private static void add(
            Map<Issuer, Set<BigInteger>> all, Issuer issuer, Collection<BigInteger> numbers) {
        all.computeIfAbsent(issuer, absent -> new HashSet<>()).addAll(numbers);
    }

    private static boolean hasSigned(X509Certificate authority, X509CRL list) {
        return authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())
                && hasSigned(authority, list::verify);
    }

    private static boolean hasSigned(X509Certificate authority, Signed signed) {
        try {
            signed.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static String digest(X500Principal name) {
        return digest(name.getName(X500Principal.CANONICAL).getBytes(StandardCharsets.UTF_8));
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(bytes), 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-256", e);
        }
    }

    /// The serial numbers of each issuer that has any.
    public Map<Issuer, Set<BigInteger>> byIssuer() {
        return byIssuer;
    }

    /// The serial numbers of all issuers.
    public Set<BigInteger> serials() {
        return serials;
    }

    /// These certificates and the others.
    public RevokedCertificates plus(RevokedCertificates others) {
        Map<Issuer, Set<BigInteger>> all = new HashMap<>();
        byIssuer.forEach((issuer, numbers) -> add(all, issuer, numbers));
        others.byIssuer.forEach((issuer, numbers) -> add(all, issuer, numbers));
        return of(all);
    }

    /// Those of these certificates that have one of the serial numbers.
    public RevokedCertificates only(Set<BigInteger> kept) {
        Map<Issuer, Set<BigInteger>> all = new HashMap<>();
        byIssuer.forEach((issuer, numbers) ->
                add(all, issuer, numbers.stream().filter(kept::contains).toList()));
        return of(all);
    }

    /// Whether a certificate has the serial number and the issuer of one of these.
    ///
    /// @param authorities the certificates that may have signed it
    public boolean contains(X509Certificate certificate, List<X509Certificate> authorities) {
        return byIssuer.entrySet().stream().anyMatch(issued ->
                issued.getValue().contains(certificate.getSerialNumber())
                        && issued.getKey().hasIssued(certificate, authorities));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RevokedCertificates revoked && byIssuer.equals(revoked.byIssuer);
    }

    @Override
    public int hashCode() {
        return byIssuer.hashCode();
    }
}
