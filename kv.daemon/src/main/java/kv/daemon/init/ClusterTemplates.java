package kv.daemon.init;

import com.google.gson.JsonPrimitive;
import java.nio.file.Path;

/// Generates the configuration files, scripts and instructions of `kvd init` for a cluster.
record ClusterTemplates(ClusterSettings cluster) {

    /// The script `enable-auth` in the administrator's folder.
    static final String ENABLE_AUTH = """
            #!/bin/sh
            # Adds the user root, asks for its password, and turns authentication on.
            run=$(dirname -- "$0")/run
            "$run" kvsh user get root >/dev/null 2>&1 || "$run" kvsh user add root || exit
            exec "$run" kvsh auth enable
            """;

    /// The configuration file of a founding member.
    String founderConfig(MemberAddress member) {
        return config(member, """
                # The founding members. These lines count only at the first start.
                initial-cluster: %s
                initial-cluster-token: %s
                """.formatted(quoteForYaml(cluster.joinMembers(one -> one.name() + "="
                        + one.url(cluster.peerPort()))), quoteForYaml(cluster.token())));
    }

    /// The configuration file of a new member that joins the existing members.
    String joinerConfig(MemberAddress member) {
        return config(member, """
                # The member adds itself at its first start, as root. join.pem lasts a week.
                join: %s
                join-cacert: %s
                join-cert: %s
                join-key: %s
                """.formatted(quoteForYaml(cluster.endpoints()), file(member, "ca.pem"),
                        file(member, "join.pem"), file(member, "join.key")));
    }

    private String config(MemberAddress member, String firstStart) {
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

                # The console asks for a password, and admits nobody until authentication is on.
                listen-admin-urls: %s
                admin-cert-file: %s
                admin-key-file: %s
                """.formatted(quoteForYaml(member.name()),
                        quoteForYaml(Path.of(cluster.dataDir(), member.name())), firstStart,
                        quoteForYaml(member.listenUrl(cluster.clientPort())),
                        quoteForYaml(member.url(cluster.clientPort())), server, key,
                        file(member, "ca.pem"), quoteForYaml(member.listenUrl(cluster.peerPort())),
                        quoteForYaml(member.url(cluster.peerPort())), file(member, "peer.pem"),
                        file(member, "peer.key"), file(member, "peer-ca.pem"),
                        quoteForYaml(member.listenUrl(cluster.consolePort())), server, key);
    }

    private String file(MemberAddress member, String name) {
        return quoteForYaml(cluster.installedFolder(member).resolve(name));
    }

    /// Quotes a value as a JSON string, which is also a valid YAML string.
    private static String quoteForYaml(Object value) {
        return new JsonPrimitive(value.toString()).toString();
    }

    /// The script `run` in the folder of a user.
    String userScript() {
        return """
                #!/bin/sh
                # Runs kvsh or etcdctl with the certificate in this folder, as in: ./run kvsh status
                here=$(dirname -- "$(readlink -f -- "$0")")
                export ETCDCTL_ENDPOINTS="${ETCDCTL_ENDPOINTS:-%s}"
                export ETCDCTL_CACERT="$here/ca.pem"
                export ETCDCTL_CERT="$here/user.pem" ETCDCTL_KEY="$here/user.key"
                [ $# -gt 0 ] || set -- kvsh
                exec "$@"
                """.formatted(cluster.endpoints());
    }

    /// The instructions for installing a member from its generated folder.
    String installInstructions(MemberAddress member, Path folder) {
        Path installed = cluster.installedFolder(member);
        return """
                Copy %1$s to %2$s on %3$s. With the Debian package, run there as root:
                     chown -R kvd: %2$s
                     echo ETCD_CONFIG_FILE=%4$s >>/etc/default/kvd
                     systemctl restart --no-block kvd
                   The data goes to %5$s, apart from what the package has founded.
                   Without the package, create that folder for the owner of the files, who runs:
                     kvd --config-file %4$s
                """.formatted(quoteForShell(folder), quoteForShell(installed),
                        member.hosts().getFirst(), quoteForShell(installed.resolve("kvd.yml")),
                        quoteForShell(Path.of(cluster.dataDir(), member.name())));
    }

    static String quoteForShell(Path path) {
        String text = path.toString();
        return text.matches("[\\w./:@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
