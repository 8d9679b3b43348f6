package kv.store.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// A row that does not have the format of its table. The tools report it before it gets into a
/// store. A member does not look for it, because earlier releases have let such rows in, and that
/// data must stay usable.
///
/// @param problem what is wrong, without a quotation of the row
public record InvalidRow(Table table, byte[] key, byte[] value, String problem) {

    private static final int MAX_QUOTED_BYTES = 200;

    /// Checks a row; empty if it is valid.
    public static Optional<InvalidRow> of(Table table, byte[] key, byte[] value) {
        return RowChecks.problem(table, key, value)
                .map(problem -> new InvalidRow(table, key, value, problem));
    }

    /// Reads all rows of all tables, and passes the invalid ones to `receiver`.
    public static void findAll(StorageReads rows, Consumer<InvalidRow> receiver) {
        for (Table table : Table.values()) {
            rows.scan(table, new byte[0], null, (key, value) -> {
                of(table, key, value).ifPresent(receiver);
                return true;
            });
        }
    }

    /// A valid value with what a member reads in this row; empty if there is none.
    public Optional<byte[]> repairedValue() {
        try {
            return Optional.ofNullable(switch (table) {
                case KEY -> KeyValueCodec.normalize(value);
                case LEASE -> LeaseRow.decodeStored(value).encode();
                case AUTH_USERS -> AuthRows.storedUser(key, value).toByteArray();
                case AUTH_ROLES -> AuthRows.storedRole(key, value).toByteArray();
                default -> null;
            }).filter(repaired -> RowChecks.problem(table, key, repaired).isEmpty());
        } catch (UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /// Names the row and its problem, but quotes no name that a user has chosen.
    public String describeWithoutNames() {
        return describe(switch (table) {
            case KEY -> RowChecks.isRevision(key) ? ", " + revision() : "";
            case AUTH_USERS, AUTH_ROLES -> "";
            default -> ", " + name();
        });
    }

    /// Names the row and its problem. The value is not shown, because it may be a secret.
    public String describe() {
        return describe(", " + name());
    }

    private String describe(String name) {
        return "an invalid row (table " + table.bucket() + name + "): " + problem;
    }

    private String name() {
        if (table == Table.KEY && RowChecks.isRevision(key)) {
            return revision() + userKey().map(name -> ", key " + quote(name)).orElse("");
        }
        return switch (table) {
            case KEY, LEASE, ALARM -> "key "
                    + HexFormat.of().formatHex(key, 0, Math.min(key.length, MAX_QUOTED_BYTES));
            default -> "key " + quote(key);
        };
    }

    private String revision() {
        return "revision " + RevisionKey.main(key) + "." + RevisionKey.sub(key);
    }

    private Optional<byte[]> userKey() {
        try {
            return Optional.of(KeyValueCodec.key(value));
        } catch (UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    private static String quote(byte[] name) {
        int length = Math.min(name.length, MAX_QUOTED_BYTES);
        return '"' + TextFormat.escapeBytes(ByteString.copyFrom(name, 0, length))
                + (length < name.length ? "\"..." : "\"");
    }
}
