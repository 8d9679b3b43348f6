package kv.daemon.init;

import static kv.server.flags.FileLines.quote;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.TreeMap;
import kv.server.flags.FileLines;
import kv.transport.tls.file.CertificateAuthority;

/// Generates the files of all members and users. The same description always gives the same texts.
record ClusterTemplates(ClusterDescription cluster, AuthorityFolder authorities) {

    /// Settings that differ between members, or that must not outlast one start.
    private static final String NOT_SHARED = "name|data-dir|config-file|force-new-cluster"
            + "|(join|discovery|initial-cluster).*|.*(client|peer|admin)-urls"
            + "|admin-(cert|key)-file|.*crl-file";

    /// The texts by their paths below the cluster's folder.
    Map<String, String> files() throws IOException, GeneralSecurityException {
        Map<String, String> files = new TreeMap<>();
        String clientAuthority = authorities.bundle("ca", cluster.issued());
        String peerAuthority = authorities.bundle("peer-ca", cluster.issued());
        for (MemberEntry member : cluster.members()) {
            String folder = ClusterDescription.memberFolder(member.name()) + "/";
            files.put(folder + "ca.pem", clientAuthority);
            files.put(folder + "peer-ca.pem", peerAuthority);
            cluster.issued().lists().forEach((name, list) ->
                    files.put(folder + name + ".crl", list));
            for (var role : CertificateRole.OF_MEMBERS) {
                addCertificate(files, member.name(), role);
            }
            boolean joins = !member.firstStart().join().isEmpty();
            if (joins) {
                files.put(folder + "kvd.yml", config(member, joining(member)));
            }
            if (!member.firstStart().founders().isEmpty()) {
                files.put(folder + (joins ? "founding.yml" : "kvd.yml"),
                        config(member, founding(member)));
            }
        }
        for (String user : cluster.users()) {
            String folder = ClusterDescription.userFolder(user) + "/";
            files.put(folder + "ca.pem", clientAuthority);
            files.put(folder + "run",
                    script("run").replace("@ENDPOINTS@", cluster.endpointsOf(user)));
            addCertificate(files, user, CertificateRole.USER);
        }
        files.put("admin/enable-auth", script("enable-auth"));
        return files;
    }

    private void addCertificate(Map<String, String> files, String owner, CertificateRole role)
            throws IOException, GeneralSecurityException {
        var latest = cluster.issued().latest(owner, role);
        if (latest.isPresent()) {
            X509Certificate certificate = latest.get().certificate();
            files.put(role.file(owner) + ".pem", CertificateAuthority.pem(certificate));
            authorities.privateKey(certificate.getPublicKey())
                    .ifPresent(key -> files.put(role.file(owner) + ".key", key));
        }
    }

    private static String script(String name) throws IOException {
        try (InputStream script = ClusterTemplates.class.getResourceAsStream(name + ".sh")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String founding(MemberEntry member) {
        return """
                # The founding members. These lines count only at the first start.
                initial-cluster: %s
                initial-cluster-token: %s
                """.formatted(quote(member.firstStart().founders()), quote(cluster.token()));
    }

    private String joining(MemberEntry member) {
        String target = "join: %s\njoin-cacert: %s\n"
                .formatted(quote(member.firstStart().join()), file(member, "ca.pem"));
        if (cluster.issued().latest(member.name(), CertificateRole.JOIN).isEmpty()) {
            return "# Without its data, the member must not found the cluster again.\n" + target;
        }
        return """
                # The member adds itself at its first start, as root. join.pem lasts a week.
                %sjoin-cert: %s
                join-key: %s
                """.formatted(target, file(member, "join.pem"), file(member, "join.key"))
                + (member.firstStart().replaces() ? "join-replace: true\n" : "");
    }

    /// The configuration without the lines that count only at the first start.
    String runningConfig(MemberEntry member) {
        return config(member, "");
    }

    /// The lines of the settings that all members share.
    String sharedSettings() {
        for (String name : cluster.settings().keySet()) {
            if (name.matches(NOT_SHARED)) {
                throw new InitRefusal(name + " is no setting that all members can share");
            }
        }
        return cluster.settings().isEmpty() ? "" : "# From kvd init set. Add settings of this"
                + " member alone at the end of the file.\n" + FileLines.of(cluster.settings())
                + "\n";
    }

    private String config(MemberEntry member, String firstStart) {
        String lists = cluster.issued().lists().isEmpty() ? ""
                : "client-crl-file: %s\npeer-crl-file: %s\n\n"
                        .formatted(file(member, "ca.crl"), file(member, "peer-ca.crl"));
        String server = file(member, "server.pem");
        String key = file(member, "server.key");
        return """
                # For kvd --config-file. The manual's configuration.md has more settings.
                name: %s
                data-dir: %s

                %s
                listen-client-urls: %s
                advertise-client-urls: %s
                client-transport-security:
                  cert-file: %s
                  key-file: %s
                  trusted-ca-file: %s
                  client-cert-auth: true

                listen-peer-urls: %s
                initial-advertise-peer-urls: %s
                peer-transport-security:
                  cert-file: %s
                  key-file: %s
                  trusted-ca-file: %s
                  client-cert-auth: true

                %s# The console asks for a password, and admits nobody until authentication is on.
                listen-admin-urls: %s
                admin-cert-file: %s
                admin-key-file: %s
                """.formatted(quote(member.name()),
                        quote(Path.of(cluster.dataDir(), member.name()).toString()), firstStart,
                        quote(member.listenUrl(cluster.clientPort())),
                        quote(member.url(cluster.clientPort())), server, key,
                        file(member, "ca.pem"), quote(member.listenUrl(cluster.peerPort())),
                        quote(member.url(cluster.peerPort())), file(member, "peer.pem"),
                        file(member, "peer.key"), file(member, "peer-ca.pem"),
                        lists + (member.isReplica() ? "replica: true\n\n" : "") + sharedSettings(),
                        quote(member.listenUrl(cluster.consolePort())), server, key);
    }

    private String file(MemberEntry member, String name) {
        return quote(cluster.installedFolder(member).resolve(name).toString());
    }
}
