package kv.daemon.init;

import static kv.daemon.init.ClusterDescription.COPY;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.process.DurableFile;
import kv.api.report.TrustReport;
import kv.api.spi.client.ClientProvider;
import kv.daemon.init.IssuedCertificates.Entry;
import kv.daemon.init.WrittenFiles.Unfinished;

/// Runs one command on the folder of a cluster: it changes the description, and writes what follows
/// from it.
///
/// New keys are saved first, then the description, and then the other files. So no certificate
/// exists that is not recorded, and the next command can finish an interrupted one.
record ClusterFolder(Path root, Invocation command, Instant now, PrintStream out) {

    static final Path DEFAULT_ROOT = Path.of("kvd-cluster");

    private static final String DESCRIPTION = "cluster.json";
    private static final String LOCK = ".lock";

    /// The command line.
    ///
    /// @param name the command, such as `revoke`; empty for a new cluster
    /// @param line tells the repetition of an interrupted command from another one
    /// @param days the validity that the command asks for
    record Invocation(String name, String line, Optional<Integer> days, boolean dryRun) {
    }

    /// What a command does once the folder is locked and complete.
    private interface Action {
        void run(ClusterDescription cluster, AuthorityFolder authorities)
                throws IOException, GeneralSecurityException;
    }

    /// Changes the description.
    @FunctionalInterface
    interface Change {

        /// @return the text that precedes the operator's steps
        String apply(ClusterChanges changes) throws IOException, GeneralSecurityException;
    }

    ClusterDescription read() throws IOException {
        if (!Files.exists(root.resolve(DESCRIPTION))) {
            throw new InitRefusal(root + " has no cluster; name the folder with --dir, or write one"
                    + " with: kvd init NAME=HOST...");
        }
        var cluster = ClusterDescription.read(root.resolve(DESCRIPTION));
        if (cluster.issued() == null && Files.exists(root.resolve(COPY))) {
            throw new InitRefusal("kvd 0.6.0 has dropped the record of certificates from "
                    + root.resolve(DESCRIPTION) + ". Copy " + root.resolve(COPY) + " over it, move"
                    + " the new member's folder away, and add that member again");
        }
        return cluster;
    }

    void create(ClusterDescription cluster) throws IOException, GeneralSecurityException {
        var authorities = new AuthorityFolder(root);
        new ClusterTemplates(cluster, authorities).sharedSettings(); // refuses invalid ones
        if (Files.exists(root.resolve(DESCRIPTION))) {
            change(_ -> {
                throw notEmpty();
            });
            return;
        }
        requireUnused();
        try (var _ = lock()) {
            requireUnused();
            apply(cluster, authorities, ClusterChanges::found);
        }
    }

    private void requireUnused() throws IOException {
        if (!Set.of("authorities", LOCK, DESCRIPTION + ".part").containsAll(entries(root))
                || Files.exists(root.resolve(COPY))) {
            throw notEmpty();
        }
    }

    private InitRefusal notEmpty() {
        return new InitRefusal(root + " is not empty. kvd init --help lists the commands that"
                + " change a cluster; --dir names another folder");
    }

    void change(Change change) throws IOException, GeneralSecurityException {
        runLocked((cluster, authorities) -> apply(cluster, authorities, change));
    }

    void undo(Optional<String> expectedName, ClientProvider clients, boolean ignoreUnreachable)
            throws IOException, GeneralSecurityException {
        runLocked((cluster, authorities) -> {
            var undo = Undo.of(new ShellCommands(root, cluster, now), authorities, expectedName);
            Undo.Result result = undo.plan(clients, ignoreUnreachable);
            var templates = new ClusterTemplates(result.cluster(), authorities);
            if (command.dryRun()) {
                printDryRun(result.text());
                return;
            }
            undo.removeLeftovers(result.cluster());
            save(result.cluster(), Optional.of(new Unfinished(command.line(), result.text())));
            finish(templates, templates.files());
        });
    }

    private void runLocked(Action action) throws IOException, GeneralSecurityException {
        read(); // a wrong folder gets no lock file
        try (var _ = lock()) {
            var authorities = new AuthorityFolder(root);
            ClusterDescription cluster = read();
            if (cluster.issued() == null) {
                cluster = new EarlierFolder(root, authorities).takeIn(cluster);
            }
            Optional<Unfinished> interrupted = cluster.written().unfinished();
            if (interrupted.isEmpty()) {
                action.run(cluster, authorities);
                return;
            }
            if (command.dryRun()) {
                throw new InitRefusal(
                        "first repeat the interrupted command: kvd " + interrupted.get().command());
            }
            out.println("Finishing the interrupted kvd " + interrupted.get().command());
            var templates = new ClusterTemplates(cluster, authorities);
            finish(templates, templates.files());
            // The next change may rely on these files being installed, as `authority issue` does.
            if (!interrupted.get().command().equals(command.line())) {
                throw new InitRefusal("first follow the steps above or their way back, then repeat:"
                        + " kvd " + command.line());
            }
        }
    }

