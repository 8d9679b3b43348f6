package kv.daemon.init;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kv.daemon.init.IssuedCertificates.Entry;
import kv.transport.tls.file.CertificateAuthority;

/// Issues and revokes certificates in a description. It writes no file.
///
/// @param days the validity that the command asks for
record CertificateIssuer(ClusterDescription cluster, AuthorityFolder authorities,
        Optional<Integer> days, Instant now) {

    private static final int JOIN_DAYS = 7;

    /// Gives a new key to each member and user that has no usable one of the signing authority.
    void issueMissing() throws IOException, GeneralSecurityException {
        for (String owner : owners()) {
            for (CertificateRole role : roles(owner)) {
                if (usable(owner, role).isEmpty()) {
                    issueNewKey(owner, role);
                }
            }
        }
    }

    List<String> owners() {
        return Stream.concat(cluster.members().stream().map(MemberEntry::name),
                cluster.users().stream()).distinct().toList();
    }

    /// The certificates that a name always has. A member and a user can share a name.
    List<CertificateRole> roles(String owner) {
        return Stream.of(CertificateRole.SERVER, CertificateRole.PEER, CertificateRole.USER)
                .filter(role -> role == CertificateRole.USER ? cluster.users().contains(owner)
                        : cluster.member(owner).isPresent()).toList();
    }

    private Optional<Entry> usable(String owner, CertificateRole role) {
        return cluster.issued().latest(owner, role).filter(entry -> !entry.isRevoked()
                && entry.generation() == cluster.issued().signingGeneration());
    }

    /// Keeps the key, so that a running member never sees a certificate that does not match it.
    Entry renew(String owner, CertificateRole role) throws IOException, GeneralSecurityException {
        Optional<Entry> former = usable(owner, role);
        return former.isEmpty() ? issueNewKey(owner, role)
                : sign(owner, role, former.get().certificate().getPublicKey());
    }

    Entry issueNewKey(String owner, CertificateRole role)
            throws IOException, GeneralSecurityException {
        KeyPair keys = CertificateAuthority.newKeys();
        authorities.addKey(keys.getPublic(), CertificateAuthority.pem(keys.getPrivate()));
        return sign(owner, role, keys.getPublic());
    }

    private Entry sign(String owner, CertificateRole role, PublicKey key)
            throws IOException, GeneralSecurityException {
        IssuedCertificates issued = cluster.issued();
        var signer = authorities.signer(role.authority(), issued.signingGeneration());
        if (signer.certificate().getNotAfter().toInstant().isBefore(now)) {
            throw new InitRefusal("the authority " + role.authority() + " has expired. Replace it"
                    + " with: kvd init authority");
        }
        int validDays = role == CertificateRole.JOIN ? JOIN_DAYS
                : days.or(() -> issued.latest(owner, role).map(Entry::days)).orElse(cluster.days());
        List<String> hosts = switch (role) {
            case SERVER -> cluster.member(owner).orElseThrow().hosts();
            case PEER -> cluster.member(owner).orElseThrow().peerHosts();
            case JOIN, USER -> List.of();
        };
        return issued.add(owner, role, validDays, signer.sign(
                role.subject(owner), key, hosts, now.plus(Duration.ofDays(validDays))));
    }

    void revoke(Predicate<Entry> selected) throws IOException, GeneralSecurityException {
        IssuedCertificates issued = cluster.issued();
        issued.revoke(selected);
        for (String authority : CertificateRole.AUTHORITIES) {
            if (!issued.lists().containsKey(authority) || issued.all().filter(selected)
                    .anyMatch(entry -> entry.role().authority().equals(authority))) {
                signList(authority);
            }
        }
    }

    /// Creates the authorities of the newest generation, which from now on sign the lists.
    void createAuthorities() throws IOException, GeneralSecurityException {
        authorities.create(cluster.issued().trustedGenerations().getLast(), now);
        for (String authority : CertificateRole.AUTHORITIES) {
            signList(authority);
        }
    }

    /// Members go by serial numbers alone, as etcd does. So the newest authority lists those of
    /// its predecessors too, whose keys may be lost.
    private void signList(String authority) throws IOException, GeneralSecurityException {
        IssuedCertificates issued = cluster.issued();
        issued.lists().put(authority,
                authorities.signer(authority, issued.trustedGenerations().getLast())
                        .signRevocationList(issued.revoked(authority)));
    }
}
