package kv.store.wal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// Reads a log from the segment that contains a given position to the end, without changing it.
/// Used once for each opening.
///
/// As in etcd, entries up to the position are skipped; an entry at or below the last index replaces
/// it and all later ones; the last state record is valid; and a snapshot record beyond the entries
/// restarts the log after it. Additional checks: no gaps, no replacement of an entry that an
/// earlier state record marks as committed, and every segment starts with its checksum and the same
/// metadata.
final class LogScan {

    /// Maximum plausible increase of the term between two records. If a flipped bit turns a state
    /// record into an entry, the member's vote appears as its term and exceeds this limit.
    private static final long MAX_TERM_STEP = 1L << 32;

    private final WalDirectory directory;
    private final WalPosition from;
    private final ScannedEntries entries;
    private final List<WalSnapshot> snapshots = new ArrayList<>();
    private final EntryOffsets offsets = new EntryOffsets();
    private final Passed passed;
    private final RunningChecksum checksum = new RunningChecksum(0);
    private ByteString metadata;
    private WalState state = WalState.NONE;
    private WalPosition last;
    private long endOffset;
    private Damage damage;

    /// The record at which reading begins.
    ///
    /// @param offset position of its frame
    /// @param checksum the running checksum before it
    /// @param index index of the first entry from there on
    record Start(long offset, int checksum, long index) {
    }

    LogScan(WalDirectory directory, WalPosition from) {
        this(directory, from, entry -> false);
    }

    /// @param maxBytes memory for the entries after the position, see [ScannedEntries]
    LogScan(WalDirectory directory, WalPosition from, long maxBytes) {
        this(directory, from, entry -> false, maxBytes);
    }

    /// @param from the position up to which entries are skipped
    /// @param wanted selects entries up to that position that are returned nevertheless
    LogScan(WalDirectory directory, WalPosition from, Predicate<EncodedEntry> wanted) {
        this(directory, from, wanted, Long.MAX_VALUE);
    }

    private LogScan(WalDirectory directory, WalPosition from, Predicate<EncodedEntry> wanted,
            long maxBytes) {
        entries = new ScannedEntries(maxBytes);
        this.directory = directory;
        this.from = from;
        passed = new Passed(wanted);
        passed.termAtPosition = from.index() == 0 ? 0 : -1;
    }

    /// Reads the segments.
    ///
    /// @throws StoreRefusal for damage anywhere but in the last segment
    void read(List<SegmentName> segments) {
        read(segments, new Start(0, 0, segments.getFirst().firstIndex()));
    }

    /// Reads the segments from a record in the first one.
    void read(List<SegmentName> segments, Start start) {
        last = new WalPosition(Math.max(0, start.index() - 1), 0);
        checksum.restart(start.checksum());
        for (SegmentName segment : segments) {
            if (damage != null) {
                throw Refusals.damaged(damage);
            }
            try (StoreFile file = directory.open(segment, OpenMode.READ)) {
                read(segment, file, segment.equals(segments.getFirst()) ? start.offset() : 0);
            }
        }
    }

    private void read(SegmentName segment, StoreFile file, long offset) {
        SegmentReader reader = new SegmentReader(file, offset, checksum);
        int before = checksum.value();
        long records = offset == 0 ? 0 : 2;
        SegmentReader.Step step = reader.next();
        while (step == SegmentReader.Step.RECORD && damage == null) {
            take(segment, reader, records++, before);
            before = checksum.value();
            if (damage == null) {
                step = reader.next();
            }
        }
        endOffset = reader.offset();
        if (step == SegmentReader.Step.DAMAGE) {
            damage = reader.damage();
            checksum.restart(before);
        }
        if (records < 2) {
            throw damage != null ? Refusals.damaged(damage) : new StoreRefusal(file.path(), 0,
                    "contains no records, not even the first ones of every segment",
                    Refusals.REPLACE_MEMBER);
        }
    }

