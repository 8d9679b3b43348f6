package kv.daemon.init;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Collects the steps of one command, and prints them in their order: the check of the settings,
/// the preparation, the copying of changed files, a rolling restart, the remaining steps, the check
/// of the result, and the [WayBack].
final class Procedure {

    private final ShellCommands shell;
    private final WayBack wayBack;
    private final List<Instruction> beforeCopying = new ArrayList<>();
    private final List<Instruction> afterCopying = new ArrayList<>();
    private final Set<String> installed = new HashSet<>();
    private final Set<String> restarts = new HashSet<>();
    private final Set<String> copiedPaths = new HashSet<>();
    private String ending = "";

    Procedure(ShellCommands shell) {
        this.shell = shell;
        wayBack = new WayBack(shell);
    }

    WayBack wayBack() {
        return wayBack;
    }

    /// Marks the first step that cannot be undone.
    ///
    /// @param afterwards says why, or what the operator can still do
    Instruction irreversible(Instruction step, String afterwards) {
        wayBack.endsAt(step, afterwards);
        return step;
    }

    void copyingIsIrreversible(String afterwards) {
        wayBack.endsAtCopying(afterwards);
    }

    void beforeCopying(Instruction step) {
        beforeCopying.add(step);
    }

    void afterCopying(Instruction step) {
        afterCopying.add(step);
    }

    /// Gives a member its whole folder and no restart, because a later step starts the member.
    void install(MemberEntry member) {
        installed.add(member.name());
    }

    void restart(MemberEntry member) {
        restarts.add(member.name());
    }

    /// A member must use its new keys before the other members refuse its former keys.
    void copyKeysFirst(MemberEntry member) {
        List<String> names = List.of("peer.key", "peer.pem", "server.key", "server.pem");
        for (String name : names) {
            copiedPaths.add(ClusterDescription.memberFolder(member.name()) + "/" + name);
        }
        if (!shell.runsInFolder()) {
            beforeCopying(Instruction.of("Copy the new keys to " + member.name() + ":",
                    shell.copyFiles(member, names) + " && sleep 2"));
        }
    }

    /// @param text says what follows after the check
    void endWith(String text) {
        ending = text;
    }

    /// @param changed the paths of the changed files, below the folder
    String text(Set<String> changed) {
        List<Instruction> steps = new ArrayList<>();
        addSettingsCheck(steps);
        steps.addAll(beforeCopying);
        Optional<Instruction> copying = copying(changed);
        copying.ifPresent(steps::add);
        addRestarts(steps);
        steps.addAll(afterCopying);
        if (!changed.isEmpty()) {
            addUserFiles(steps, changed);
        }
        steps.add(Instruction.of("Check the result:", shell.init("check")));
        String text = Instruction.numbered(steps);
        String prerequisites = !text.contains("root@") ? "" : """
                Run these commands on this machine, one step at a time, and stop if a step fails.
                They need rsync, SSH access as root, and this version's Debian package on the
                members. For other setups, see "Other installations" in docs/reference/init.md.
                """;
        return "\n" + prerequisites + text + ending + wayBack.text(steps, copying);
    }

    /// Covers each member that a later step starts or restarts.
    private void addSettingsCheck(List<Instruction> steps) {
        List<String> commands = shell.cluster().members().stream()
                .filter(one -> installed.contains(one.name()) || restarts.contains(one.name()))
                .map(shell::checkConfig).toList();
        if (!commands.isEmpty()) {
            steps.add(Instruction.chained("Check the settings on the members' machines. This step"
                    + " changes nothing:", commands));
        }
    }

    private Optional<Instruction> copying(Set<String> changed) {
        List<String> commands = new ArrayList<>();
        for (MemberEntry member : shell.cluster().members()) {
            List<String> names = namesIn(ClusterDescription.memberFolder(member.name()), changed);
            if (installed.contains(member.name())) {
                commands.add(shell.copyFolder(member));
            } else if (!names.isEmpty()) {
                commands.add(shell.copyFiles(member, names));
            }
        }
        return commands.isEmpty() || shell.runsInFolder() ? Optional.empty()
                : Optional.of(new Instruction("Copy the files to the members:", commands));
    }

    private void addRestarts(List<Instruction> steps) {
        List<String> names = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (MemberEntry member : shell.cluster().members()) {
            if (restarts.contains(member.name()) && !installed.contains(member.name())) {
                names.add(member.name());
                commands.add(shell.restart(member));
            }
        }
        if (!names.isEmpty()) {
            steps.add(Instruction.chained("If kvsh status says Healthy, restart these members, one"
                    + " at a time: " + String.join(", ", names), commands));
        }
    }

    private void addUserFiles(List<Instruction> steps, Set<String> changed) {
        var lines = new StringBuilder();
        for (String user : shell.cluster().users()) {
            String folder = ClusterDescription.userFolder(user);
            List<String> names = namesIn(folder, changed);
            if (!names.isEmpty()) {
                lines.append("\n%s to the user %s: %s"
                        .formatted(shell.path(folder), user, String.join(" ", names)));
            }
        }
        if (!lines.isEmpty()) {
            steps.add(Instruction.of("Send each remote user only that user's files. Restart"
                    + " clients that read the files only at startup." + lines));
        }
    }

    private List<String> namesIn(String folder, Set<String> changed) {
        return changed.stream()
                .filter(path -> path.startsWith(folder + "/") && !copiedPaths.contains(path))
                .map(path -> path.substring(folder.length() + 1)).sorted().toList();
    }
}
