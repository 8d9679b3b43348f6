package kv.daemon.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.pb.raftpb.ConfState;
import kv.api.pb.snappb.snapshot;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.backup.restore.RepairedRows;
import kv.daemon.backup.restore.RestoreNotices;
import kv.member.cluster.ClusterBootstrap;
import kv.member.restore.PendingBump;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.EngineLoader;
import kv.store.bolt.RowSurvey;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.AmbiguousPath;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.schema.MemberRow;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;

/// Creates the data directory of a member of a new cluster from a database file, a backup or the
/// state of a stopped member.
///
/// All files are written and synced in `<data-dir>/restoring`; then `member` is moved to its place
/// by one rename. After an earlier crash, neither a server nor another restore accepts the
/// directory. A log outside of the data directory is created last; until then, a server refuses the
/// engine because its log is missing.
///
/// The log begins with a snapshot record. Its index is the number of initial members, as if the log
/// had begun with the entries that add them. The log does not contain these entries. If it did, a
/// member that joins later could get all log entries from the start, but these do not produce the
/// restored data. Without them, it gets a snapshot.
public final class Restore {

    /// The value of [Plan#revisionBump] that leaves the bump to the cluster's first leader.
    public static final long PENDING_BUMP = -1;

    /// Name of a directory that every new file system contains. If it is the only file in the
    /// target directory, the target counts as empty.
    private static final String LOST_AND_FOUND = "lost+found";

    /// What remains in a data directory when `member` is moved away, which empties one of etcd.
    private static final Predicate<String> BESIDE_MEMBER =
            name -> name.matches("lock|fixtures|etcd-original(\\.[0-9]+)?");

    private final FileAccess files;
    private final StorageProvider provider;
    private final StorageOptions options;
    private final Plan plan;
    private final Path staging;
    private InvalidRowPolicy invalidRows = InvalidRowPolicy.REFUSE;

    /// What to restore, and for which member.
    ///
    /// @param snapshot the database file; not read in a restore of a backup
    /// @param dataDirectory missing, or without the files of a member
    /// @param walDirectory directory for the log, if it is outside of the data directory
    /// @param founding the members and ids of the new cluster
    /// @param skipHashCheck whether to accept a file with a missing or wrong SHA-256
    /// @param revisionBump number that is added to the revision of the snapshot. If it is not 0,
    ///     all revisions up to the new one are marked as compacted. Or [#PENDING_BUMP]
    public record Plan(Path snapshot, Path dataDirectory, Optional<Path> walDirectory,
            ClusterBootstrap founding, boolean skipHashCheck, long revisionBump) {

        /// The term at which the log begins.
        long term() {
            return revisionBump == PENDING_BUMP ? PendingBump.LOG_TERM : 1;
        }
    }

    /// The steps after the check of the directories; they return warnings.
    private interface Steps {
        List<String> run() throws IOException;
    }

    /// Fills the empty engine of the new member, and syncs it.
    private interface Filling {
        void into(StorageEngine engine) throws IOException;
    }

    /// Prepares a restore into a storage engine without settings.
    public Restore(FileAccess files, StorageProvider provider, Plan plan) {
        this(files, provider, StorageOptions.small(), plan);
    }

    /// @param files access to the disk
    /// @param provider creates the storage engine for the data
    /// @param options its sizes and settings
    public Restore(FileAccess files, StorageProvider provider, StorageOptions options, Plan plan) {
        this.options = options;
        this.files = files;
        this.provider = provider;
        this.plan = plan;
        staging = DataDirectory.restoring(plan.dataDirectory().toAbsolutePath());
    }

    /// Lets the restore of a file repair invalid rows, instead of refusing the file.
    void repairInvalidRows(PrintStream err) {
        invalidRows = InvalidRowPolicy.repair(err);
    }

    /// Creates the data directory.
    ///
    /// @param progress periodically receives the number of loaded bytes
    /// @throws SnapshotFailure when the directories are in use or the file's hash is wrong
    /// @throws kv.store.bolt.BoltDamage when the file is damaged
    /// @throws kv.store.file.StoreRefusal when it has an invalid row
    /// @return warnings for the operator
    public List<String> run(LongConsumer progress) {
        return inUnusedDirectory(() -> load(progress));
    }

