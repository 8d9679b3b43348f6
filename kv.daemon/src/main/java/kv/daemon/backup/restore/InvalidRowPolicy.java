package kv.daemon.backup.restore;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.EngineLoader;
import kv.store.file.StoreRefusal;
import kv.store.schema.InvalidRow;

/// Decides what a restore does with invalid rows. Immutable.
public final class InvalidRowPolicy {

    /// The flag of the restores that selects [#repair].
    public static final String FLAG = "--repair-invalid-rows";
    /// The help text of that flag.
    public static final String HELP = "rewrite invalid rows, or leave them out if they cannot be"
            + " read, and name each";

    /// Fails with a [StoreRefusal] at the first invalid row.
    public static final InvalidRowPolicy REFUSE = new InvalidRowPolicy((file, row) -> {
        throw new StoreRefusal(file, "has " + row.describe(), "use another snapshot, or restore"
                + " every member with " + FLAG + "; see docs/reference/recovery.md#invalid-rows.");
    });

    /// Copies invalid rows as they are, for data that a running cluster has had until now.
    public static final InvalidRowPolicy KEEP =
            new InvalidRowPolicy((_, row) -> Optional.of(row.value()));

    /// Returns the value to restore; empty if the row is left out.
    private final BiFunction<Path, InvalidRow, Optional<byte[]>> replacement;

    private InvalidRowPolicy(BiFunction<Path, InvalidRow, Optional<byte[]>> replacement) {
        this.replacement = replacement;
    }

    /// Repairs each invalid row or leaves it out, with a warning.
    public static InvalidRowPolicy repair(PrintStream err) {
        return new InvalidRowPolicy((_, row) -> {
            Optional<byte[]> repaired = row.repairedValue();
            err.println("warning: " + row.describe() + "; "
                    + (repaired.isPresent() ? describeRepair(row.table()) : "it is left out"));
            return repaired;
        });
    }

    private static String describeRepair(Table table) {
        return switch (table) {
            case AUTH_USERS -> "the user is kept without a password and roles";
            case AUTH_ROLES -> "the role is kept without permissions";
            default -> "it is rewritten with the fields that can be read";
        };
    }

    /// Refuses or reports the invalid rows of a snapshot, without writing anything.
    public void check(Path file, StorageReads rows) {
        InvalidRow.findAll(rows, row -> replacement.apply(file, row));
    }

    /// Returns a sink that applies this policy, and passes the remaining rows on.
    public EngineLoader.RowSink filter(Path file, EngineLoader.RowSink next) {
        return (table, key, value) -> {
            Optional<InvalidRow> invalid = InvalidRow.of(table, key, value.toBytes());
            if (invalid.isEmpty()) {
                next.row(table, key, value);
            } else {
                replacement.apply(file, invalid.get())
                        .ifPresent(bytes -> next.row(table, key, Slice.of(bytes)));
            }
        };
    }
}