    /// Waits for other commands, because two at once would lose one's certificates from the record.
    private Closeable lock() throws IOException {
        if (command.dryRun()) {
            return () -> { };
        }
        DurableFile.createFolder(root);
        var file = FileChannel.open(
                root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (file.tryLock() == null) {
            out.println("Waiting for another kvd init in " + root);
            file.lock();
        }
        return file;
    }

    private void apply(ClusterDescription cluster, AuthorityFolder authorities, Change change)
            throws IOException, GeneralSecurityException {
        for (String name : CertificateRole.AUTHORITIES) {
            authorities.requireUnchanged(name, cluster.issued());
        }
        var issuer = new CertificateIssuer(cluster, authorities, command.days(), now);
        var shell = new ShellCommands(root, cluster, now);
        var procedure = new Procedure(shell);
        ClusterDescription before = cluster.copy();
        Optional<LastChange> sameLastChange =
                LastChange.read(root, cluster).filter(last -> last.name().equals(command.name()));
        var changes = new ClusterChanges(cluster, issuer, shell, procedure, sameLastChange);
        String summary = change.apply(changes) + changes.complete();
        var templates = new ClusterTemplates(cluster, authorities);
        Map<String, String> files = templates.files();
        Set<String> changed = new TreeSet<>(files.keySet());
        changed.removeIf(path -> !cluster.written().isOutdated(root, path, files.get(path)));
        for (MemberEntry member : cluster.members()) {
            String settings = templates.runningConfig(member);
            if (cluster.written().hadOtherSettings(member.name(), settings)) {
                procedure.restart(member);
            }
        }
        // A repeated command changes nothing, and leaves the record of its first run.
        boolean recordsChange = !command.name().isEmpty()
                && !before.contentChecksum().equals(cluster.contentChecksum());
        if (recordsChange || sameLastChange.isPresent()) {
            procedure.wayBack().undo(command.name());
        }
        String steps = summary + (changed.isEmpty() ? "No file has changed.\n" : "")
                + procedure.text(changed);
        if (command.dryRun()) {
            printDryRun(steps);
            return;
        }
        authorities.saveKeys();
        if (recordsChange) {
            new LastChange(command.name(), now, before).save(root, cluster);
        }
        save(cluster, Optional.of(new Unfinished(command.line(), steps)));
        finish(templates, files);
    }

    private void printDryRun(String steps) {
        out.print("Dry run. Without --dry-run, the command would print:\n\n" + steps
                + "\nDry run: the folder is unchanged, so do not follow these steps.\n");
    }

    private void finish(ClusterTemplates templates, Map<String, String> files) throws IOException {
        ClusterDescription cluster = templates.cluster();
        WrittenFiles written = cluster.written();
        Map<String, String> formerDigests = new TreeMap<>();
        for (MemberEntry member : cluster.members()) {
            formerDigests.put(member.name(), configDigest(member));
        }
        for (var file : files.entrySet()) {
            written.update(root, file.getKey(), file.getValue());
        }
        for (MemberEntry member : cluster.members()) {
            String settings = templates.runningConfig(member);
            String formerDigest = formerDigests.get(member.name());
            if (!formerDigest.isEmpty() && !written.hadOtherSettings(member.name(), settings)) {
                written.recordSameSettings(formerDigest, configDigest(member));
            }
            written.recordSettings(member.name(), settings);
        }
        printSteps(new ShellCommands(root, cluster, now), files.keySet());
        save(cluster, Optional.empty());
    }

    /// The digest of a member's `kvd.yml` as the member reports it; empty if the file is missing.
    private String configDigest(MemberEntry member) throws IOException {
        Path file = root.resolve(ClusterDescription.memberFolder(member.name()), "kvd.yml");
        return Files.exists(file) ? TrustReport.digest(Files.readAllBytes(file)) : "";
    }

    private void printSteps(ShellCommands shell, Set<String> paths) {
        for (String path : paths) {
            if (Files.exists(root.resolve(path + ".new"))) {
                out.printf("""
                        Warning: %s was edited by hand, and is NOT up to date. Before you copy it,
                        take over the changes from %s, and delete that file.
                        """, shell.path(path), shell.path(path + ".new"));
            }
        }
        String steps = shell.cluster().written().unfinished().orElseThrow().steps();
        out.print(steps);
        if (!steps.contains("kvd init check")) { // kvd 0.7.0 saved its steps without the copying
            out.print(new Procedure(shell).text(paths));
        }
    }

    private void save(ClusterDescription cluster, Optional<Unfinished> unfinished)
            throws IOException {
        cluster.written().setUnfinished(unfinished);
        DurableFile.write(root.resolve(DESCRIPTION), DurableFile.PRIVATE, cluster.json());
        DurableFile.write(root.resolve(COPY), DurableFile.PRIVATE, cluster.json());
    }

    /// Prints the expiry of each certificate file, but not of the copies of the authorities.
    void list() throws IOException {
        Set<X509Certificate> revoked = Stream.ofNullable(read().issued())
                .flatMap(IssuedCertificates::all).filter(Entry::isRevoked).map(Entry::certificate)
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.find(
                root, 3, (_, kind) -> kind.isRegularFile(), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(file -> file.toString().endsWith(".pem")
                    && (file.startsWith(root.resolve("authorities"))
                            || !file.toString().endsWith("ca.pem"))).sorted().toList()) {
                X509Certificate certificate = AuthorityFolder.read(file);
                out.print(CertificateSteps.expiry(
                        file, certificate, revoked.contains(certificate)));
            }
        }
    }

    /// The names in a folder; empty if it does not exist.
    static List<String> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }
}
