package kv.daemon.init;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.daemon.backup.restore.RestoreNotices;

/// The steps that make a new cluster from a backup, a snapshot or a surviving member.
record RecoverySteps(ShellCommands shell, Procedure procedure) {

    private static final String NEW_CLUSTER_RUNS = "The new cluster then takes writes that the old"
            + " data lacks,\nand clients remember its revisions.";
    private static final String BACKUP_NOTICE = """

            The recovery uses the backup if the backup has later writes. Add any credentials to both
            kvd recover commands. If the backup is lost, add --without-backup to both.""";

    /// @return the text that precedes the steps
    String restoring(RestoreSourceOptions source) throws IOException {
        ClusterDescription cluster = shell.cluster();
        List<MemberEntry> voters = cluster.voters();
        List<String> flags = source.flags(shell.now());
        String token = ClusterDescription.newToken();
        List<String> checks = new ArrayList<>();
        List<String> restores = new ArrayList<>();
        List<String> starts = new ArrayList<>();
        for (MemberEntry member : voters) {
            String restore = restoreCommand(member, source, flags) + " --initial-cluster "
                    + ShellCommands.quote(cluster.peers()) + " --initial-cluster-token " + token;
            checks.add(shell.dryRun(member, restore));
            restores.add(shell.writeData(member, restore));
            starts.add(member.equals(voters.getLast())
                    ? shell.finishRecovery(member) : shell.startWithData(member, false));
            procedure.install(member); // the machine may be new
        }
        source.snapshot().ifPresent(this::copySnapshot);
        procedure.afterCopying(Instruction.chained("""
                Check that each voter can restore the data. This step changes nothing. If a command
                asks for another moment or history, repeat kvd init restore. Add any other flag, or
                credentials, to every command here and to the restore commands below.""", checks));
        procedure.afterCopying(new Instruction("Stop all members, and move their data aside. If a"
                + " replica's machine is lost, ignore its error:",
                cluster.members().stream().map(shell::setDataAside).toList()));
        procedure.afterCopying(Instruction.chained("""
                Restore each voter. All voters must restore the same data, so do not add or change
                a --to-time, --to-revision or --to-index flag.""", restores));
        procedure.afterCopying(procedure.irreversible(new Instruction(
                "When all voters are restored, start them:", starts), NEW_CLUSTER_RUNS));
        guardWayBack(voters.getLast());
        procedure.wayBack().add(new Instruction("Put the old data back:",
                cluster.members().stream().map(shell::putDataBack).toList()));
        addResuming(cluster.members());
        addAccessSteps();
        for (MemberEntry replica : cluster.replicas()) {
            procedure.afterCopying(Instruction.of("Add the replica " + replica.name() + " again."
                    + " Run this command, and follow the printed steps:",
                    shell.replaceMember(replica)));
        }
        return source.explanation() + """
                To restore different data, repeat kvd init restore with --to-time, --to-revision,
                --to-index, --history or --snapshot.
                """ + prerequisites(source) + RestoreNotices.LOCKS + "\n";
    }

    private String prerequisites(RestoreSourceOptions source) throws IOException {
        ClusterDescription cluster = shell.cluster();
        String text = "";
        if (source.snapshot().isEmpty() && !shell.hasBackup(cluster.voters().getFirst())) {
            text += "Warning: the cluster has no backup-url. Give --snapshot FILE, or add a"
                    + " backup's URL to each\nkvd backup restore command.\n";
        }
        if (!cluster.replicas().isEmpty()) {
            text += "These steps need the voters' machines. If those machines are lost, run"
                    + " instead: " + shell.init("recover " + cluster.replicas().getFirst().name())
                    + "\n";
        }
        return text;
    }