    private void take(SegmentName segment, SegmentReader reader, long record, int checksumBefore) {
        boolean inPlace = record == 0 ? reader.type() == Frame.CRC
                : record == 1 == (reader.type() == Frame.METADATA) && reader.type() != Frame.CRC;
        if (!inPlace) {
            damage = reader.misplaced("has a record of type " + reader.type()
                    + " at a wrong position");
            return;
        }
        try {
            switch (reader.type()) {
                case Frame.METADATA -> takeMetadata(reader);
                case Frame.ENTRY -> takeEntry(segment, reader, checksumBefore);
                case Frame.STATE -> takeState(RecordContents.state(reader.content()));
                case Frame.SNAPSHOT -> takeSnapshot(reader);
                default -> { }
            }
        } catch (IOException malformed) {
            damage = reader.misplaced("has a record of type " + reader.type()
                    + " with invalid content");
        }
    }

    private void takeMetadata(SegmentReader reader) {
        ByteString content = reader.copyOfContent();
        if (metadata != null && !metadata.equals(content)) {
            damage = reader.misplaced("has other metadata than the segment before it");
        }
        metadata = content;
    }

    private void takeEntry(SegmentName segment, SegmentReader reader, int checksumBefore)
            throws IOException {
        EncodedEntry entry = RecordContents.entry(reader.content());
        long index = entry.index();
        if (index > last.index() + 1) {
            damage = reader.misplaced("has entry " + index + " after entry " + last.index());
            return;
        }
        if (index <= last.index() && index <= state.commit()) {
            damage = reader.misplaced("has entry " + index + " again, although it was already"
                    + " committed");
            return;
        }
        if (entry.term() - state.term() > MAX_TERM_STEP) {
            damage = reader.misplaced("has an entry of term " + entry.term() + " after term "
                    + state.term());
            return;
        }
        offsets.add(index, segment, reader.offset(), checksumBefore);
        last = new WalPosition(index, entry.term());
        passed.confChanges += entry.type() == RecordContents.CONF_CHANGE ? 1 : 0;
        if (index == from.index()) {
            passed.termAtPosition = entry.term();
        }
        if (index <= from.index()) {
            passed.note(last);
            passed.keep(entry);
        }
        long kept = index - from.index() - 1;
        entries.truncate(Math.max(0, kept));
        if (kept == entries.size()) {
            entries.add(entry, state.commit());
        }
    }

    private void takeState(WalState next) {
        if (state.equals(WalState.NONE) && followsRestoredState(next)) {
            beginAfter(last);
        }
        state = next;
        entries.evictCommitted(next.commit());
    }

    /// Whether the first state record was written by `snapshot restore` of etcd or of an earlier
    /// kvd. Such a log contains the new members as conf changes of term 1, but the engine also
    /// contains restored data that is in no entry. It is recognized by its vote in term 1: a new
    /// cluster votes from term 2 on.
    private boolean followsRestoredState(WalState first) {
        return first.term() == 1 && first.vote() != 0 && last.index() > 0
                && first.commit() == last.index() && passed.confChanges == last.index();
    }

    /// Restarts the log after a position, because the entries before it do not produce the state in
    /// the engine.
    private void beginAfter(WalPosition position) {
        last = position;
        entries.truncate(0);
        offsets.clear();
        passed.terms.clear();
        passed.kept.clear();
    }

    private void takeSnapshot(SegmentReader reader) throws IOException {
        WalSnapshot snapshot = RecordContents.snapshot(reader.content());
        snapshots.add(snapshot);
        if (snapshot.index() == from.index()) {
            passed.termAtPosition = snapshot.term();
        }
        if (snapshot.index() > last.index() || contradicts(snapshot.position())) {
            beginAfter(snapshot.position());
        }
    }

