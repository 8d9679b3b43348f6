package kv.daemon.init;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import kv.api.process.DurableFile;
import kv.transport.tls.file.CertificateAuthority;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;

/// The folder of certificates and configuration files that `kvd init` writes. A private key is only
/// ever created, never replaced or deleted.
///
/// @param certificateExpiry the expiry time of the member and user certificates that this run signs
record ClusterFolder(Path root, Instant certificateExpiry) {

    private static final Duration CA_VALIDITY = Duration.ofDays(3_650);
    private static final Duration JOIN_CERT_VALIDITY = Duration.ofDays(7);
    private static final String CLIENT_CA = "ca";
    private static final String PEER_CA = "peer-ca";
    private static final String SECRET_MODE = "rw-------";
    private static final String PUBLIC_MODE = "rw-r--r--";
    private static final String SCRIPT_MODE = "rwxr-xr-x";

    /// A certificate to issue for a member or a user. Its private key is stored beside it.
    ///
    /// @param hosts the subject alternative names; empty in a user's certificate
    private record LeafCertificate(Path file, X500Principal subject, List<String> hosts,
            CertificateAuthority signer, Instant expiry) {
    }

    Path authoritiesFolder() {
        return root.resolve("authorities");
    }

    Path memberFolder(String name) {
        return root.resolve("members").resolve(name);
    }

    Path userFolder(String name) {
        return name.equals("root") ? root.resolve("admin") : root.resolve("users").resolve(name);
    }

    ClusterSettings settings() throws IOException {
        if (!Files.exists(root.resolve("cluster.json"))) {
            throw new InitRefusal(root + " has no cluster; name the folder with --dir, or write one"
                    + " with: kvd init NAME=HOST...");
        }
        return ClusterSettings.read(root.resolve("cluster.json"));
    }

    void create(ClusterSettings cluster) throws IOException, GeneralSecurityException {
        if (Files.exists(root) && !entries(root).isEmpty()) {
            throw new InitRefusal(root + " is not empty. kvd init member, user and renew add to a"
                    + " cluster; --dir names another folder");
        }
        DurableFile.createFolder(authoritiesFolder());
        for (String name : List.of(CLIENT_CA, PEER_CA)) {
            var authority = CertificateAuthority.create(
                    new X500Principal("CN=" + name + " " + cluster.token() + ",O=kvd"),
                    Instant.now().plus(CA_VALIDITY));
            Path file = authoritiesFolder().resolve(name + ".pem");
            create(keyOf(file), CertificateAuthority.pem(authority.key()), SECRET_MODE);
            create(file, CertificateAuthority.pem(authority.certificate()), PUBLIC_MODE);
        }
        for (MemberAddress member : cluster.members()) {
            writeMember(member, new ClusterTemplates(cluster).founderConfig(member), false);
        }
        replace(root.resolve("cluster.json"), cluster.json(), PUBLIC_MODE);
        addUser("root");
        create(userFolder("root").resolve("enable-auth"), ClusterTemplates.ENABLE_AUTH,
                SCRIPT_MODE);
    }

    /// @param before the cluster's settings, without any member that the new one replaces
    void addMember(ClusterSettings before, MemberAddress member)
            throws IOException, GeneralSecurityException {
        ClusterSettings after = before.with(member);
        writeMember(member, new ClusterTemplates(before).joinerConfig(member), true);
        replace(root.resolve("cluster.json"), after.json(), PUBLIC_MODE);
        for (String user : users()) {
            writeScript(user, after);
        }
    }

    private void writeMember(MemberAddress member, String config, boolean joins)
            throws IOException, GeneralSecurityException {
        Path folder = memberFolder(member.name());
        issueAll(folder, memberCertificates(member, joins));
        for (String authority : List.of(CLIENT_CA + ".pem", PEER_CA + ".pem")) {
            copyAuthority(authority, folder);
        }
        create(folder.resolve("kvd.yml"), config, PUBLIC_MODE);
    }

    /// Lists the certificates of a member. Its server and peer certificates have no common name,
    /// because a common name would authenticate as a user.
    private List<LeafCertificate> memberCertificates(MemberAddress member, boolean joins)
            throws IOException {
        Path folder = memberFolder(member.name());
        var subject = new X500Principal("OU=" + member.name() + ",O=kvd");
        CertificateAuthority clients = authority(CLIENT_CA);
        return List.of(
                new LeafCertificate(folder.resolve("server.pem"), subject, member.hosts(), clients,
                        certificateExpiry),
                new LeafCertificate(folder.resolve("peer.pem"), subject, member.peerHosts(),
                        authority(PEER_CA), certificateExpiry),
                new LeafCertificate(folder.resolve("join.pem"), new X500Principal("CN=root"),
                        List.of(), clients, Instant.now().plus(JOIN_CERT_VALIDITY)))
                .subList(0, joins ? 3 : 2);
    }