    /// Creates the data directory from a backup. The replay runs in the engine of the new member,
    /// so the disk needs no room for a copy of the data.
    ///
    /// @param emptied the tables whose rows are left out
    /// @return warnings for the operator
    List<String> run(BackupReplay replay, Table... emptied) {
        return inUnusedDirectory(() -> {
            List<String> warnings = new ArrayList<>();
            stage(engine -> {
                replay.restoreInto(engine, _ -> Math.max(0, plan.revisionBump()));
                warnings.addAll(Contents.check(engine));
                replay.mark().write(files, staging);
                EngineLoader.amend(engine, contents(RestoredRows.fullLeases(engine), emptied));
            });
            finish();
            return warnings;
        });
    }

    /// Creates the data directory from the state of a stopped member. The alarms are left out,
    /// because they name members that the new cluster does not have.
    ///
    /// @param progress receives the size in bytes of each copied row
    /// @return the revision of the state, before the bump
    public long copyFrom(StorageReads state, LongConsumer progress) {
        long revision = RestoredRows.revisionOf(state);
        List<EngineLoader.Row> added = new ArrayList<>(RestoredRows.fullLeases(state));
        added.addAll(RestoredRows.bumpedTo(state, Math.addExact(revision, plan.revisionBump())));
        inUnusedDirectory(() -> {
            List<String> warnings = Contents.check(state);
            stage(engine -> copyRows(state, engine, contents(added), progress));
            finish();
            return warnings;
        });
        return revision;
    }

    private static void copyRows(StorageReads state, StorageEngine engine,
            EngineLoader.Contents contents, LongConsumer progress) {
        EngineLoader loader = new EngineLoader(engine);
        for (Table table : EngineLoader.ORDER) {
            if (table != Table.ALARM) {
                state.scan(table, new byte[0], null, (key, value) -> {
                    loader.row(table, key, value);
                    progress.accept(key.length + value.length);
                    return true;
                });
            }
        }
        loader.finish(new EngineLoader.Contents(Set.of(), List.of(), contents.consistentIndex()));
        EngineLoader.amend(engine, contents);
    }

    /// The revision of a state, to which a bump is added.
    public static long revisionOf(StorageReads state) {
        return RestoredRows.revisionOf(state);
    }

