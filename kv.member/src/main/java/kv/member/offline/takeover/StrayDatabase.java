package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.store.bolt.BoltBucket;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// A database of etcd in a directory that belongs to kvd. etcd and its tools create one where the
/// guard is missing, even if they then fail. Stateless.
public final class StrayDatabase {

    private StrayDatabase() {
    }

    /// Whether the guard's path holds a database with rows, or a file that cannot be read as a
    /// database.
    public static boolean hasData(FileAccess files, Path dataDirectory) throws IOException {
        Path path = EtcdGuard.path(dataDirectory);
        if (!EtcdGuard.hasEtcdDatabase(files, dataDirectory) || sizeBytes(files, path) == 0) {
            return false;
        }
        try (BoltFile file = BoltFile.open(files, path)) {
            BoltBucket root = file.root();
            return root.names().stream().flatMap(name -> root.bucket(name).stream())
                    .anyMatch(StrayDatabase::hasRows);
        } catch (BoltDamage unknown) {
            return true;
        }
    }

    private static long sizeBytes(FileAccess files, Path path) throws IOException {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            return file.sizeBytes();
        }
    }

    private static boolean hasRows(BoltBucket bucket) {
        List<byte[]> first = new ArrayList<>();
        bucket.forEach((key, value) -> {
            first.add(key);
            return false;
        });
        return !first.isEmpty();
    }
}