    private LeafCertificate userCertificate(String user) throws IOException {
        if (!user.matches("[A-Za-z0-9][A-Za-z0-9._@:-]{0,63}")) {
            throw new InitRefusal("the user's name \"" + user + "\" must have up to 64 letters,"
                    + " digits and . _ - @ :");
        }
        return new LeafCertificate(userFolder(user).resolve("user.pem"),
                new X500Principal("CN=" + user), List.of(), authority(CLIENT_CA),
                certificateExpiry);
    }

    void addUser(String name) throws IOException, GeneralSecurityException {
        ClusterSettings cluster = settings();
        LeafCertificate leaf = userCertificate(name);
        issueAll(userFolder(name), List.of(leaf));
        copyAuthority(CLIENT_CA + ".pem", userFolder(name));
        writeScript(name, cluster);
    }

    private void writeScript(String user, ClusterSettings cluster) throws IOException {
        replace(userFolder(user).resolve("run"), new ClusterTemplates(cluster).userScript(),
                SCRIPT_MODE);
    }

    private void issueAll(Path folder, List<LeafCertificate> leaves)
            throws IOException, GeneralSecurityException {
        if (Files.exists(folder)) {
            throw new InitRefusal(folder + " exists; kvd init renew renews its certificates");
        }
        DurableFile.createFolder(folder);
        for (LeafCertificate leaf : leaves) {
            KeyPair keys = CertificateAuthority.newKeys();
            create(keyOf(leaf.file()), CertificateAuthority.pem(keys.getPrivate()), SECRET_MODE);
            create(leaf.file(), CertificateAuthority.pem(leaf.signer().sign(
                    leaf.subject(), keys.getPublic(), leaf.hosts(), leaf.expiry())), PUBLIC_MODE);
        }
    }

    /// Renews certificates for their existing keys, so that a running member never sees a
    /// certificate that does not match its key.
    ///
    /// @param names the members and users to renew; empty for all
    /// @return the renewed files
    List<Path> renew(List<String> names) throws IOException, GeneralSecurityException {
        List<LeafCertificate> leaves = new ArrayList<>();
        List<String> unknown = new ArrayList<>(names);
        for (MemberAddress member : settings().members()) {
            if (unknown.removeIf(member.name()::equals) || names.isEmpty()) {
                leaves.addAll(memberCertificates(member, false));
            }
        }
        for (String user : users()) {
            if (names.isEmpty() || names.contains(user)) {
                unknown.removeIf(user::equals);
                leaves.add(userCertificate(user));
            }
        }
        if (!unknown.isEmpty()) {
            throw new InitRefusal(root + " has no member or user " + unknown.getFirst());
        }
        List<String> texts = new ArrayList<>();
        for (LeafCertificate leaf : leaves) {
            texts.add(CertificateAuthority.pem(leaf.signer().sign(leaf.subject(),
                    read(leaf.file()).getPublicKey(), leaf.hosts(), leaf.expiry())));
        }
        for (LeafCertificate leaf : leaves) {
            replace(leaf.file(), texts.removeFirst(), PUBLIC_MODE);
        }
        return leaves.stream().map(LeafCertificate::file).toList();
    }

    /// The certificate files of the authorities, members and users, without the copies of the
    /// authorities' certificates.
    List<Path> certificates() throws IOException {
        settings();
        try (Stream<Path> files = Files.walk(root, 3)) {
            return files.filter(file -> file.toString().endsWith(".pem")
                    && (file.startsWith(authoritiesFolder())
                            || !file.toString().endsWith("ca.pem")))
                    .sorted().toList();
        }
    }

    static X509Certificate read(Path file) throws IOException {
        return Certificates.read(new TlsFile("the certificate", file)).getFirst();
    }

    private CertificateAuthority authority(String name) throws IOException {
        Path file = authoritiesFolder().resolve(name + ".pem");
        TlsIdentity own = TlsIdentity.read(
                new TlsFile("the authority", file), new TlsFile("its key", keyOf(file)));
        Optional<String> fault = TlsIdentity.validity(own.chain().getFirst());
        if (fault.isPresent()) {
            throw new InitRefusal("the authority " + file + " is " + fault.get());
        }
        return new CertificateAuthority(own.chain().getFirst(), own.key());
    }

    private List<String> users() throws IOException {
        Path others = root.resolve("users");
        return Stream.concat(Stream.of("root"), Files.exists(others)
                        ? entries(others).stream() : Stream.empty())
                .filter(name -> Files.exists(userFolder(name).resolve("user.pem"))).toList();
    }

    private static List<String> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    private static Path keyOf(Path certificate) {
        return certificate.resolveSibling(
                certificate.getFileName().toString().replace(".pem", ".key"));
    }

    private void copyAuthority(String name, Path folder) throws IOException {
        create(folder.resolve(name), Files.readString(authoritiesFolder().resolve(name)),
                PUBLIC_MODE);
    }

    private static void create(Path file, String text, String mode) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        replace(file, text, mode);
    }

    private static void replace(Path file, String text, String mode) throws IOException {
        DurableFile.write(file, mode, text);
    }
}
