package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.member.offline.takeover.ReturnInPlace;
import kv.member.offline.takeover.ReturnToEtcd;
import kv.store.file.AmbiguousPath;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.transport.peer.PeerVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command `kvd migrate`, which gives a stopped member back to etcd: in its data directory, or
/// in a new one.
@Command(name = "migrate", description = "Writes the data of a stopped member as a data directory"
        + " of etcd, with which etcd continues as the same member: in place, or in a new"
        + " directory.")
final class MigrateCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream err;

    @Option(names = "--data-dir", required = true, paramLabel = "DIR",
            description = "data directory of kvd, not in use by a server")
    private Path dataDirectory;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = "--in-place", description = "convert the data directory itself, so that etcd"
            + " starts with the same flags; if this is interrupted, run it again")
    private boolean inPlace;

    @Option(names = "--to-etcd", paramLabel = "DIR", description = "data directory to create for"
            + " etcd; the data in the old one remains unchanged, but kvd no longer starts on it")
    private Optional<Path> target = Optional.empty();

    @Option(names = "--target-version", paramLabel = "X.Y", description = "version of the etcd that"
            + " will use it, 3.4 to 3.7 (default: the version of the cluster)")
    private Optional<String> version = Optional.empty();

    @Option(names = "--dry-run", description = "change nothing; check the member and the free"
            + " space, and print the size of etcd's database and the quota that it needs")
    private boolean dryRun;

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    @Spec
    private CommandSpec spec;

    MigrateCommand(Providers providers, PrintStream err) {
        this.providers = providers;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        if (inPlace ? target.isPresent() : target.isEmpty() && !dryRun) {
            throw new ParameterException(
                    spec.commandLine(), "give either --in-place or --to-etcd=DIR");
        }
        Optional<PeerVersion> wanted = version.map(TargetVersion::parse);
        if (dryRun) {
            checkWithoutWriting(wanted);
            return 0;
        }
        if (inPlace) {
            returnInPlace(wanted);
        } else {
            export(target.get(), wanted);
        }
        return 0;
    }

    private void checkWithoutWriting(Optional<PeerVersion> wanted) throws IOException {
        try (var member = StoppedMember.read(
                StoppedDirectory.open(dataDirectory, walDirectory), engine, providers)) {
            var export = new EtcdExport(DiskFiles.INSTANCE, member, wanted);
            if (target.isPresent()) {
                AmbiguousPath.refuse(target.get());
                export.requireEmpty(target.get());
            } else {
                ReturnToEtcd.refuse(DiskFiles.INSTANCE, member.directory());
            }
            EtcdSpace space = export.measure();
            space.advice().forEach(err::println);
            space.requireIn(staging());
            err.println("dry run: this member can be converted for etcd " + export.version()
                    + "; nothing was written");
        }
    }

    private Path staging() {
        return target.map(created -> created.resolve(EtcdExport.UNFINISHED))
                .orElseGet(() -> ReturnInPlace.stagingDirectory(dataDirectory));
    }

    private StoppedMember open() throws IOException {
        return StoppedMember.open(dataDirectory, walDirectory, engine, providers);
    }

    private FileAccess ownedFiles() throws IOException {
        return FixedOwnerFiles.withOwnerOf(dataDirectory.resolve("member"));
    }

    private void export(Path created, Optional<PeerVersion> wanted) throws IOException {
        AmbiguousPath.refuse(created);
        FileAccess files = DiskFiles.INSTANCE;
        try (StoppedMember member = open()) {
            ReturnToEtcd.target(files, member.directory()).ifPresent(earlier ->
                    err.println("Warning: this member was already given back to etcd in " + earlier
                            + ". If etcd has run there, do not use " + created
                            + ": it lacks all later writes and votes."));
            var export = new EtcdExport(files, member, wanted);
            Path absolute = created.toAbsolutePath().normalize();
            export.requireEmpty(absolute);
            export.measure().requireIn(staging());
            export.write(absolute, this::progress);
            ReturnToEtcd.mark(files, member.directory(), absolute);
            // Earlier releases have written none, and etcd may still have this path in its flags.
            EtcdGuard.write(ownedFiles(), dataDirectory);
            adviseFlags(created);
            err.println("wrote " + created + "; continue with etcd " + export.version()
                    + " and the flags of this member, with --data-dir " + created
                    + (walDirectory.isEmpty() ? ""
                            : " and --wal-dir " + created.resolve("member").resolve("wal")));
        }
    }

    private void returnInPlace(Optional<PeerVersion> wanted) throws IOException {
        FileAccess files = ownedFiles();
        String etcd = "etcd";
        if (!ReturnInPlace.isUnfinished(files, dataDirectory) && !returned(files)) {
            etcd += " " + begin(files, wanted);
        }
        try (DataDirectory directory = DataDirectory.open(files, dataDirectory)) {
            new ReturnInPlace(files, directory).finish().ifPresent(renamed ->
                    err.println("etcd's files from before the takeover are now in " + renamed
                            + "; delete them when you no longer need them"));
        }
        adviseFlags(dataDirectory);
        err.println(dataDirectory + " is a data directory of etcd; continue with " + etcd
                + " and the flags of this member");
    }

    private boolean returned(FileAccess files) throws IOException {
        try (DataDirectory directory = DataDirectory.openReadOnly(files, dataDirectory)) {
            return directory.engine().isEmpty() && EtcdGuard.hasEtcdDatabase(files, dataDirectory);
        }
    }

    private PeerVersion begin(FileAccess files, Optional<PeerVersion> wanted) throws IOException {
        try (StoppedMember member = open()) {
            ReturnToEtcd.refuse(files, member.directory());
            var export = new EtcdExport(files, member, wanted);
            export.measure().requireIn(staging());
            new ReturnInPlace(files, member.directory())
                    .begin(member.log(), staged -> export.write(staged, this::progress));
            return export.version();
        }
    }

    /// Takes the size from the file, because this run may only have finished an interrupted one.
    private void adviseFlags(Path converted) throws IOException {
        new EtcdSpace(Files.size(EtcdGuard.path(converted)), 0).advice().forEach(err::println);
    }

    private void progress(long bytes) {
        err.println("wrote " + (bytes >> 20) + " MiB of the database");
    }
}