    /// Whether the log contains an entry of another term at the snapshot's index. Then that entry
    /// and all later ones were never committed, and a leader's snapshot has replaced them.
    private boolean contradicts(WalPosition snapshot) {
        long kept = snapshot.index() - from.index() - 1;
        if (kept >= entries.size()) {
            // The log was restarted after `from`, so there are no entries to compare with.
            return false;
        }
        long known = kept >= 0 ? entries.term(snapshot.index()) : passed.term(snapshot.index());
        return known >= 0 && known != snapshot.term();
    }

    /// Checks that the log contains the position and continues from it without a gap.
    ///
    /// @throws StoreRefusal if the position is missing or a gap follows it
    void requirePosition() {
        if (last.index() != from.index() + entries.size()) {
            if (from.index() == 0) {
                throw new StoreRefusal(directory.path(), "continues after a snapshot, but the"
                        + " storage engine is empty",
                        "put the engine's directory back if it was moved. If it is damaged or"
                                + " lost, " + Refusals.REPLACE_MEMBER);
            }
            throw new StoreRefusal(directory.path(), last.index() < from.index()
                    ? "ends at entry " + last.index() + ", but the storage engine has applied "
                            + from.index()
                    : "continues after a snapshot, but the storage engine has applied only "
                            + from.index(),
                    Refusals.REPLACE_MEMBER);
        }
        if (passed.termAtPosition != from.term()) {
            throw new StoreRefusal(directory.path(), "has entry " + from.index() + " of term "
                    + passed.termAtPosition + ", but the storage engine has applied one of term "
                    + from.term(), Refusals.REPLACE_MEMBER);
        }
    }

    /// Whether the entries continue from the position without a gap. Unlike [#requirePosition],
    /// accepts a scan that begins just after it.
    boolean continues() {
        return last.index() == from.index() + entries.size()
                && (passed.termAtPosition == from.term() || passed.termAtPosition < 0);
    }

    ByteString metadata() {
        return metadata;
    }

    WalState state() {
        return state;
    }

    List<EncodedEntry> entries() {
        return entries.inMemory();
    }

    List<WalPosition> leftOnDisk() {
        return entries.onDiskPositions();
    }

    List<WalSnapshot> snapshots() {
        return snapshots;
    }

    /// The positions up to `from` at which the term changes, starting with the first entry that was
    /// read.
    List<WalPosition> earlier() {
        return passed.terms;
    }

    /// The entries up to `from` that `wanted` has selected.
    List<EncodedEntry> wanted() {
        return passed.kept;
    }

    WalPosition last() {
        return last;
    }

    EntryOffsets offsets() {
        return offsets;
    }

    /// The running checksum after the last valid record.
    RunningChecksum checksum() {
        return checksum;
    }

    /// Offset in the last segment at which the next record is written.
    long endOffset() {
        return endOffset;
    }

    /// The damage in the last segment; null if there is none.
    Damage damage() {
        return damage;
    }

    /// What is kept of the skipped entries: their terms, which followers may still need. They are
    /// stored as the positions at which the term changes.
    private static final class Passed {

        private final ArrayList<WalPosition> terms = new ArrayList<>();
        private final ArrayList<EncodedEntry> kept = new ArrayList<>();
        private final Predicate<EncodedEntry> wanted;
        private long termAtPosition;
        private long confChanges;

        Passed(Predicate<EncodedEntry> wanted) {
            this.wanted = wanted;
        }

        /// Term of a skipped entry; -1 if it is unknown.
        long term(long index) {
            long term = -1;
            for (WalPosition change : terms) {
                term = change.index() <= index ? change.term() : term;
            }
            return term;
        }

        void note(WalPosition entry) {
            while (!terms.isEmpty() && terms.getLast().index() >= entry.index()) {
                terms.removeLast();
            }
            if (terms.isEmpty() || terms.getLast().term() != entry.term()) {
                terms.add(entry);
            }
        }

        void keep(EncodedEntry entry) {
            while (!kept.isEmpty() && kept.getLast().index() >= entry.index()) {
                kept.removeLast();
            }
            if (wanted.test(entry)) {
                kept.add(entry);
            }
        }
    }
}
