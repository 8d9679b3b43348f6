package kv.daemon.init;

import java.math.BigInteger;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.transport.tls.file.Certificates;

/// The part of the description with every certificate that was issued, and the authorities in use.
final class IssuedCertificates {

    /// In place of a further field, which kvd 0.8.0 would refuse.
    private static final int UNDONE = 0;

    /// The steps that replace the authorities, in their order.
    enum Step { TRUST, ISSUE, DROP }

    /// One certificate.
    ///
    /// @param generation counts the authorities from 1; [#UNDONE] if the command was undone
    /// @param days the validity that was asked for, which a renewal repeats
    /// @param revokedAt the time of the revocation in seconds since 1970; 0 if there was none
    /// @param der the certificate in Base64
    record Entry(String owner, CertificateRole role, int generation, int days, long revokedAt,
            String der) {

        boolean isRevoked() {
            return revokedAt != 0;
        }

        PublicKey publicKey() {
            return certificate().getPublicKey();
        }

        X509Certificate certificate() {
            try {
                return Certificates.parse(Base64.getDecoder().decode(der));
            } catch (CertificateException | IllegalArgumentException damaged) {
                throw new InitRefusal("cluster.json has a damaged certificate of " + owner
                        + ". Restore the file from a copy");
            }
        }
    }

    private int newestGeneration = 1;
    private Step lastStep = Step.DROP;
    /// Whether a trusted authority may have signed certificates that are not recorded.
    private boolean incomplete;
    private List<Entry> certificates = new ArrayList<>();
    /// The signed revocation lists by authority. A cluster of 0.6.0 has none until it needs them.
    private Map<String, String> lists = new TreeMap<>();

    Step lastStep() {
        return lastStep;
    }

    Step nextStep() {
        return Step.values()[(lastStep.ordinal() + 1) % Step.values().length];
    }

    void takeNextStep() {
        lastStep = nextStep();
        newestGeneration += lastStep == Step.TRUST ? 1 : 0;
        incomplete &= lastStep != Step.DROP;
    }

    /// The generations that members and users trust, the newest one last.
    List<Integer> trustedGenerations() {
        return lastStep == Step.DROP ? List.of(newestGeneration)
                : List.of(newestGeneration - 1, newestGeneration);
    }

    int signingGeneration() {
        return lastStep == Step.TRUST ? newestGeneration - 1 : newestGeneration;
    }

    boolean isIncomplete() {
        return incomplete;
    }

    void markIncomplete() {
        incomplete = true;
    }

    Map<String, String> lists() {
        return lists;
    }

    Stream<Entry> all() {
        return certificates.stream();
    }

    Optional<Entry> latest(String owner, CertificateRole role) {
        return certificates.reversed().stream().filter(entry -> entry.generation() != UNDONE)
                .filter(entry -> entry.owner().equals(owner) && entry.role() == role).findFirst();
    }

    Entry add(String owner, CertificateRole role, int days, X509Certificate certificate)
            throws CertificateException {
        certificates.add(new Entry(owner, role, signingGeneration(), days, 0,
                Base64.getEncoder().encodeToString(certificate.getEncoded())));
        return certificates.getLast();
    }

    void revoke(Predicate<Entry> selected) {
        certificates.replaceAll(entry -> entry.isRevoked() || !selected.test(entry) ? entry
                : new Entry(entry.owner(), entry.role(), entry.generation(), entry.days(),
                        Instant.now().getEpochSecond(), entry.der()));
    }

    /// Records the certificates that only the undone description has. They appear in no file, but
    /// may have been handed out, so a later revocation of their owner must cover them.
    ///
    /// @return the owners of those certificates that have new keys
    Set<String> keepUndone(IssuedCertificates undone) {
        Set<String> known = all().map(Entry::der).collect(Collectors.toSet());
        Set<PublicKey> keys = all().map(Entry::publicKey).collect(Collectors.toSet());
        Set<String> owners = new TreeSet<>();
        for (Entry entry : undone.all().filter(one -> !known.contains(one.der())).toList()) {
            // At the front, because kvd 0.8.0 uses the last certificate of each owner.
            certificates.addFirst(
                    new Entry(entry.owner(), entry.role(), UNDONE, entry.days(), 0, entry.der()));
            if (!keys.contains(entry.publicKey())) {
                owners.add(entry.owner());
            }
        }
        return owners;
    }

    /// The times of revocation by serial number, for all generations of an authority.
    Map<BigInteger, Instant> revoked(String authority) {
        return all().filter(entry -> entry.isRevoked()
                        && entry.role().authority().equals(authority))
                .collect(Collectors.toMap(entry -> entry.certificate().getSerialNumber(),
                        entry -> Instant.ofEpochSecond(entry.revokedAt()), (first, _) -> first));
    }
}
