package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kv.member.cluster.Membership;
import kv.store.file.FileAccess;
import kv.store.wal.WalDirectory;

/// Read-only access to the files of a stopped etcd member, for the offline tools.
///
/// @param snapDirectory etcd's directory `member/snap`
public record EtcdFiles(FileAccess files, Path snapDirectory) {

    /// The members after the newest entry in the database, as a takeover would find them.
    ///
    /// @throws kv.store.file.StoreRefusal if a takeover would refuse the files
    public Membership members(WalDirectory log) throws IOException {
        return new EtcdMemberReader(files, snapDirectory, log).read(false).members();
    }

    /// For each file `*.snap`, whether its checksum is right.
    public Map<Path, Boolean> checkSnapFiles() throws IOException {
        Map<Path, Boolean> whole = new TreeMap<>();
        for (Path path : SnapFile.list(files, snapDirectory)) {
            whole.put(path, SnapFile.read(files, path).isPresent());
        }
        return whole;
    }
}
