package kv.store.wal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.process.ResourceShortage;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// Reads a damaged write-ahead log as a series of intact runs between the damaged spots, each with
/// a [LogScan]. Used once.
///
/// The tail comes from the last run that reaches back to the requested position. That run's first
/// entry replaces all earlier records of the same or a higher index, so damage before it loses
/// nothing.
final class LogSalvage {

    private static final WalPosition SKIP_ALL = new WalPosition(Long.MAX_VALUE, 0);

    private final WalDirectory directory;
    private final Optional<WalPosition> fromPosition;
    private final List<SegmentName> segments;
    private final List<WalSnapshot> snapshots = new ArrayList<>();
    private final List<String> damageFindings = new ArrayList<>();
    private Optional<ByteString> metadata = Optional.empty();
    private WalState state = WalState.NONE;
    private WalPosition lastPosition = WalPosition.START;
    private SalvagedLog.Tail tail = new SalvagedLog.Tail(List.of(), 0, false);
    private Optional<TornTail> tornTail = Optional.empty();

    /// The beginning of an intact run of log records.
    ///
    /// @param segmentNumber the position of the run's first segment in the list of all segments
    private record IntactRun(int segmentNumber, LogScan.Start start) {
    }

    /// The damaged spot at which an intact run of records ends.
    ///
    /// @param offset negative if nothing more can be read from the file
    private record DamagedSpot(Path file, long offset, String finding) {
    }

    LogSalvage(WalDirectory directory, Optional<WalPosition> fromPosition) {
        this.directory = directory;
        this.fromPosition = fromPosition;
        segments = directory.segments();
    }

    SalvagedLog read() {
        if (segments.isEmpty()) {
            damageFindings.add(
                    directory.path() + " contains no log (--wal-dir names another place)");
        }
        Optional<IntactRun> piece = segments.stream().findFirst()
                .map(first -> new IntactRun(0, new LogScan.Start(0, 0, first.firstIndex())));
        boolean endsWhole = false;
        while (piece.isPresent()) {
            Optional<DamagedSpot> broken = read(piece.get());
            endsWhole = broken.isEmpty();
            piece = broken.flatMap(this::nextRunAfter);
        }
        return new SalvagedLog(metadata, state, lastPosition, snapshots, tail, damageFindings,
                endsWhole, tornTail);
    }

    private Optional<DamagedSpot> read(IntactRun piece) {
        LogScan scan = new LogScan(directory, fromPosition.orElse(SKIP_ALL));
        Optional<DamagedSpot> broken = scan(scan, piece);
        metadata = metadata.or(() -> Optional.ofNullable(scan.metadata()));
        state = scan.state().equals(WalState.NONE) ? state : scan.state();
        lastPosition = scan.last().term() == 0 ? lastPosition : scan.last();
        snapshots.addAll(scan.snapshots());
        broken.ifPresent(place -> damageFindings.add(place.finding()));
        if (fromPosition.isPresent() && scan.continues()) {
            tail = new SalvagedLog.Tail(scan.entries(), state.commit(), broken.isEmpty());
        } else if (fromPosition.isPresent() && damageFindings.isEmpty()) {
            explainGap(scan);
        }
        return broken;
    }

    private Optional<DamagedSpot> scan(LogScan scan, IntactRun piece) {
        try {
            scan.read(segments.subList(piece.segmentNumber(), segments.size()), piece.start());
            try (StoreFile file = directory.open(segments.getLast(), OpenMode.READ)) {
                tornTail = LogRepair.judge(scan, file,
                        fromPosition.map(WalPosition::index).orElse(0L));
            }
            return Optional.empty();
        } catch (StoreRefusal refused) {
            if (isShortage(refused)) {
                throw refused;
            }
            return Optional.of(
                    new DamagedSpot(refused.file(), refused.offset(), refused.finding()));
        } catch (BrokenStore failed) {
            if (isShortage(failed)) {
                throw failed;
            }
            return Optional.of(new DamagedSpot(failed.file(), BrokenStore.NO_OFFSET, failed.file()
                    + " at offset " + failed.offset() + " cannot be read"));
        }
    }

    /// Whether the failure is a lack of resources or permissions. The file may then be intact, so
    /// its entries must not be given up.
    private static boolean isShortage(Throwable failure) {
        return ResourceShortage.in(failure).isPresent();
    }

    private void explainGap(LogScan scan) {
        try {
            scan.requirePosition();
        } catch (StoreRefusal refused) {
            damageFindings.add(refused.finding());
        }
    }

    /// Finds the next intact run: the first entry after a damaged spot whose checksum can be
    /// verified.
    private Optional<IntactRun> nextRunAfter(DamagedSpot broken) {
        int first = segments.stream().map(directory::file).toList().indexOf(broken.file());
        if (first < 0) {
            return Optional.empty();
        }
        for (int i = broken.offset() < 0 ? first + 1 : first; i < segments.size(); i++) {
            Optional<LogScan.Start> start =
                    findIntactEntry(segments.get(i), i == first ? broken : null);
            if (start.isPresent()) {
                return Optional.of(new IntactRun(i, start.get()));
            }
        }
        return Optional.empty();
    }

    /// @param broken the damaged spot in this segment; null to search from the segment's beginning
    private Optional<LogScan.Start> findIntactEntry(SegmentName segment, DamagedSpot broken) {
        try (StoreFile file = directory.open(segment, OpenMode.READ)) {
            RunningChecksum checksum = new RunningChecksum(0);
            SegmentReader reader =
                    new SegmentReader(file, broken == null ? 0 : broken.offset(), checksum);
            return broken == null || reader.skipDamage()
                    ? findIntactEntry(reader, checksum) : Optional.empty();
        } catch (StoreRefusal | BrokenStore unreadable) {
            if (isShortage(unreadable)) {
                throw unreadable;
            }
            return Optional.empty();
        }
    }

    private Optional<LogScan.Start> findIntactEntry(SegmentReader reader,
            RunningChecksum checksum) {
        while (true) {
            int before = checksum.value();
            SegmentReader.Step step = reader.next();
            if (step == SegmentReader.Step.END
                    || step == SegmentReader.Step.DAMAGE && !reader.skipDamage()) {
                return Optional.empty();
            }
            if (step == SegmentReader.Step.RECORD && isOfOtherMember(reader)) {
                return Optional.empty();
            }
            long index = step == SegmentReader.Step.RECORD ? absorbRecord(reader) : 0;
            if (index > 0) {
                return Optional.of(new LogScan.Start(reader.offset(), before, index));
            }
        }
    }

    private boolean isOfOtherMember(SegmentReader reader) {
        return reader.type() == Frame.METADATA
                && metadata.filter(own -> !own.equals(reader.copyOfContent())).isPresent();
    }

    /// Keeps the metadata, state or snapshot from an intact record that lies between two runs.
    ///
    /// @return the entry's index if the record is a log entry, otherwise 0
    private long absorbRecord(SegmentReader reader) {
        try {
            switch (reader.type()) {
                case Frame.ENTRY -> {
                    return RecordContents.entry(reader.content()).index();
                }
                case Frame.METADATA -> metadata = Optional.of(reader.copyOfContent());
                case Frame.STATE -> state = RecordContents.state(reader.content());
                case Frame.SNAPSHOT -> snapshots.add(RecordContents.snapshot(reader.content()));
                default -> { }
            }
            return 0;
        } catch (IOException malformed) {
            return 0;
        }
    }
}
