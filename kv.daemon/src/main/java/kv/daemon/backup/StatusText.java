package kv.daemon.backup;

import java.util.List;
import java.util.Locale;
import kv.store.bolt.SnapshotStatus;

/// Prints the status of a snapshot in the output formats of etcdutl.
final class StatusText {

    private static final List<String> HEADINGS =
            List.of("HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION");
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final double UNIT = 1000;

    private StatusText() {
    }

    /// Formats the status.
    ///
    /// @throws SnapshotFailure when the format is unknown
    static String of(SnapshotStatus status, String form) {
        return switch (form) {
            case "simple" -> String.join(", ", cells(status));
            case "json" -> json(status);
            case "fields" -> fields(status);
            case "table" -> TextTable.of(HEADINGS, cells(status));
            case "protobuf" ->
                    throw SnapshotFailure.feature("protobuf not supported as output format");
            default -> throw SnapshotFailure.feature("unsupported output format");
        };
    }

    private static List<String> cells(SnapshotStatus status) {
        return List.of(Integer.toHexString(status.hash()), String.valueOf(status.revision()),
                String.valueOf(status.totalKeys()), size(status.totalBytes()), status.version());
    }

    private static String json(SnapshotStatus status) {
        return "{\"hash\":" + Integer.toUnsignedLong(status.hash())
                + ",\"revision\":" + status.revision() + ",\"totalKey\":" + status.totalKeys()
                + ",\"totalSize\":" + status.totalBytes()
                + ",\"version\":\"" + status.version() + "\"}";
    }

    private static String fields(SnapshotStatus status) {
        return "\"Hash\" : " + Integer.toUnsignedLong(status.hash())
                + "\n\"Revision\" : " + status.revision() + "\n\"Keys\" : " + status.totalKeys()
                + "\n\"Size\" : " + status.totalBytes() + "\n\"Version\" : " + status.version();
    }

    /// Formats a size as etcd does, for example `29 kB`.
    static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= UNIT && unit < UNITS.size() - 1) {
            value /= UNIT;
            unit++;
        }
        if (unit == 0) {
            return bytes + " B";
        }
        double tenths = Math.floor(value * 10 + 0.5) / 10;
        return String.format(Locale.ROOT, tenths < 10 ? "%.1f %s" : "%.0f %s", tenths,
                UNITS.get(unit));
    }
}
