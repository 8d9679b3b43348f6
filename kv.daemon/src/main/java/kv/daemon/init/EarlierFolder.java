package kv.daemon.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kv.daemon.init.MemberEntry.FirstStart;

/// Completes the description of kvd 0.6.0, which lists only the members, from the folder's files.
record EarlierFolder(Path root, AuthorityFolder authorities) {

    /// The checksums of that release's `run`, without its endpoints, and of its `enable-auth`.
    private static final Set<String> SCRIPTS =
            Set.of("c67a75b81399f92a9c5216a2", "59a74575f948d81c4be75e56");

    ClusterDescription takeIn(ClusterDescription earlier)
            throws IOException, GeneralSecurityException {
        var cluster = ClusterDescription.empty(earlier.token(),
                List.of(earlier.clientPort(), earlier.peerPort(), earlier.consolePort()),
                earlier.configDir(), earlier.dataDir(), ClusterDescription.DEFAULT_DAYS);
        cluster.issued().markIncomplete();
        for (MemberEntry member : earlier.members()) {
            String config = text(ClusterDescription.memberFolder(member.name()) + "/kvd.yml");
            Optional<String> founders = value("initial-cluster", config);
            cluster.add(member.with(new FirstStart(founders.orElse(""), value("join", config)
                    .orElse(founders.isEmpty() ? earlier.endpoints() : ""), false)));
        }
        // These include replaced members, whose certificates can still be revoked.
        for (String member : ClusterFolder.entries(root.resolve("members"))) {
            for (var role : CertificateRole.OF_MEMBERS) {
                addCertificate(cluster, member, role, role.file(member));
            }
        }
        for (String folder : ClusterFolder.entries(root.resolve("users"))) {
            addUser(cluster, folder);
        }
        for (String user : cluster.users()) {
            addCertificate(cluster, user, CertificateRole.USER, CertificateRole.USER.file(user));
        }
        recordGenerated(cluster);
        return cluster;
    }

    /// A folder that was moved aside, such as `app.old`, has a former certificate of `app`.
    private void addUser(ClusterDescription cluster, String folder)
            throws IOException, GeneralSecurityException {
        String path = CertificateRole.USER.file(folder);
        if (Files.exists(root.resolve(path + ".pem"))) {
            String user = AuthorityFolder.read(root.resolve(path + ".pem"))
                    .getSubjectX500Principal().getName().replaceFirst(".*CN=([^,]*).*", "$1");
            if (user.equals(folder)) {
                ClusterDescription.requireUserName(user);
                cluster.users().add(user);
            } else {
                addCertificate(cluster, user, CertificateRole.USER, path);
            }
        }
    }

    private void addCertificate(ClusterDescription cluster, String owner, CertificateRole role,
            String path) throws IOException, GeneralSecurityException {
        if (Files.exists(root.resolve(path + ".pem"))) {
            X509Certificate found = AuthorityFolder.read(root.resolve(path + ".pem"));
            cluster.issued().add(owner, role, (int) Math.max(1, Duration.between(
                    found.getNotBefore().toInstant(), found.getNotAfter().toInstant()).toDays()),
                    found);
            cluster.written().record(path + ".pem", text(path + ".pem"));
            if (Files.exists(root.resolve(path + ".key"))) {
                authorities.addKey(found.getPublicKey(), text(path + ".key"));
                cluster.written().record(path + ".key", text(path + ".key"));
            }
        }
    }

    /// That release generated the same texts as this one, except for the scripts.
    private void recordGenerated(ClusterDescription cluster)
            throws IOException, GeneralSecurityException {
        var templates = new ClusterTemplates(cluster, authorities);
        for (var file : templates.files().entrySet()) {
            String present = text(file.getKey());
            if (!file.getValue().startsWith("#!")) {
                cluster.written().record(file.getKey(), file.getValue());
            } else if (SCRIPTS.contains(
                    WrittenFiles.checksum(present.replace(cluster.endpoints(), "")))) {
                cluster.written().record(file.getKey(), present);
            }
        }
        cluster.members().forEach(member ->
                cluster.written().recordSettings(member.name(), templates.runningConfig(member)));
    }

    private static Optional<String> value(String key, String config) {
        return Pattern.compile("(?m)^" + key + ": *[\"']?([^\"'\\s]+)").matcher(config).results()
                .map(line -> line.group(1)).findFirst();
    }

    private String text(String path) throws IOException {
        return WrittenFiles.read(root.resolve(path));
    }
}
