package kv.daemon.init;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The steps that make a new cluster from a backup, a snapshot or a surviving member.
record RecoverySteps(ShellCommands shell, Procedure procedure) {

    /// @return the text that precedes the steps
    String restoring(RestoreSourceOptions source) {
        ClusterDescription cluster = shell.cluster();
        List<MemberEntry> voters = cluster.voters();
        String token = ClusterDescription.newToken();
        List<String> copies = new ArrayList<>();
        List<String> restores = new ArrayList<>();
        List<String> starts = new ArrayList<>();
        for (MemberEntry member : voters) {
            String copy = shell.data(member) + "-" + token + ".db";
            source.snapshot().ifPresent(file -> copies.add(shell.copy(file, member, copy)));
            String words = source.command(shell.now(), copy).stream().map(ShellCommands::quote)
                    .collect(Collectors.joining(" "));
            restores.add(shell.writeData(member, words + " --config-file "
                    + shell.installed(member, "kvd.yml") + " --initial-cluster "
                    + ShellCommands.quote(cluster.peers()) + " --initial-cluster-token " + token));
            starts.add(shell.startWithData(member, member.equals(voters.getLast())));
            procedure.install(member); // the machine may be new
        }
        if (!copies.isEmpty()) {
            procedure.beforeCopying(new Instruction("Copy the snapshot to the voters:", copies));
        }
        procedure.beforeCopying(new Instruction("Stop all members, and move their data aside:",
                cluster.members().stream().map(shell::setDataAside).toList()));
        procedure.afterCopying(Instruction.chained("""
                Restore each voter. All voters must restore the same data, so do not add or change
                a --to-time, --to-revision or --to-index flag. If the first restore asks for any
                other flag or for credentials, make the same addition to every command.""",
                restores));
        procedure.afterCopying(new Instruction("When all voters are restored, start them:",
                starts));
        addAccessSteps();
        for (MemberEntry replica : cluster.replicas()) {
            procedure.afterCopying(Instruction.of("Add the replica " + replica.name() + " again."
                    + " Run this command, and follow the printed steps:",
                    shell.replaceMember(replica)));
        }
        return source.explanation() + """
                To restore different data, repeat kvd init restore with --to-time, --to-revision,
                --to-index, --history or --snapshot.
                """;
    }

    /// @return the text that precedes the steps
    String recovering(MemberEntry survivor, List<MemberEntry> others) {
        String name = survivor.name();
        procedure.beforeCopying(new Instruction("""
                Shut off all other members. If a machine does not answer, cut its power or network.
                Keep their data directories, which may have the only copy of the latest writes.""",
                others.stream().map(shell::shutOff).toList()));
        procedure.beforeCopying(Instruction.of("Stop " + name + ", and move its data aside:",
                shell.setDataAside(survivor)));
        procedure.install(survivor);
        procedure.afterCopying(Instruction.of("Create a new cluster from the old data:",
                shell.writeData(survivor, "recover --from " + shell.oldData(survivor)
                        + " --config-file " + shell.installed(survivor, "kvd.yml"))));
        procedure.afterCopying(
                Instruction.of("Start " + name + ":", shell.startWithData(survivor, true)));
        addAccessSteps();
        var ending = new StringBuilder("Next: give the applications the endpoint "
                + shell.cluster().endpoints() + ". Then add members, one at a time.\n");
        others.forEach(other -> ending.append("  ").append(shell.addMember(other)).append('\n'));
        procedure.endWith(ending.toString());
        return name + " is now the only member in the folder. The certificates of the other members"
                + " are revoked.\n";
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
