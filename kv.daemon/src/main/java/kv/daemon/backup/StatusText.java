package kv.daemon.backup;

import java.util.List;
import kv.api.text.SizeText;
import kv.daemon.backup.output.TextTable;
import kv.store.bolt.SnapshotStatus;

/// Prints the status of a snapshot in the output formats of etcdutl.
final class StatusText {

    private static final List<String> HEADINGS =
            List.of("HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION");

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
                String.valueOf(status.totalKeys()), SizeText.of(status.totalBytes()),
                status.version());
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
}
