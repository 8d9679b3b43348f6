package kv.store.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.store.file.SparseCopy;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// Decides whether a damaged end of the log may be removed, and removes it. Used only at start.
final class LogRepair {

    private static final String BROKEN = ".broken";

    private LogRepair() {}

    /// Checks the result of reading a log.
    ///
    /// @param floor index of an entry that must be in the log
    /// @return the part to remove; empty if the log is intact
    /// @throws StoreRefusal if acknowledged entries are missing
    static Optional<TornTail> judge(LogScan scan, StoreFile tail, long floor) {
        final long last = scan.last().index();
        final long mark = Math.max(floor, scan.state().commit());
        Damage damage = scan.damage();
        if (damage == null) {
            if (last < mark) {
                throw new StoreRefusal(tail.path(), scan.endOffset(), "ends with entry " + last
                        + ", but entry " + mark + " was committed", Refusals.REPLACE_MEMBER);
            }
            return Optional.empty();
        }
        TornWrite write = new TornWrite(tail, damage);
        String pattern = write.pattern().orElseThrow(() -> Refusals.damaged(damage));
        long committed = Math.max(mark, write.commitAfter());
        if (last < committed) {
            throw Refusals.committed(damage, last, committed);
        }
        return Optional.of(new TornTail(tail.path(), damage.offset(), pattern, last));
    }

    /// Removes everything after the last valid record from the segment: overwrites it with zeros
    /// and syncs the file.
    static void prepareTail(
            WalDirectory directory, StoreFile tail, long endOffset, Optional<TornTail> torn) {
        boolean isShort = tail.sizeBytes() < directory.segmentBytes();
        if (torn.isPresent()) {
            keepCopy(directory, tail);
            tail.truncate(endOffset);
        }
        if (torn.isPresent() || isShort) {
            tail.extend(directory.segmentBytes());
            tail.syncAll();
        }
    }

    /// Keeps a copy of the damaged segment for diagnosis, as a sparse file. Does nothing if little
    /// disk space is left: a full disk may have caused the damage, and the member needs the
    /// remaining space.
    private static void keepCopy(WalDirectory directory, StoreFile tail) {
        Path copy = tail.path().resolveSibling(tail.path().getFileName() + BROKEN);
        try {
            directory.files().delete(copy);
            if (directory.files().freeBytes(tail.path()) < 2 * tail.sizeBytes()) {
                return;
            }
            SparseCopy.make(directory.files(), tail, copy);
        } catch (IOException failed) {
            System.getLogger(LogRepair.class.getName()).log(System.Logger.Level.WARNING,
                    "no copy of the damaged segment was kept: " + failed);
        }
    }
}
