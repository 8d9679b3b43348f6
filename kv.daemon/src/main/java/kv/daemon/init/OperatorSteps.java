package kv.daemon.init;

import static kv.daemon.init.ClusterDescription.ROOT;
import static kv.daemon.init.ClusterDescription.memberFolder;
import static kv.daemon.init.ClusterDescription.userFolder;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.daemon.init.IssuedCertificates.Step;

/// The instructions that the commands print.
record OperatorSteps(Path root, ClusterDescription cluster) {

    String founding() {
        MemberEntry first = cluster.members().getFirst();
        return """
                Wrote %s. Keep it safe: %s has the keys that sign all certificates.

                1. Install each member, such as %s.
                   %s
                2. Turn authentication on. This asks for the password of root:
                     %s

                3. Log in as root at %s, whose certificate %s has signed.
                """.formatted(quote(root), path("authorities"), first.name(), installing(first),
                        path("admin/enable-auth"), first.url(cluster.consolePort()),
                        path("admin/ca.pem"));
    }

    String boringSslNotice() {
        return """

                The members use BoringSSL (tls-provider: boringssl), which accepts every certificate
                from kvd init. If you sign other certificates, such as with Ed25519 keys, first run:
                \s\s""" + init("set tls-provider=auto");
    }

    private String installing(MemberEntry member) {
        return """
                Copy %1$s to %2$s on %3$s. With the Debian package, run there as root:
                     chown -R kvd: %2$s
                     echo ETCD_CONFIG_FILE=%4$s >>/etc/default/kvd
                     systemctl restart --no-block kvd
                   The data goes to %5$s, apart from what the package has founded.
                   Without the package, create that folder for the owner of the files, who runs:
                     kvd --config-file %4$s
                """.formatted(path(memberFolder(member.name())), installed(member, ""),
                        member.hosts().getFirst(), installed(member, "kvd.yml"),
                        data(member.name()));
    }

    String joining(MemberEntry member) {
        return "Start " + member.name() + " within a week, and it joins the cluster.\n   "
                + installing(member);
    }

    String founderJoins(MemberEntry founder) {
        return """
                The new kvd.yml of %1$s founds no second cluster if its disk is lost. If the cluster
                has never run, first start %1$s once with:
                  kvd --config-file %2$s
                """.formatted(founder.name(), installed(founder, "founding.yml"));
    }

    String moving(MemberEntry former, MemberEntry member) {
        return """
                1. If the cluster has run, tell it the new address:
                     %s kvsh --endpoints %s member update %s --peer-urls %s
                2. Stop %3$s, and take %s along to the new machine.
                3.\s""".formatted(path("admin/run"), quote(cluster.endpoints().replace(
                                member.url(cluster.clientPort()),
                                former.url(cluster.clientPort()))), member.name(),
                        quote(member.url(cluster.peerPort())), data(member.name()))
                + installing(member);
    }

    String removing(String name) {
        String alone = cluster.voters().size() > 1 ? "" : "If it is a voter and is lost, the other"
                + " has no quorum for that: see \"Lost quorum\" in docs/recovery.md.\n";
        return """
                Revoked the former certificates of %1$s. If the cluster still lists it, first run:
                  %2$s kvsh member remove %1$s
                %4$sThen copy the files below. If %3$s still exists, move it away.
                """.formatted(name, path("admin/run"), data(name), alone);
    }

    String newUser(String name) {
        return """
                Wrote %s. The cluster must know the user too, and give it roles:
                  %s kvsh user add %s
                That asks for a password, which the console and the JSON gateway need. For a
                program that uses only the certificate, add --no-password: it can never get one.
                """.formatted(path(userFolder(name)), path("admin/run"), name);
    }

    /// @param user whether a user other than root has lost its key
    String revoking(String name, boolean user) {
        List<String> steps = new ArrayList<>();
        if (cluster.member(name).isPresent()) {
            steps.add("Copy the new keys and certificates to " + name + ", and wait two seconds.");
        }
        if (name.equals(ROOT)) {
            steps.add("Give " + path("admin") + ", which has a new key, to all who act as root.");
        }
        steps.add("Copy the lists (.crl) to every member. Only they shut the former keys out.");
        if (name.equals(ROOT)) {
            steps.add("Check the users, roles and members, and change the password:\n     "
                    + path("admin/run") + " kvsh user passwd root");
        }
        if (user) {
            steps.add("""
                    The console needs only a password. So if the user leaves, also run:
                         %s kvsh user delete %s
                       If it stays, give it a new key with: %s"""
                    .formatted(path("admin/run"), name, init("user " + name).strip()));
        }
        return "Revoked the certificates of " + name + ".\n" + IntStream.range(0, steps.size())
                .mapToObj(i -> i + 1 + ". " + steps.get(i) + "\n").collect(Collectors.joining());
    }

    String uncertainty() {
        return !cluster.issued().isIncomplete() ? "" : """
                kvd 0.6.0 kept no record, so a certificate that was renewed or moved away may still
                work. For a key of that time, only a new authority is certain:\s"""
                + init("authority");
    }