    private String restoreCommand(MemberEntry member, RestoreSourceOptions source,
            List<String> flags) {
        List<Object> words = new ArrayList<>(flags);
        if (source.snapshot().isPresent()) {
            words.addAll(0, List.of("snapshot", "restore", snapshotCopy(member)));
        } else {
            words.addAll(0, List.of("backup", "restore"));
        }
        return words.stream().map(ShellCommands::quote).collect(Collectors.joining(" "))
                + " --config-file " + shell.installed(member, "kvd.yml");
    }

    private Path snapshotCopy(MemberEntry member) {
        return shell.aside(member, "snapshot").resolve("snapshot.db");
    }

    private void copySnapshot(Path file) {
        procedure.beforeCopying(new Instruction("Copy the snapshot to the voters:",
                shell.cluster().voters().stream()
                        .map(one -> shell.copyToNewFolder(file, one, snapshotCopy(one))).toList()));
    }

    private void guardWayBack(MemberEntry lastStarted) {
        procedure.wayBack().beforeUndo(Instruction.of("If this command says that the recovery is"
                + " finished, stop here:", shell.requireUnfinished(lastStarted)));
    }

    private void addResuming(List<MemberEntry> members) {
        procedure.wayBack().add(new Instruction("Start the stopped members. A member without data"
                + " is not started:", members.stream().map(shell::resume).toList()));
    }

    /// @return the text that precedes the steps
    String recovering(MemberEntry survivor, List<MemberEntry> others) throws IOException {
        String name = survivor.name();
        boolean hasBackup = shell.hasBackup(survivor);
        String flags = " --config-file " + shell.installed(survivor, "kvd.yml");
        procedure.beforeCopying(Instruction.of("Check the data of " + name + ". This step changes"
                + " nothing." + (hasBackup ? BACKUP_NOTICE : ""),
                shell.requireUnfinished(survivor) + " && " + shell.dryRun(survivor,
                        "recover --from " + ShellCommands.quote(shell.data(survivor)) + flags)));
        procedure.beforeCopying(new Instruction("""
                Shut off all other members. If a machine does not answer, cut its power or network.
                Keep their data directories, which may have the only copy of the latest writes.""",
                others.stream().map(shell::shutOff).toList()));
        procedure.beforeCopying(Instruction.of("Stop " + name + ", and move its data aside:",
                shell.setDataAside(survivor)));
        procedure.install(survivor);
        procedure.afterCopying(Instruction.of("Create a new cluster from the old data:",
                shell.writeData(survivor, "recover --from " + shell.oldData(survivor) + flags)));
        procedure.afterCopying(procedure.irreversible(Instruction.of(
                "Start " + name + ":", shell.finishRecovery(survivor)), NEW_CLUSTER_RUNS));
        guardWayBack(survivor);
        procedure.wayBack().expectStoppedMembers();
        procedure.wayBack().add(Instruction.of("Put the old data and files of " + name + " back:",
                shell.putDataBack(survivor) + " && " + shell.copyFolder(survivor)));
        addResuming(Stream.concat(Stream.of(survivor), others.stream()).toList());
        addAccessSteps();
        var ending = new StringBuilder("Next: give the applications the endpoint "
                + shell.cluster().endpoints() + ". Then add members, one at a time.\n");
        others.forEach(other -> ending.append("  ").append(shell.addMember(other)).append('\n'));
        procedure.endWith(ending.toString());
        return name + " is now the only member in the folder. The certificates of the other members"
                + " are revoked.\n" + RestoreNotices.LOCKS + "\n";
    }

    /// Older data has older users and passwords, and the console asks for no certificate.
    private void addAccessSteps() {
        List<String> deletions = shell.cluster().revokedUsers().stream()
                .map(user -> shell.kvsh("user delete " + user)).toList();
        if (!deletions.isEmpty()) {
            procedure.afterCopying(new Instruction("Delete the revoked users, because the restored"
                    + " data may still contain them.\nIgnore \"user name not found\":",
                    deletions));
        }
        procedure.afterCopying(Instruction.of("Old passwords may work again. Give root a new"
                + " password:", shell.kvsh("user passwd root")));
    }
}
