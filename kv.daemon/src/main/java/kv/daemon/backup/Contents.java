package kv.daemon.backup;

import java.util.List;
import java.util.Optional;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.NewerVersion;
import kv.store.schema.MetaRows;

/// Checks the metadata of a database file before it is loaded.
final class Contents {

    private static final String AUTH_ENABLED = "authEnabled";

    private Contents() {
    }

    /// Checks whether the file can be restored.
    ///
    /// @return warnings for the operator
    /// @throws SnapshotFailure when a newer version wrote it
    static List<String> check(StorageReads file) {
        NewerVersion.in(file).ifPresent(newer -> {
            throw SnapshotFailure.because("the snapshot " + newer.problem() + ". Next: "
                    + newer.adviceForSnapshot() + ".");
        });
        boolean auth = row(file, Table.AUTH, AUTH_ENABLED)
                .filter(row -> row.length == 1 && row[0] == 1).isPresent();
        return auth ? List.of("authentication is enabled in the snapshot: clients need the users"
                + " and passwords of that time") : List.of();
    }

    private static Optional<byte[]> row(StorageReads file, Table table, String key) {
        return Optional.ofNullable(file.get(table, MetaRows.key(key)));
    }
}
