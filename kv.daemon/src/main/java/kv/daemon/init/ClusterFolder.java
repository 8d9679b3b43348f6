package kv.daemon.init;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.process.DurableFile;
import kv.daemon.init.IssuedCertificates.Entry;
import kv.daemon.init.WrittenFiles.Unfinished;

/// Runs one command on the folder of a cluster: it changes the description, and writes what follows
/// from it.
///
/// New keys are saved first, then the description, and then the other files. So no certificate
/// exists that is not recorded, and the next command can finish an interrupted one.
///
/// @param command tells the repetition of an interrupted command from another one
/// @param days the validity that the command asks for
record ClusterFolder(
        Path root, String command, Optional<Integer> days, Instant now, PrintStream out) {

    private static final String DESCRIPTION = "cluster.json";
    private static final String LOCK = ".lock";

    /// Changes the description.
    @FunctionalInterface
    interface Change {

        /// @return the operator's next steps
        String apply(ClusterChanges changes) throws IOException, GeneralSecurityException;
    }

    ClusterDescription read() throws IOException {
        if (!Files.exists(root.resolve(DESCRIPTION))) {
            throw new InitRefusal(root + " has no cluster; name the folder with --dir, or write one"
                    + " with: kvd init NAME=HOST...");
        }
        return ClusterDescription.read(root.resolve(DESCRIPTION));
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
        DurableFile.createFolder(root);
        try (var _ = lock()) {
            requireUnused();
            apply(cluster, authorities, ClusterChanges::found);
        }
    }

    private void requireUnused() throws IOException {
        if (!Set.of("authorities", LOCK, DESCRIPTION + ".part").containsAll(entries(root))) {
            throw notEmpty();
        }
    }

    private InitRefusal notEmpty() {
        return new InitRefusal(root + " is not empty. kvd init --help lists the commands that"
                + " change a cluster; --dir names another folder");
    }

    void change(Change change) throws IOException, GeneralSecurityException {
        read(); // a wrong folder gets no lock file
        try (var _ = lock()) {
            var authorities = new AuthorityFolder(root);
            ClusterDescription cluster = read();
            if (cluster.issued() == null) {
                cluster = new EarlierFolder(root, authorities).takeIn(cluster);
            }
            Optional<Unfinished> interrupted = cluster.written().unfinished();
            if (interrupted.isPresent()) {
                out.println("Finishing the interrupted kvd " + interrupted.get().command());
                var templates = new ClusterTemplates(cluster, authorities);
                finish(templates, templates.files());
            }
            if (interrupted.filter(former -> former.command().equals(command)).isEmpty()) {
                apply(cluster, authorities, change);
            }
        }
    }

    /// Waits for other commands, because two at once would lose one's certificates from the record.
    private FileChannel lock() throws IOException {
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
        var issuer = new CertificateIssuer(cluster, authorities, days, now);
        var changes = new ClusterChanges(cluster, issuer, new OperatorSteps(root, cluster));
        String steps = change.apply(changes) + changes.complete();
        var templates = new ClusterTemplates(cluster, authorities);
        Map<String, String> files = templates.files();
        authorities.saveKeys();
        save(cluster, Optional.of(new Unfinished(command, steps)));
        finish(templates, files);
    }

    private void finish(ClusterTemplates templates, Map<String, String> files) throws IOException {
        ClusterDescription cluster = templates.cluster();
        WrittenFiles written = cluster.written();
        List<String> changed = new ArrayList<>();
        for (var file : files.entrySet()) {
            if (written.update(root, file.getKey(), file.getValue())) {
                changed.add(file.getKey());
            }
        }
        List<MemberEntry> restarts = new ArrayList<>();
        for (MemberEntry member : cluster.members()) {
            if (written.recordSettings(member.name(), templates.runningConfig(member))) {
                restarts.add(member);
            }
        }
        var steps = new OperatorSteps(root, cluster);
        out.print(written.unfinished().orElseThrow().steps() + steps.copies(changed, restarts));
        files.keySet().stream().filter(path -> Files.exists(root.resolve(path + ".new")))
                .forEach(path -> out.print(steps.conflict(path)));
        save(cluster, Optional.empty());
    }

    private void save(ClusterDescription cluster, Optional<Unfinished> unfinished)
            throws IOException {
        cluster.written().setUnfinished(unfinished);
        DurableFile.write(root.resolve(DESCRIPTION), DurableFile.PRIVATE, cluster.json());
    }

    /// Prints the expiry of each certificate file, but not of the copies of the authorities.
    void list() throws IOException {
        Set<X509Certificate> revoked = Stream.ofNullable(read().issued())
                .flatMap(IssuedCertificates::all).filter(Entry::isRevoked).map(Entry::certificate)
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.walk(root, 3)) {
            for (Path file : files.filter(file -> file.toString().endsWith(".pem")
                    && (file.startsWith(root.resolve("authorities"))
                            || !file.toString().endsWith("ca.pem"))).sorted().toList()) {
                X509Certificate certificate = AuthorityFolder.read(file);
                out.print(OperatorSteps.expiry(file, certificate, revoked.contains(certificate)));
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
