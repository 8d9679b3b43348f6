package kv.store.wal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kv.api.process.ResourceShortage;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// Verifies the checksums of a write-ahead log that is in use, in short steps. It skips the newest
/// segment, whose end looks like damage while it is written. It also skips segments created after
/// the first step, because the log may grow faster than it is checked. One thread at a time.
public final class SegmentScrubber {

    private static final System.Logger LOG = System.getLogger(SegmentScrubber.class.getName());

    private final WalDirectory directory;
    private long sequence;
    private long endSequence = Long.MAX_VALUE;
    private long offset;
    private RunningChecksum checksum = new RunningChecksum(0);
    private Optional<String> damage = Optional.empty();

    /// Creates a check that begins at the oldest segment.
    public SegmentScrubber(WalDirectory directory) {
        this.directory = directory;
    }

    /// Checks about `bytes` more bytes of the log.
    ///
    /// @return false when all segments have been checked
    public boolean step(int bytes) {
        List<SegmentName> all = directory.segments();
        endSequence = Math.min(endSequence, all.isEmpty() ? 0 : all.getLast().sequence());
        Optional<SegmentName> next = all.stream()
                .filter(segment -> segment.sequence() < endSequence)
                .filter(segment -> segment.sequence() >= sequence).findFirst();
        next.ifPresent(segment -> check(segment, bytes));
        return next.isPresent();
    }

    /// The first damage that was found, with file and offset.
    public Optional<String> damage() {
        return damage;
    }

    private void check(SegmentName segment, int bytes) {
        if (segment.sequence() != sequence) {
            beginSegment(segment.sequence());
        }
        try (StoreFile file = directory.files().open(directory.file(segment), OpenMode.READ)) {
            var reader = new SegmentReader(file, offset, checksum);
            SegmentReader.Step step = reader.next();
            while (step == SegmentReader.Step.RECORD && reader.nextOffset() < offset + bytes) {
                step = reader.next();
            }
            offset = reader.nextOffset();
            if (step == SegmentReader.Step.DAMAGE) {
                recordDamage(segment, reader.damage().problem() + " at offset " + reader.offset());
            } else if (step == SegmentReader.Step.END) {
                beginSegment(sequence + 1);
            }
        } catch (IOException | BrokenStore unreadable) {
            if (ResourceShortage.in(unreadable).isEmpty()) {
                recordDamage(segment, "cannot be read: " + unreadable.getMessage());
                return;
            }
            LOG.log(System.Logger.Level.WARNING, "could not verify a file of the log: "
                    + unreadable);
            beginSegment(sequence + 1);
        }
    }

    /// Records the first damage and moves on to the next segment. A segment that has been released
    /// meanwhile does not count as damaged.
    private void recordDamage(SegmentName segment, String problem) {
        if (damage.isEmpty() && directory.segments().contains(segment)) {
            damage = Optional.of(directory.file(segment) + " " + problem);
        }
        beginSegment(sequence + 1);
    }

    private void beginSegment(long next) {
        sequence = next;
        offset = 0;
        checksum = new RunningChecksum(0);
    }
}
