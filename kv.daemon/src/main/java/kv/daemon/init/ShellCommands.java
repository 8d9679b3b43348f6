package kv.daemon.init;

import java.io.IOException;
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
    /// The receiver runs as the member's user, because the rsync of macOS has no `--chown`.
    private static final String RSYNC = "rsync -acL --rsync-path='runuser -u kvd -- rsync' ";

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
        return "(cd " + path(ClusterDescription.memberFolder(member.name())) + " && "
                + rsync(String.join(" ", names), member, cluster.installedFolder(member) + "/")
                + ")";
    }

    String copyFolder(MemberEntry member) {
        return ssh(member, createFolder(cluster.installedFolder(member))) + " && "
                + rsync(localPath(root.resolve(ClusterDescription.memberFolder(member.name()))),
                        member, cluster.configDir() + "/");
    }

    /// Copies a file into a new folder of the member's user.
    String copyToNewFolder(Path source, MemberEntry member, Path target) {
        return ssh(member, createFolder(target.getParent())) + " && "
                + rsync(localPath(source), member, target.toString());
    }

    /// rsync would take a colon for the end of a host, and a leading dash for a flag.
    private static String localPath(Path path) {
        return quote(path.toString().matches("-.*|.*:.*") ? path.toAbsolutePath() : path);
    }

    /// Without `-s`, an older rsync gives the target to a shell. The rsync of macOS lacks `-s`.
    private static String rsync(String sources, MemberEntry member, String target) {
        String host = member.hosts().getFirst();
        return RSYNC + (quote(target).equals(target) ? "" : "-s ") + sources + " "
                + quote("root@" + (host.contains(":") ? "[" + host + "]" : host) + ":" + target);
    }

    /// Unlike `mkdir -p`, `install` makes missing parents readable whatever the umask is.
    private static String createFolder(Path folder) {
        return "install -d -o kvd -m 700 " + quote(folder);
    }

    /// Checks the folder's configuration on the member's machine, without installing the file.
    String checkConfig(MemberEntry member) {
        return sshWithInput(member, asKvd("check-config --stdin")) + " <" + quote(config(member));
    }

    /// Whether the member has a backup, from the shared settings or from a line of its own.
    boolean hasBackup(MemberEntry member) throws IOException {
        return WrittenFiles.read(config(member)).lines()
                .anyMatch(line -> line.matches("[\"']?backup-url\\b.*"));
    }

    private Path config(MemberEntry member) {
        return root.resolve(ClusterDescription.memberFolder(member.name()), "kvd.yml");
    }

    /// Fails, and lists the data, if the member has any data, also data that was set aside.
    String requireNoData(MemberEntry member) {
        return ssh(member, hasNoData(member));
    }

    private String hasNoData(MemberEntry member) {
        return "! ls -d %1$s/member* %1$s/old %1$s.old* 2>/dev/null | grep ."
                .formatted(quote(data(member)));
    }

    /// Makes the service use the member's configuration, and starts the service.
    ///
    /// @param waits whether the command returns only when the member serves, which needs a quorum
    String install(MemberEntry member, boolean waits) {
        return ssh(member, createData(member) + configureAndStart(member, waits));
    }

    /// Like [#install], but fails without data, with which a founder would start an empty cluster.
    String startWithData(MemberEntry member, boolean waits) {
        return ssh(member, hasData(member) + " && " + configureAndStart(member, waits));
    }

    /// Starts a recovered member, and then leaves a note in its old data for [#requireUnfinished].
    String finishRecovery(MemberEntry member) {
        return ssh(member, hasData(member) + " && " + configureAndStart(member, true)
                + " && echo This recovery is finished. >" + finishedNote(member));
    }

    /// Fails, and prints the note, after [#finishRecovery]. Works also if the member is stopped.
    String requireUnfinished(MemberEntry member) {
        return ssh(member, "! cat " + finishedNote(member) + " 2>/dev/null");
    }

    private String finishedNote(MemberEntry member) {
        return quote(aside(member, "old").resolve("recovered.txt"));
    }

    /// Like [#startWithData], but does nothing without data.
    String startIfData(MemberEntry member) {
        return ssh(member,
                "if " + hasData(member) + "; then " + configureAndStart(member, false) + "; fi");
    }

    /// Like [#install], but fails if the member has only data that was set aside.
    String installUnlessSetAside(MemberEntry member) {
        return ssh(member, "{ [ -d %s ] || %s; } && ".formatted(
                quote(data(member).resolve("member")), hasNoData(member))
                + createData(member) + configureAndStart(member, false));
    }

    /// Reverses [#shutOff]. Leaves a running member alone, and fails without data.
    String resume(MemberEntry member) {
        return ssh(member,
                hasData(member) + " && systemctl enable kvd && systemctl start --no-block kvd");
    }

    private String hasData(MemberEntry member) {
        return "ls -d " + quote(data(member).resolve("member"));
    }

    private String configureAndStart(MemberEntry member, boolean waits) {
        return "echo " + quote("ETCD_CONFIG_FILE=" + installed(member, "kvd.yml"))
                + " >>/etc/default/kvd && systemctl enable kvd && systemctl restart "
                + (waits ? "kvd" : "--no-block kvd");
    }

    /// Elsewhere than in the package's directory, the user kvd may be unable to create a folder.
    private String createData(MemberEntry member) {
        return Path.of(cluster.dataDir()).equals(PACKAGE_DATA_DIR) ? ""
                : createFolder(data(member)) + " && ";
    }

    String restart(MemberEntry member) {
        return ssh(member, "systemctl restart kvd");
    }

    String log(MemberEntry member) {
        return ssh(member, "journalctl -u kvd -n 20");
    }

    String shutOff(MemberEntry member) {
        return ssh(member, "systemctl disable --now kvd");
    }

    /// Stops the member and renames its data. A repetition cannot overwrite the renamed data.
    /// Without data, an empty directory records the step for [#putDataBack] and [#requireNoData].
    String setDataAside(MemberEntry member) {
        return ssh(member, "systemctl disable --now kvd && "
                + "if [ -e %1$s ]; then mv -T %1$s %2$s; else %3$s; fi".formatted(
                        quote(data(member)), oldData(member), createFolder(aside(member, "old"))));
    }

    /// Reverses [#setDataAside], if that command has run. Keeps any new data under another name,
    /// which has the shell's process ID, because the steps may be tried and called off again.
    String putDataBack(MemberEntry member) {
        return ssh(member, ("if [ -e %2$s ]; then systemctl disable --now kvd && { [ ! -e %1$s ] ||"
                + " mv -T %1$s %3$s-$$; } && mv -T %2$s %1$s; fi").formatted(
                        quote(data(member)), oldData(member), quote(aside(member, "abandoned"))));
    }

    String oldData(MemberEntry member) {
        return quote(aside(member, "old"));
    }

    /// A directory beside the member's data, for this procedure alone.
    Path aside(MemberEntry member, String use) {
        return Path.of(data(member) + "." + use + "-"
                + now.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", ""));
    }

    /// Fails if the target exists, as when both addresses belong to one machine.
    String copyData(MemberEntry former, MemberEntry member) {
        String data = quote(data(member));
        return ssh(former, "tar -C " + data + " -cf - .") + " | "
                + sshWithInput(member, "umask 022 && mkdir -p " + quote(cluster.dataDir())
                        + " && mkdir -m 700 " + data + " && tar -C " + data + " -xf -");
    }

    /// Runs a command of kvd that writes the member's data directory.
    String writeData(MemberEntry member, String arguments) {
        return ssh(member, createData(member) + asKvd(arguments));
    }

    /// Checks whether [#writeData] would succeed.
    String dryRun(MemberEntry member, String arguments) {
        return ssh(member, asKvd(arguments + " --dry-run"));
    }

    private static String asKvd(String arguments) {
        return "cd / && runuser -u kvd -- kvd " + arguments;
    }

    private static String sshWithInput(MemberEntry member, String command) {
        return "ssh root@" + member.hosts().getFirst() + " " + quote(command);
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
