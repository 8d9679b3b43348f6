package kv.daemon.backup;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.MetaRows;

/// Checks the metadata of a database file before it is loaded.
final class Contents {

    /// The newest supported major version of etcd's database files.
    private static final int NEWEST_MAJOR = 3;
    private static final int NEWEST_MINOR = 7;
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\..*");
    private static final String AUTH_ENABLED = "authEnabled";

    private Contents() {
    }

    /// Checks whether the file can be restored.
    ///
    /// @return warnings for the operator
    /// @throws SnapshotFailure when a newer version wrote it
    static List<String> check(StorageReads file) {
        String version = row(file, Table.META, MetaRows.STORAGE_VERSION)
                .map(row -> new String(row, StandardCharsets.US_ASCII)).orElse("");
        Matcher parts = VERSION.matcher(version);
        if (parts.matches() && newer(Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)))) {
            throw SnapshotFailure.because("the snapshot has version " + version
                    + ", newer than " + NEWEST_MAJOR + "." + NEWEST_MINOR);
        }
        boolean auth = row(file, Table.AUTH, AUTH_ENABLED)
                .filter(row -> row.length == 1 && row[0] == 1).isPresent();
        return auth ? List.of("authentication is enabled in the snapshot: clients need the users"
                + " and passwords of that time") : List.of();
    }

    private static boolean newer(int major, int minor) {
        return major > NEWEST_MAJOR || major == NEWEST_MAJOR && minor > NEWEST_MINOR;
    }

    private static Optional<byte[]> row(StorageReads file, Table table, String key) {
        return Optional.ofNullable(file.get(table, MetaRows.key(key)));
    }
}
