package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.cluster.UnlistedMember;
import kv.member.storage.ReadOnlyEngine;
import kv.raft.model.InvariantError;
import kv.store.bolt.BoltDamage;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// Detects a data directory of kvd in which etcd has run since, or over which etcd's files were
/// copied. The log may then be etcd's, and applying it to kvd's engine would mix two log histories.
///
/// etcd cannot have run while the guard is there. Without the guard, [LogOrigin] decides, and the
/// advice follows from its result. Nothing is changed.
///
/// @param provider opens the storage engine of the directory
public record MixedDirectoryCheck(FileAccess files, DataDirectory directory, WalDirectory log,
        StorageProvider provider, StorageOptions options) {

    /// The advice for a member of a cluster, where neither history is usable: the copied log may be
    /// missing entries that the member has acknowledged, and a restore founds another cluster.
    private static final String CLUSTER_ADVICE = "If the other members have a majority, remove this"
            + " member and add it again with an empty directory.";

    /// Checks that kvd may continue with the engine and the log.
    ///
    /// @throws StoreRefusal if the directory has data of etcd, or the log is not the engine's
    public void requireUnmixed() throws IOException {
        Path root = directory.root();
        if (EtcdGuard.isGuard(files, database())
                || new OriginalFiles(files, root).interrupted(log)) {
            return;
        }
        if (StrayDatabase.hasData(files, root)) {
            throw refusalWithDatabase(origin());
        }
        // Earlier releases wrote no guard, so a missing guard does not prove that etcd has run.
        boolean snapFiles = !SnapFile.list(files, directory.snapDirectory()).isEmpty();
        if (log.holdsLog() && (snapFiles || files.exists(DataDirectory.etcdOriginal(root)))) {
            LogOrigin origin = origin();
            if (origin == LogOrigin.OTHER_HISTORY || origin == LogOrigin.UNKNOWN && snapFiles) {
                throw refusalWithoutDatabase(origin);
            }
        }
    }

    private Path database() {
        return EtcdGuard.path(directory.root());
    }

    private LogOrigin origin() {
        try (ReadOnlyEngine stored = ReadOnlyEngine.open(directory, provider, options, log,
                Path.of(System.getProperty("java.io.tmpdir")))) {
            return LogOrigin.of(directory.root(), log, stored.engine());
        } catch (IOException | StoreRefusal | StorageException | BoltDamage | UnlistedMember
                | InvariantError e) {
            return LogOrigin.UNKNOWN; // damage is reported by the checks that follow
        }
    }

    private StoreRefusal refusalWithDatabase(LogOrigin origin) throws IOException {
        String found = "shows that etcd was started on this directory after kvd, or that its files"
                + " were copied here";
        if (origin == LogOrigin.SAME_HISTORY) {
            return new StoreRefusal(database(), found, "stop etcd if it runs, and move the file"
                    + " away. The log has the same history as the storage engine, so kvd continues"
                    + " with all writes in the log.");
        }
        return new StoreRefusal(database(), found + "; the log " + describe(origin),
                "stop etcd if it runs, keep this file and the log together. " + CLUSTER_ADVICE
                        + " Otherwise choose one history. " + adviceForEtcdData() + " "
                        + adviceForKvdData());
    }

    private StoreRefusal refusalWithoutDatabase(LogOrigin origin) {
        if (directory.engine().isEmpty()
                && !files.exists(directory.engineDirectory(provider.name()))) {
            return new StoreRefusal(database(), "is missing in this data directory of etcd",
                    "put the file back if it was moved. " + CLUSTER_ADVICE
                            + " Otherwise restore a backup into a new directory.");
        }
        return new StoreRefusal(log.path(), describe(origin) + ", and etcd may have written it",
                "if you have moved etcd's database away, put it back as " + database()
                        + " and try again. " + CLUSTER_ADVICE + " " + adviceForKvdData()
                        + (origin == LogOrigin.UNKNOWN
                                ? " Only if kvd has run here after etcd, move the files *.snap out"
                                        + " of " + directory.snapDirectory() + " instead." : ""));
    }

    private static String describe(LogOrigin origin) {
        return (origin == LogOrigin.UNKNOWN ? "may have" : "has")
                + " another history than kvd's storage engine";
    }

    private String adviceForEtcdData() throws IOException {
        try {
            new EtcdMemberReader(files, directory.snapDirectory(), log).read(true);
        } catch (StoreRefusal unfit) {
            return "etcd's files cannot be taken over, because " + unfit.finding() + ". For the"
                    + " data of etcd, put a complete copy of its files into an empty directory.";
        }
        List<Path> ofKvd = new ArrayList<>(KvdOnlyFiles.listExisting(files, directory));
        ofKvd.add(DataDirectory.engineRecord(directory.root()));
        ofKvd.add(DataDirectory.etcdOriginal(directory.root()));
        return "For the data that etcd has served last, move these out of the data directory, and"
                + " kvd takes it over again: " + ofKvd.stream().filter(files::exists)
                        .map(Path::toString).collect(Collectors.joining(" ")) + ".";
    }

    private String adviceForKvdData() {
        return "For the data in kvd's storage engine, without later writes, move " + log.path()
                + (files.exists(database()) ? " and " + database() : "")
                + " to another place, run `kvd snapshot save FILE --allow-damage --data-dir "
                + directory.root() + "`, and restore that file.";
    }
}
