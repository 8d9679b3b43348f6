package kv.daemon.rehearsal;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.daemon.backup.output.ProgressLines;
import kv.store.schema.AuthRows;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.LeaseRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Compares the keys with their history, the leases, the users and the roles of two states, row by
/// row. Needs memory for the names of one state's keys, but not for values. Used by one thread.
final class StateComparison {

    private final StorageReads etcd;
    private final StorageReads kvd;
    private final Exemptions exemptions;
    private final ProgressLines progress;
    private final List<String> counts = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();

    /// What is not compared.
    record Exemptions(Set<Long> leaseIds, boolean compactRevision, boolean passwords) {
        static final Exemptions NONE = new Exemptions(Set.of(), false, false);
    }

    /// Runs the comparison.
    StateComparison(
            StorageReads etcd, StorageReads kvd, Exemptions exemptions, ProgressLines progress) {
        this.etcd = etcd;
        this.kvd = kvd;
        this.exemptions = exemptions;
        this.progress = progress;
        if (compactRevision(etcd) != compactRevision(kvd) && !exemptions.compactRevision()) {
            differences.add("compact revision: " + compactRevision(etcd) + " in etcd, "
                    + compactRevision(kvd) + " in kvd");
        }
        compare(Table.KEY, "key versions");
        compare(Table.LEASE, "leases");
        compare(Table.AUTH_USERS, "users");
        compare(Table.AUTH_ROLES, "roles");
        compare(Table.AUTH, "auth settings");
    }

    /// How many rows of each kind were compared.
    String counts() {
        return String.join(", ", counts);
    }

    /// One line for each kind of row that differs.
    List<String> differences() {
        return differences;
    }

    private void compare(Table table, String label) {
        var expected = new RowCursor(etcd, table, filter(etcd, table));
        var actual = new RowCursor(kvd, table, filter(kvd, table));
        long rowCount = 0;
        long differentCount = 0;
        String firstDifference = "";
        while (expected.peek() != null || actual.peek() != null) {
            int order = expected.peek() == null ? 1 : actual.peek() == null ? -1
                    : Arrays.compareUnsigned(expected.peek().key(), actual.peek().key());
            RowCursor.Row row = order <= 0 ? expected.take() : actual.take();
            boolean equal = order == 0 && content(table, row).equals(content(table, actual.take()));
            if (!equal && differentCount++ == 0) {
                firstDifference = describe(table, row, order);
            }
            rowCount++;
            progress.add(row.value().length);
        }
        counts.add(label + " " + rowCount);
        if (differentCount > 0) {
            differences.add(label + ": " + differentCount + " different; " + firstDifference);
        }
    }

    private static String describe(Table table, RowCursor.Row row, int order) {
        String place = switch (table) {
            case KEY -> ", at revision " + RevisionKey.main(row.key()) + ",";
            case LEASE -> ", with the id " + HexFormat.of().formatHex(row.key()) + ",";
            default -> "";
        };
        return "the first" + place + (order == 0 ? " has other content"
                : " is only in " + (order < 0 ? "etcd" : "kvd"));
    }

    /// The part of a row that all members must agree on. Whether a member stores the checkpoints of
    /// leases depends on its flags.
    private Object content(Table table, RowCursor.Row row) {
        return switch (table) {
            case LEASE -> LeaseRow.decode(row.value()).ttlSeconds();
            case AUTH_USERS -> exemptions.passwords()
                    ? AuthRows.user(row.value()).toBuilder().clearPassword().build()
                    : AuthRows.user(row.value());
            default -> ByteBuffer.wrap(row.value());
        };
    }

    private RowCursor.RowFilter filter(StorageReads state, Table table) {
        return switch (table) {
            case KEY -> {
                BitSet compacted = compactedPositions(state);
                yield (position, _) -> !compacted.get(position);
            }
            case LEASE -> (_, row) -> !exemptions.leaseIds().contains(LeaseRow.decode(row).id());
            default -> (_, _) -> true;
        };
    }

    /// Finds the rows that no read can reach: those that were replaced or deleted at the compact
    /// revision. A snapshot still has some of them if it was saved during a compaction.
    private BitSet compactedPositions(StorageReads state) {
        long revision = Math.max(compactRevision(etcd), compactRevision(kvd));
        var compacted = new BitSet();
        Map<ByteString, Integer> livePositions = new HashMap<>();
        state.scan(Table.KEY, new byte[0], RevisionKey.of(revision + 1, 0), (rowKey, row) -> {
            int position = compacted.length();
            compacted.set(position);
            ByteString key = ByteString.copyFrom(KeyValueCodec.key(row));
            if (RevisionKey.tombstone(rowKey)) {
                livePositions.remove(key);
            } else {
                livePositions.put(key, position);
            }
            return true;
        });
        livePositions.values().forEach(compacted::clear);
        return compacted;
    }

    private static long compactRevision(StorageReads state) {
        return Stream.of(MetaRows.SCHEDULED_COMPACT_REVISION, MetaRows.FINISHED_COMPACT_REVISION)
                .mapToLong(name -> MetaRows.revision(state.get(Table.META, MetaRows.key(name)), 0))
                .max().orElseThrow();
    }
}
