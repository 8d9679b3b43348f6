package kv.daemon.init;

import java.util.ArrayList;
import java.util.List;

/// The steps that found a cluster or change its members. Each method adds steps to the procedure,
/// and returns the text that precedes the steps.
record MemberSteps(ShellCommands shell, Procedure procedure) {

    String founding() {
        List<MemberEntry> members = shell.cluster().members();
        MemberEntry first = members.getFirst();
        List<String> starts = new ArrayList<>();
        for (MemberEntry member : members) {
            procedure.install(member);
            starts.add(shell.install(member, member.equals(members.getLast())));
        }
        procedure.beforeCopying(Instruction.chained("Check that the machines have no data under"
                + " these names. Any listed data\nbelongs to another cluster, whose certificates"
                + " the next step would overwrite:",
                members.stream().map(shell::requireNoData).toList()));
        procedure.afterCopying(new Instruction("Start the members. " + startNotice(first), starts));
        procedure.afterCopying(Instruction.of("Enable authentication. The command asks you to"
                + " choose a password for root:", shell.path("admin/enable-auth")));
        procedure.endWith("""
                Then log in as root at %s. The console's CA is %s.

                To go back at any step, delete the added line from /etc/default/kvd on each machine,
                and restart or disable the service. The new data and files stay there.
                """.formatted(
                        first.url(shell.cluster().consolePort()), shell.path("admin/ca.pem")));
        return "Wrote %s. Keep this folder safe: %s contains the private keys of the CAs.\n"
                .formatted(ShellCommands.quote(shell.root()), shell.path("authorities"));
    }

    private String startNotice(MemberEntry member) {
        return "%s stores its data in %s.\nWithout the Debian package, run: kvd --config-file %s"
                .formatted(member.name(), shell.data(member), shell.installed(member, "kvd.yml"));
    }

    String boringSslNotice() {
        return """
                The members use BoringSSL (tls-provider: boringssl), which accepts every certificate
                from kvd init. If you sign other certificates, such as with Ed25519 keys, first run:
                  %s
                """.formatted(shell.init("set tls-provider=auto"));
    }

    /// @param usedName whether an earlier member had this name, and so this data directory
    String joining(MemberEntry member, boolean usedName) {
        if (usedName) {
            procedure.beforeCopying(Instruction.of(member.name() + " must join without data. Stop"
                    + " the member, and move its old data aside:", shell.setDataAside(member)));
        }
        procedure.install(member);
        procedure.afterCopying(procedure.irreversible(Instruction.of("Start " + member.name()
                + " within a week, before its certificate for joining expires.\n"
                + startNotice(member), shell.install(member, false)),
                "Afterwards, use: " + shell.init("remove " + member.name())));
        procedure.endWith("A new member has no rate limits. If other members have any, the check"
                + " prints the commands to set them.\n");
        return "%s joins the cluster as a %s at its first start.\n"
                .formatted(member.name(), member.isReplica() ? "replica" : "voter");
    }

    String founderJoins(MemberEntry founder) {
        return """
                The new kvd.yml of %1$s only joins an existing cluster, so that %1$s cannot
                bootstrap a second cluster after losing its disk. If the cluster has never run,
                first start %1$s once with:
                  kvd --config-file %2$s
                """.formatted(founder.name(), shell.installed(founder, "founding.yml"));
    }

    String moving(MemberEntry former, MemberEntry member) {
        ClusterDescription cluster = shell.cluster();
        String endpoints = cluster.endpoints()
                .replace(member.url(cluster.clientPort()), former.url(cluster.clientPort()));
        procedure.beforeCopying(Instruction.of("Tell the cluster the new address:",
                shell.kvsh("--endpoints %s member update %s --peer-urls %s".formatted(
                        ShellCommands.quote(endpoints), member.name(),
                        ShellCommands.quote(member.url(cluster.peerPort()))))));
        procedure.beforeCopying(Instruction.of("Stop " + member.name() + ", and copy its data. If"
                + " both addresses are on one machine, ignore \"File exists\":",
                shell.shutOff(former) + " && " + shell.copyData(former, member)));
        procedure.install(member);
        procedure.afterCopying(procedure.irreversible(
                Instruction.of("Start " + member.name() + " at the new address:",
                        shell.startWithData(member, false)),
                "The data at the former address is then outdated: delete it\nbefore you ever move "
                        + member.name() + " back."));
        procedure.wayBack().expectStoppedMembers();
        procedure.wayBack().add(Instruction.of("Start " + member.name() + " at its former address."
                + " If the new address is another machine,\ndelete the copy of the data there, so"
                + " that a later move cannot use it:",
                shell.copyFolder(former) + " && " + shell.resume(former)));
        return """
                %s moves with its data. If the member has never run, only copy the files.
                kvd init check then prints the command that starts the member for the first time.
                """.formatted(member.name());
    }

    String removing(MemberEntry member) {
        String name = member.name();
        procedure.beforeCopying(procedure.irreversible(Instruction.of("If the cluster still lists "
                + name + ", remove and stop that member. If its machine is lost, ignore the SSH"
                + " error:", shell.kvsh("member remove " + name) + " && " + shell.shutOff(member)),
                "A removed member can only join again as a new member."));
        String revoked = "Revoked the old certificates of " + name + ".\n";
        if (member.isReplica() || shell.cluster().voters().size() > 1) {
            return revoked;
        }
        return revoked + "If " + name + " is lost, the other voter has no quorum for the removal:"
                + " see \"Lost quorum\" in docs/recovery.md.\n";
    }
}