    /// The revision of a database file, to which a bump is added.
    public static long revisionOf(Path database) throws IOException {
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, database)) {
            return RestoredRows.newestRevision(file);
        }
    }

    /// @throws SnapshotFailure if the engine keeps its data in memory
    static void requireDurable(StorageProvider provider) {
        if (!provider.capabilities().contains(Capability.DURABLE)) {
            throw SnapshotFailure.because("storage engine " + provider.name()
                    + " does not store its data on disk");
        }
    }

    private List<String> inUnusedDirectory(Steps steps) {
        requireDurable(provider);
        AmbiguousPath.refuse(plan.dataDirectory());
        plan.walDirectory().ifPresent(AmbiguousPath::refuse);
        // A server may still run although its files were moved away.
        try (DataDirectory _ = DataDirectory.openReadOnly(files, plan.dataDirectory())) {
            refuseUsedDirectories();
            return steps.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads the whole database file, and fails if the file cannot be restored. Writes nothing.
    ///
    /// @return warnings for the operator
    List<String> checkFile() throws IOException {
        requireDurable(provider);
        EtcdGuard.refuseAsDatabase(files, plan.snapshot());
        refuseWrongHash();
        try (BoltFile file = BoltFile.open(files, plan.snapshot())) {
            var survey = new RowSurvey();
            file.check(survey);
            List<String> warnings = new ArrayList<>(Contents.check(new BoltRows(file)));
            if (survey.hasInvalidRow()) {
                invalidRows.check(plan.snapshot(), new BoltRows(file));
            }
            if (plan.revisionBump() == PENDING_BUMP) {
                RestoreNotices.clockWarning(survey.newestRevision()).ifPresent(warnings::add);
            }
            return warnings;
        }
    }

    private List<String> load(LongConsumer progress) throws IOException {
        List<String> warnings = checkFile();
        try (BoltFile file = BoltFile.open(files, plan.snapshot())) {
            StorageReads rows = invalidRows == InvalidRowPolicy.REFUSE
                    ? new BoltRows(file) : new RepairedRows(new BoltRows(file));
            List<EngineLoader.Row> added = plan.revisionBump() > 0
                    ? RestoredRows.bumped(file, rows, plan.revisionBump()) : List.of();
            stage(engine -> EngineLoader.load(file, rows, engine, contents(added), progress));
            finish();
            return warnings;
        }
    }

    private void refuseUsedDirectories() throws IOException {
        if (isUsed(plan.dataDirectory(), BESIDE_MEMBER)) {
            throw SnapshotFailure.because("data-dir \"" + plan.dataDirectory()
                    + "\" not empty or could not be read");
        }
        if (plan.walDirectory().isPresent()
                && isUsed(plan.walDirectory().get(), name -> false)) {
            throw SnapshotFailure.because(
                    "wal-dir \"" + plan.walDirectory().get() + "\" exists");
        }
    }

    private boolean isUsed(Path directory, Predicate<String> harmless) throws IOException {
        return !files.list(directory).stream().allMatch(harmless.or(LOST_AND_FOUND::equals));
    }

    private void refuseWrongHash() throws IOException {
        Optional<String> problem = plan.skipHashCheck() ? Optional.empty()
                : SnapshotTrailer.problem(files, plan.snapshot());
        if (problem.isPresent()) {
            throw SnapshotFailure.because(problem.get());
        }
    }

    private void stage(Filling filling) throws IOException {
        files.createDurably(plan.dataDirectory());
        try (DataDirectory directory = DataDirectory.open(files, staging)) {
            directory.claimEngine(provider.name());
            EtcdGuard.write(files, directory.root());
            Path engineFiles = directory.engineDirectory(provider.name());
            files.createDirectories(engineFiles);
            try (StorageEngine engine = provider.open(engineFiles, options)) {
                filling.into(engine);
            }
            files.syncDirectory(engineFiles);
            if (plan.walDirectory().isEmpty()) {
                makeLog(directory.walDirectory());
            }
            files.syncDirectory(directory.memberDirectory());
        } catch (RuntimeException | IOException failed) {
            files.deleteTree(staging);
            throw failed;
        }
    }

    /// Replaces the members, the Raft metadata and the cluster version by those of the new cluster.
    /// Keeps keys, leases, users, roles and alarms, unless their table is emptied.
    private EngineLoader.Contents contents(List<EngineLoader.Row> added, Table... emptied) {
        List<EngineLoader.Row> rows = new ArrayList<>(added);
        List<MemberRow> members = plan.founding().members();
        rows.addAll(RestoredRows.of(members, plan.term()));
        Set<Table> replaced = EnumSet.of(Table.MEMBERS, Table.MEMBERS_REMOVED, Table.CLUSTER);
        replaced.addAll(List.of(emptied));
        return new EngineLoader.Contents(replaced, rows, members.size());
    }

    private void makeLog(Path path) {
        ClusterBootstrap founding = plan.founding();
        ByteString metadata = Metadata.newBuilder()
                .setNodeID(founding.self().id())
                .setClusterID(founding.clusterId())
                .build().toByteString();
        ConfState voters = ConfState.newBuilder()
                .addAllVoters(founding.members().stream().map(MemberRow::id).toList())
                .build();
        long index = founding.members().size();
        Wal.createAfter(WalDirectory.of(files, path.toAbsolutePath()), metadata,
                new WalSnapshot(index, plan.term(), voters.toByteString()),
                new WalState(plan.term(), 0, index));
    }

    private void finish() throws IOException {
        files.rename(staging.resolve("member"), plan.dataDirectory().resolve("member"));
        files.syncDirectory(plan.dataDirectory());
        files.syncDirectory(plan.dataDirectory().toAbsolutePath().getParent());
        files.deleteTree(staging);
        if (plan.walDirectory().isPresent()) {
            makeLogOutside(plan.walDirectory().get());
        }
    }

    /// If that disk is full, the restore is undone, so that it can be run again.
    private void makeLogOutside(Path directory) throws IOException {
        try {
            makeLog(directory);
        } catch (RuntimeException failed) {
            files.deleteTree(plan.dataDirectory().resolve("member"));
            for (String name : files.list(directory)) {
                if (!name.equals(LOST_AND_FOUND)) {
                    files.deleteTree(directory.resolve(name));
                }
            }
            throw failed;
        }
    }
}
