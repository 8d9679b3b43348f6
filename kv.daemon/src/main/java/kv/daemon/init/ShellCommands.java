package kv.daemon.init;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;

/// Builds the command lines that the operator pastes. They reach a member's machine as root over
/// SSH, and expect the user and the service of the Debian package there.
///
/// @param now becomes part of the name of a data directory that is set aside
record ShellCommands(Path root, ClusterDescription cluster, Instant now) {

    static final Path PACKAGE_DATA_DIR = Path.of("/var/lib/kvd");

    /// Compares contents, since a new file can have the size and the second of the former file.
    /// Follows symbolic links, whose targets the other machine does not have.
    private static final String RSYNC = "rsync -acsL --mkpath --chown kvd: ";

    /// A command line for this folder, since the default folder may hold another cluster.
    String init(String arguments) {
        return "kvd init " + arguments
                + (root.equals(ClusterFolder.DEFAULT_ROOT) ? "" : " --dir " + quote(root));
    }

    String addMember(MemberEntry member) {
        return init("member " + member.name() + "=" + String.join(",", member.hosts())
                + (member.isReplica() ? " --replica" : ""));
    }

    String replaceMember(MemberEntry member) {
        return addMember(member) + " --replaces " + member.name();
    }

    String kvsh(String arguments) {
        return path("admin/run") + " kvsh " + arguments;
    }

    /// Whether the members read their files from the folder itself, as in a trial on one machine.
    boolean runsInFolder() {
        return Path.of(cluster.configDir()).normalize()
                .equals(root.resolve("members").toAbsolutePath().normalize());
    }

    String copyFiles(MemberEntry member, Collection<String> names) {
        return "(cd " + path(ClusterDescription.memberFolder(member.name())) + " && " + RSYNC
                + String.join(" ", names) + " "
                + remotePath(member, cluster.installedFolder(member) + "/") + ")";
    }

    String copyFolder(MemberEntry member) {
        return copy(root.resolve(ClusterDescription.memberFolder(member.name())), member,
                cluster.configDir() + "/");
    }

    String copy(Path source, MemberEntry member, String target) {
        // rsync would take a colon for the end of a host, and a leading dash for a flag.
        Path local = source.toString().matches("-.*|.*:.*") ? source.toAbsolutePath() : source;
        return RSYNC + quote(local) + " " + remotePath(member, target);
    }

    private static String remotePath(MemberEntry member, String path) {
        String host = member.hosts().getFirst();
        return quote("root@" + (host.contains(":") ? "[" + host + "]" : host) + ":" + path);
    }

    /// Makes the service use the member's configuration, and starts the service.
    ///
    /// @param waits whether the command returns only when the member serves, which needs a quorum
    String install(MemberEntry member, boolean waits) {
        return ssh(member, createData(member) + configureAndStart(member, waits));
    }

    /// Like [#install], but fails without data, with which a founder would start an empty cluster.
    String startWithData(MemberEntry member, boolean waits) {
        return ssh(member, "ls -d " + quote(data(member).resolve("member")) + " && "
                + configureAndStart(member, waits));
    }

    private String configureAndStart(MemberEntry member, boolean waits) {
        return "echo " + quote("ETCD_CONFIG_FILE=" + installed(member, "kvd.yml"))
                + " >>/etc/default/kvd && systemctl enable kvd && systemctl restart "
                + (waits ? "kvd" : "--no-block kvd");
    }

    /// Elsewhere than in the package's directory, the user kvd may be unable to create a folder.
    private String createData(MemberEntry member) {
        return Path.of(cluster.dataDir()).equals(PACKAGE_DATA_DIR) ? ""
                : "install -d -o kvd -m 700 " + quote(data(member)) + " && ";
    }

    String restart(MemberEntry member) {
        return ssh(member, "systemctl restart kvd");
    }

    String shutOff(MemberEntry member) {
        return ssh(member, "systemctl disable --now kvd");
    }

    /// Stops the member and renames its data. A repetition cannot overwrite the renamed data.
    String setDataAside(MemberEntry member) {
        return ssh(member, "systemctl disable --now kvd && if [ -e %1$s ]; then mv -T %1$s %2$s; fi"
                .formatted(quote(data(member)), oldData(member)));
    }

    String oldData(MemberEntry member) {
        return quote(data(member) + ".old-"
                + now.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", ""));
    }

    /// Fails if the target exists, as when both addresses belong to one machine.
    String copyData(MemberEntry former, MemberEntry member) {
        String data = quote(data(member));
        return ssh(former, "tar -C " + data + " -cf - .") + " | ssh root@"
                + member.hosts().getFirst() + " " + quote("mkdir -p " + quote(cluster.dataDir())
                        + " && mkdir " + data + " && tar -C " + data + " -xf -");
    }

    /// Runs a command of kvd that writes the member's data directory.
    String writeData(MemberEntry member, String arguments) {
        return ssh(member, createData(member) + "cd / && runuser -u kvd -- kvd " + arguments);
    }

    /// With `-n`, ssh does not swallow the lines that were pasted after it.
    static String ssh(MemberEntry member, String command) {
        return "ssh -n root@" + member.hosts().getFirst() + " " + quote(command);
    }

    String path(String below) {
        return quote(root.resolve(below));
    }

    String installed(MemberEntry member, String file) {
        return quote(cluster.installedFolder(member).resolve(file));
    }

    Path data(MemberEntry member) {
        return Path.of(cluster.dataDir(), member.name());
    }

    /// Quotes a word for the shell.
    static String quote(Object word) {
        String text = word.toString();
        return text.matches("[\\w./:@=,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
