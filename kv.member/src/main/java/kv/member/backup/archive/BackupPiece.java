package kv.member.backup.archive;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One file or S3 object of the backup, as described by its name: a snapshot or a run of log
/// entries.
///
/// A week of a busy cluster has 300,000 pieces. So only the snapshots and the first log piece of
/// each hour are in the *catalog*, which a member lists; the others are in a folder for their hour.
///
/// @param historyId the id of its history
/// @param firstIndex its first entry; 1 for a snapshot, and `lastIndex + 1` for a log piece
///     without entries
/// @param lastIndex its last entry
/// @param revision the revision of its newest moment
/// @param timeMs the time of its newest moment
/// @param fingerprint the [LogFingerprint] after its last entry
public record BackupPiece(String historyId, Kind kind, long firstIndex, long lastIndex,
        long revision, long timeMs, long fingerprint) {

    /// The time span of one folder of the log.
    public static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /// Orders the pieces of a history by their entries.
    static final Comparator<BackupPiece> ORDER = Comparator.comparingLong(BackupPiece::firstIndex)
            .thenComparingLong(BackupPiece::lastIndex).thenComparingLong(BackupPiece::timeMs)
            .thenComparing(BackupPiece::name);

    static final String CATALOG_PREFIX = "histories/";
    static final String LOG_PREFIX = "log/";

    private static final DateTimeFormatter HOUR_FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile(
            "[a-z]+/([\\w-]+)/(?:[\\d-]+/)?N-N-N-N-(\\p{XDigit}{16})\\.(log|db)\\.lz4"
                    .replace("N", "(\\d{1,19})"));
    private static final int HEX = 16;

    /// What a piece contains, and where it is.
    public enum Kind {
        /// A snapshot file, in the catalog.
        SNAPSHOT,
        /// The first log piece of an hour, in the catalog. It shows that the hour's folder may have
        /// more pieces.
        FIRST_LOG_OF_HOUR,
        /// Any later log piece of an hour, in that hour's folder.
        LOG
    }

    /// Describes the snapshot of a moment.
    public static BackupPiece snapshot(String history, BackupMoment at, long fingerprint) {
        return new BackupPiece(
                history, Kind.SNAPSHOT, 1, at.index(), at.revision(), at.timeMs(), fingerprint);
    }

    /// Parses the name of an object; empty if it is not that of a piece.
    public static Optional<BackupPiece> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Kind kind = parts.group(7).equals("db") ? Kind.SNAPSHOT
                : name.startsWith(CATALOG_PREFIX) ? Kind.FIRST_LOG_OF_HOUR : Kind.LOG;
        String history = parts.group(1).intern(); // one copy for all its pieces
        try {
            return Optional.of(new BackupPiece(history, kind, Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3)), Long.parseLong(parts.group(4)),
                    Long.parseLong(parts.group(5)), Long.parseUnsignedLong(parts.group(6), HEX)))
                    .filter(piece -> piece.firstIndex > 0 && piece.firstIndex - 1 <= piece.lastIndex
                            && piece.name().equals(name));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /// The name of the piece's file or S3 object at the target.
    public String name() {
        return (kind == Kind.LOG ? hourFolder() : CATALOG_PREFIX + historyId + "/")
                + String.format(Locale.ROOT, "%012d-%012d-%d-%d-%016x.%s.lz4", firstIndex,
                        lastIndex, revision, timeMs, fingerprint,
                        kind == Kind.SNAPSHOT ? "db" : "log");
    }

    /// The moment after the piece's last entry. If a log piece was cut at the size limit, the true
    /// revision and time may be later than the returned ones.
    public BackupMoment endMoment() {
        return new BackupMoment(lastIndex, revision, timeMs);
    }

    /// The hour of the piece's time, counted from 1970.
    public long epochHour() {
        return timeMs / HOUR_MS;
    }

    String hourFolder() {
        return LOG_PREFIX + historyId + "/"
                + HOUR_FORMAT.format(Instant.ofEpochMilli(timeMs)) + "/";
    }
}
