package kv.store.wal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kv.store.file.BrokenStore;
import kv.store.file.StoreRefusal;

/// Notices when the files of an open log are taken out of their directory. That is how an operator
/// clears a mount point, which cannot be moved. Used by one thread at a time.
///
/// It watches one segment. The log itself deletes a segment only when there is a newer one.
public final class SegmentWatch {

    private final WalDirectory directory;
    /// Null until the log exists.
    private SegmentName watched;
    private Object watchedKey;

    /// Reads nothing yet, so the log need not exist.
    public SegmentWatch(WalDirectory directory) {
        this.directory = directory;
    }

    /// What has happened, if the log was moved, replaced or deleted since the last call.
    public Optional<BrokenStore> findChange() {
        try {
            return watched == null || isDisplaced() ? watchNewer() : Optional.empty();
        } catch (IOException | StoreRefusal unknown) {
            return Optional.empty(); // such as a lack of descriptors; the next call tries again
        }
    }

    private boolean isDisplaced() throws IOException {
        try {
            return !Objects.equals(watchedKey, fileKey(watched));
        } catch (NoSuchFileException gone) {
            return true;
        }
    }

    private Optional<BrokenStore> watchNewer() throws IOException {
        List<SegmentName> all = directory.segments();
        if (all.isEmpty() || watched != null && all.getLast().sequence() <= watched.sequence()) {
            return Optional.ofNullable(watched).map(name -> BrokenStore.displaced(directory.path(),
                    "no longer has this member's log, whose files were moved or deleted"));
        }
        watchedKey = fileKey(all.getLast());
        watched = all.getLast();
        return Optional.empty();
    }

    private Object fileKey(SegmentName segment) throws IOException {
        Path file = directory.file(segment);
        return directory.files().withPath(file,
                reached -> Files.readAttributes(reached, BasicFileAttributes.class).fileKey());
    }
}
