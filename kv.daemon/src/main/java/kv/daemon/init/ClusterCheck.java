package kv.daemon.init;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.spi.client.ClientProvider;
import kv.daemon.init.ClusterProbe.Answer;
import kv.daemon.init.IssuedCertificates.Step;
import kv.member.loop.Clock;

/// Runs `kvd init check`, which compares the running cluster with the folder.
record ClusterCheck(ShellCommands shell, ClientProvider clients, PrintStream out) {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Pattern ADVERTISED_HOST =
            Pattern.compile("(?m)^advertise-client-urls: \"https://([^\",]+):\\d+\"");
    private static final String NOT_CHECKED = """
            Not checked: the clients' files, passwords and roles, which data a restore has brought
            back, and former members that cannot be reached from here.
            """;

    /// @param wait how long a failed comparison is repeated, while members start or load files
    /// @return whether the cluster matches the folder
    boolean run(Duration wait) throws IOException {
        requireCompleteFolder();
        ClusterDescription cluster = shell.cluster();
        List<MemberEntry> asked = new ArrayList<>(cluster.members());
        asked.addAll(formerMembers());
        var probe = new ClusterProbe(clients, shell.root(), cluster.clientPort());
        long deadlineNs = Clock.SYSTEM.nowNs() + wait.toNanos();
        List<Answer> answers = probe.askAll(asked);
        List<Instruction> problems = ClusterComparison.problems(shell, answers);
        if (!problems.isEmpty() && deadlineNs - Clock.SYSTEM.nowNs() > 0) {
            out.println("Waiting up to " + wait.toSeconds() + " s for the members...");
        }
        while (!problems.isEmpty() && deadlineNs - Clock.SYSTEM.nowNs() > 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            answers = probe.askAll(asked);
            problems = ClusterComparison.problems(shell, answers);
        }
        if (problems.isEmpty()) {
            out.println("The cluster matches the folder: members, certificates, revocations,"
                    + " settings and users.");
            if (cluster.issued().lastStep() != Step.DROP) {
                out.print("The old CAs are still trusted. " + new CertificateSteps(
                        shell, new Procedure(shell)).next(cluster.issued().nextStep()));
            }
        } else {
            out.println("The cluster differs from the folder.\n" + Instruction.numbered(problems)
                    + "Then repeat: " + shell.init("check"));
            offerUndo(answers);
        }
        out.print(NOT_CHECKED);
        return problems.isEmpty();
    }

    private void offerUndo(List<Answer> answers) throws IOException {
        Optional<LastChange> change = LastChange.read(shell.root(), shell.cluster());
        if (change.isPresent() && new UndoCheck(change.get().before(), shell.cluster(),
                new AuthorityFolder(shell.root())).findUse(answers).isEmpty()) {
            out.println("The last change was " + change.get().describe() + ". To call it off"
                    + " instead, run: " + shell.init("undo " + change.get().name()));
        }
    }

    /// The members are compared with the folder's files, so these must follow the description.
    private void requireCompleteFolder() {
        ClusterDescription cluster = shell.cluster();
        if (cluster.issued() == null || cluster.written().unfinished().isPresent()) {
            throw new InitRefusal("a command was interrupted, or the folder is from kvd 0.6.0."
                    + " First run: " + shell.init("set"));
        }
        List<String> folders = new ArrayList<>(List.of("admin"));
        cluster.members().forEach(one -> folders.add(ClusterDescription.memberFolder(one.name())));
        for (String path : cluster.written().paths()) {
            if (!folders.contains(Path.of(path).getParent().toString())
                    || path.endsWith("/founding.yml")) {
                continue;
            }
            if (Files.exists(shell.root().resolve(path + ".new"))) {
                throw new InitRefusal(shell.path(path) + " is not up to date. Take over the changes"
                        + " from " + shell.path(path + ".new") + ", and delete that file");
            }
            if (!Files.exists(shell.root().resolve(path))) {
                throw new InitRefusal(
                        shell.path(path) + " is missing. First run: " + shell.init("set"));
            }
        }
    }

    /// The removed members that still have a folder. After a recovery, these could go on serving
    /// as a second cluster.
    private List<MemberEntry> formerMembers() throws IOException {
        Path folder = shell.root().resolve("members");
        Set<String> hosts = new HashSet<>();
        shell.cluster().members().forEach(member -> hosts.addAll(member.hosts()));
        List<MemberEntry> former = new ArrayList<>();
        for (String name : ClusterFolder.entries(folder)) {
            Matcher host =
                    ADVERTISED_HOST.matcher(WrittenFiles.read(folder.resolve(name, "kvd.yml")));
            if (shell.cluster().member(name).isEmpty() && host.find()
                    && shell.cluster().issued().latest(name, CertificateRole.PEER).isPresent()) {
                MemberEntry member = MemberEntry.parse(name + "=" + host.group(1));
                if (hosts.add(member.hosts().getFirst())) {
                    former.add(member);
                }
            }
        }
        return former;
    }
}
