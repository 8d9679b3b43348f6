package kv.daemon.init;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.Port;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;

/// Compares the files that one member has in use with that member's files in the folder.
record MemberFilesCheck(ShellCommands shell, MemberEntry member, TrustReport report) {

    private static final String CONFIG = "kvd.yml";

    /// Whether the member knows a revocation or a CA that the folder does not know.
    boolean isAheadOfFolder() throws IOException {
        for (Port port : report.ports()) {
            if (port.name().equals(TrustReport.CONSOLE)) {
                continue;
            }
            Set<BigInteger> revoked = revoked(port);
            boolean knowsSerials = port.revocations().serials().stream()
                    .allMatch(serial -> revoked.contains(new BigInteger(serial, 16)));
            if (!knowsSerials || port.revocations().count() > revoked.size()
                    || !knownAuthorities(port).containsAll(port.authorities().digests())) {
                return true;
            }
        }
        return false;
    }

    private List<String> knownAuthorities(Port port) throws IOException {
        List<String> known = new ArrayList<>(digests(file(authority(port) + ".pem")));
        Path folder = shell.root().resolve("authorities");
        for (String name : ClusterFolder.entries(folder)) {
            if (name.endsWith(".pem")) {
                known.addAll(digests(folder.resolve(name)));
            }
        }
        return known;
    }

    List<Instruction> problems() throws IOException {
        List<Instruction> problems = new ArrayList<>();
        String name = member.name();
        if (!report.config().digestAtStart().isEmpty()) {
            addFileProblems(problems);
        } else {
            problems.add(Instruction.of(name + " runs without --config-file, so its files cannot"
                    + " be compared:", shell.startWithData(member, true)));
        }
        if (problems.isEmpty() && !report.lostRevocations().isEmpty()) {
            problems.add(Instruction.of(name + " has lost revocations, and this folder lacks them"
                    + " too. Use the newest copy of the folder. For details:",
                    shell.kvsh("status")));
        }
        return problems;
    }

    private void addFileProblems(List<Instruction> problems) throws IOException {
        String name = member.name();
        String config = TrustReport.digest(Files.readAllBytes(file(CONFIG)));
        Set<String> differing = new TreeSet<>();
        var notes = new StringBuilder();
        for (Port port : report.ports()) {
            addDifferingFiles(port, differing);
            port.failures().forEach(failure -> notes.append('\n').append(failure));
        }
        if (!config.equals(report.config().digestOnDisk())) {
            differing.add(CONFIG);
            notes.append("\nIf kvd.yml was edited at the member, first add those lines to ")
                    .append(file(CONFIG));
        }
        if (!differing.isEmpty()) {
            problems.add(Instruction.of(name + " lacks the folder's " + String.join(" ", differing)
                    + "." + notes, shell.copyFiles(member, differing)));
        } else if (!notes.isEmpty()) {
            problems.add(Instruction.of(name + " cannot load a file." + notes,
                    shell.copyFolder(member)));
        }
        if (shell.cluster().written().needsRestart(report.config().digestAtStart(), config)) {
            problems.add(Instruction.of(name + " needs a restart to use the folder's kvd.yml:",
                    shell.restart(member)));
        } else if (report.ports().stream().anyMatch(one -> one.authorities().droppedSinceStart())) {
            problems.add(Instruction.of(name + " needs a restart to close the connections of a"
                    + " dropped CA:", shell.restart(member)));
        }
    }

    private void addDifferingFiles(Port port, Set<String> differing) throws IOException {
        String own = port.name().equals(TrustReport.PEER) ? "peer" : "server";
        boolean console = port.name().equals(TrustReport.CONSOLE);
        if (console && !port.certificate().file().endsWith(member.name() + "/server.pem")) {
            return; // the operator has given the console a certificate that browsers trust
        }
        if (!TrustReport.digest(AuthorityFolder.read(file(own + ".pem")))
                .equals(port.certificate().digest())) {
            differing.addAll(List.of(own + ".key", own + ".pem"));
        }
        if (console) {
            return;
        }
        if (!digests(file(authority(port) + ".pem")).equals(port.authorities().digests())) {
            differing.add(authority(port) + ".pem");
        }
        Set<BigInteger> revoked = revoked(port);
        boolean hasList = Files.exists(file(authority(port) + ".crl"));
        if (hasList && (port.revocations().file().isEmpty() || !port.revocations().digest()
                .equals(TrustReport.Revocations.of("", revoked).digest()))) {
            differing.add(authority(port) + ".crl");
        }
    }

    /// A folder of kvd 0.6.0 has no lists before its first revocation.
    private Set<BigInteger> revoked(Port port) throws IOException {
        Path list = file(authority(port) + ".crl");
        return Files.exists(list) ? Certificates.revoked(new TlsFile("the list", list)) : Set.of();
    }

    private static List<String> digests(Path file) throws IOException {
        return TrustReport.digests(Certificates.read(new TlsFile("the authority", file)));
    }

    static String authority(Port port) {
        return port.name().equals(TrustReport.PEER) ? "peer-ca" : "ca";
    }

    private Path file(String name) {
        return shell.root().resolve(ClusterDescription.memberFolder(member.name())).resolve(name);
    }
}