    String after(Step step) {
        return switch (step) {
            case TRUST -> """
                    The files now trust the new authorities beside the old ones. Install them at
                    every member and client, and restart clients that read ca.pem only once.
                    """ + next(Step.ISSUE);
            case ISSUE -> """
                    All members and users have new keys from the new authorities. Install them
                    everywhere, and restart clients that read their key only once.
                    """ + next(Step.DROP);
            case DROP -> """
                    The files no longer trust the old authorities. Install them everywhere.
                    Next: restart one member after the other, which ends the open connections of old
                    keys. Each time, wait until kvsh status says Healthy.
                    """;
        };
    }

    String next(Step step) {
        return "Next: " + init("authority " + step.name().toLowerCase(Locale.ROOT));
    }

    /// A command line for this folder, since the default one may hold another cluster.
    String init(String arguments) {
        return "kvd init " + arguments
                + (root.equals(ClusterFolder.DEFAULT_ROOT) ? "" : " --dir " + quote(root)) + "\n";
    }

    /// @param command the words after `kvd` that say what to restore
    String restoring(List<String> command) {
        String token = ClusterDescription.newToken();
        String words = command.stream().map(OperatorSteps::quote).collect(Collectors.joining(" "));
        var commands = new StringBuilder();
        for (MemberEntry member : cluster.voters()) {
            commands.append("""
                       On %s:
                         kvd %s --config-file %s --initial-cluster %s --initial-cluster-token %s
                    """.formatted(member.hosts().getFirst(), words, installed(member, "kvd.yml"),
                            quote(cluster.peers()), token));
        }
        return """
                To restore something else, repeat kvd init restore with --to-time, --to-revision,
                --to-index, --history or --snapshot.

                1. Stop all members, and move their data directories away.
                2. Restore each member as the owner of its files. Do not add or change a moment in
                   a command. If the first restore asks for another flag, give it to all members.
                %s3. When all members are restored, start them, and wait until kvsh status says
                   Healthy.
                """.formatted(commands) + cluster.replicas().stream().map(replica -> "Then: "
                        + init(adding(replica) + " --replaces " + replica.name()))
                        .collect(Collectors.joining());
    }

    String recovering(MemberEntry survivor, List<MemberEntry> others) {
        return """
                1. Shut off all other members, and keep their data directories.
                2. Stop %1$s, and copy the files below.
                3. On its machine, run as the owner of its files:
                     mv -T %2$s %2$s.old
                     kvd recover --from %2$s.old --config-file %3$s
                4. Start %1$s. Then add the other members, each with an empty data directory:
                """.formatted(survivor.name(), data(survivor.name()),
                        installed(survivor, "kvd.yml")) + others.stream()
                        .map(other -> "     " + init(adding(other))).collect(Collectors.joining());
    }

    private static String adding(MemberEntry member) {
        return "member " + member.name() + "=" + String.join(",", member.hosts())
                + (member.isReplica() ? " --replica" : "");
    }

    /// Says where the changed files go, and who must restart to use them.
    String copies(Set<String> changed, List<MemberEntry> restarts) {
        var text = new StringBuilder();
        for (MemberEntry member : cluster.members()) {
            text.append(copy(changed, memberFolder(member.name()),
                    installed(member, "") + " on " + member.hosts().getFirst()));
        }
        cluster.users().forEach(user ->
                text.append(copy(changed, userFolder(user), "the user " + user)));
        if (text.isEmpty()) {
            return "No file has changed.\n";
        }
        return "\nFiles to copy:\n" + text + (restarts.isEmpty()
                ? "A running member needs no restart to use them.\n"
                : "Then restart these members, one at a time: " + restarts.stream()
                        .map(MemberEntry::name).collect(Collectors.joining(", ")) + "\n");
    }

    private String copy(Set<String> changed, String folder, String target) {
        String names = changed.stream().filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1)).collect(Collectors.joining(" "));
        return names.isEmpty() ? "" : "  " + path(folder) + " to " + target + ": " + names + "\n";
    }

    String conflict(String path) {
        return """
                Warning: %s was edited by hand, and is NOT up to date. Before you copy it,
                take over the changes from %s, and delete that file.
                """.formatted(path(path), path(path + ".new"));
    }

    static String expiry(Path file, X509Certificate certificate, boolean revoked) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration left = Duration.between(Instant.now(), end);
        String state = left.isNegative() ? "expired" : "in " + left.toDays() + " days";
        return "%s  %-13s %s\n".formatted(end, revoked ? "revoked" : state, file);
    }

    private String path(String below) {
        return quote(root.resolve(below));
    }

    private String installed(MemberEntry member, String file) {
        return quote(cluster.installedFolder(member).resolve(file));
    }

    private String data(String member) {
        return quote(Path.of(cluster.dataDir(), member));
    }

    /// Quotes a word for the shell.
    private static String quote(Object word) {
        String text = word.toString();
        return text.matches("[\\w./:@=,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
