package kv.member.offline.takeover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// A mark in the data directory of a member whose data has been written as a directory of etcd.
/// etcd may have continued with that one since then, so the member must not start with its old
/// data: it could vote twice in a term, and a cluster of one would lose writes.
public final class ReturnToEtcd {

    private static final String MARK = "returned-to-etcd";

    private ReturnToEtcd() {
    }

    /// Writes the mark.
    ///
    /// @param target the directory of etcd
    public static void mark(FileAccess files, DataDirectory directory, Path target)
            throws IOException {
        Path member = directory.memberDirectory();
        files.delete(member.resolve(MARK));
        try (StoreFile file = files.open(member.resolve(MARK), OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(target.toString().getBytes(StandardCharsets.UTF_8)), 0);
            file.syncAll();
        }
        files.syncDirectory(member);
    }

    /// Checks that there is no mark, and that no return in place is unfinished.
    ///
    /// @throws StoreRefusal if the member must not continue with the data of kvd
    public static void refuse(FileAccess files, DataDirectory directory) {
        ReturnInPlace.refuseUnfinished(files, directory.root());
        target(files, directory).ifPresent(target -> {
            throw new StoreRefusal(directory.root(), "was given back to etcd, which continues in "
                    + target, "start etcd there, or kvd, which takes that directory over. Only if"
                    + " etcd has never run there, delete "
                    + directory.memberDirectory().resolve(MARK) + ".");
        });
    }

    /// The directory of etcd that the mark names; empty if there is no mark.
    public static Optional<String> target(FileAccess files, DataDirectory directory) {
        return Optional.of(directory.memberDirectory().resolve(MARK)).filter(files::exists)
                .map(mark -> target(files, mark));
    }

    private static String target(FileAccess files, Path mark) {
        try (StoreFile file = files.open(mark, OpenMode.READ)) {
            ByteBuffer text = ByteBuffer.allocate((int) file.sizeBytes());
            file.read(text, 0);
            return new String(text.array(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + mark, e);
        }
    }
}
