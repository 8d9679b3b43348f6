package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import kv.member.log.Log;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.transport.peer.PeerVersion;

/// The version that a member reports to the others, from which the leader derives the version of
/// the cluster. As long as the member keeps the files of an older etcd, it reports the version of
/// that etcd. In a newer cluster, the operator could no longer return to that etcd. Any thread.
public final class KeptVersion implements Supplier<PeerVersion> {

    private static final Log LOG = Log.of(KeptVersion.class);

    private final FileAccess files;
    private final Path database;
    private final PeerVersion own;
    private final PeerVersion kept;

    /// @param own the version to report if there are no such files
    public KeptVersion(FileAccess files, Path dataDirectory, PeerVersion own) {
        this.files = files;
        this.own = own;
        database = OriginalFiles.database(DataDirectory.etcdOriginal(dataDirectory));
        kept = read(new OriginalFiles(files, dataDirectory));
    }

    /// A member is opened before its takeover is committed, so the database may not be moved yet.
    private PeerVersion read(OriginalFiles original) {
        try {
            Optional<Path> found = original.findDatabase();
            return found.isEmpty() ? own : DatabaseMark.of(files, found.get()).version();
        } catch (IOException | StoreRefusal unreadable) {
            LOG.warn("ignoring the unreadable files of etcd", "path", database, "error",
                    unreadable.getMessage());
            return own;
        }
    }

    /// Returns the version to report. Checks each time whether the files of the older etcd still
    /// exist.
    @Override
    public PeerVersion get() {
        return kept.compareTo(own) < 0 && keepsFiles() ? kept : own;
    }

    /// Whether a takeover is committed, and etcd's files have not been deleted since.
    public boolean keepsFiles() {
        return files.exists(database);
    }
}
