package kv.store.schema;

import com.google.gson.JsonParseException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import kv.api.spi.storage.Table;

/// The format that a row of each table must have. A row whose name this release does not know is
/// valid. Stateless.
final class RowChecks {

    private static final String HEX_ID = "[0-9a-fA-F]{1,16}";
    private static final String VERSION = "\\d+\\.\\d+.*";
    private static final Optional<String> WRONG_WIRE_TYPE =
            Optional.of("a field has the wrong wire type");

    private RowChecks() {
    }

    /// Says what is wrong with a row, without quoting it; empty if the row is valid.
    static Optional<String> problem(Table table, byte[] key, byte[] value) {
        return switch (table) {
            case KEY -> keyValue(key, value);
            case LEASE -> lease(key, value);
            case ALARM -> decodes(() -> AlarmRow.decode(key), "its key is not an alarm");
            case AUTH -> auth(key, value);
            case AUTH_USERS -> decodes(() -> AuthRows.user(value), "its value is not a user");
            case AUTH_ROLES -> decodes(() -> AuthRows.role(value), "its value is not a role");
            case MEMBERS -> memberId(key).or(() -> member(value));
            case MEMBERS_REMOVED -> memberId(key);
            case CLUSTER -> cluster(text(key), value);
            case META -> meta(text(key), value);
        };
    }

    private static Optional<String> keyValue(byte[] key, byte[] value) {
        if (!isRevision(key)) {
            return Optional.of("its key is not a revision");
        }
        KeyValueCodec.Fields fields;
        try {
            fields = KeyValueCodec.read(value, 0, value.length);
        } catch (UncheckedIOException invalid) {
            return Optional.of("its value is not a KeyValue");
        }
        return fields.ordered() || isReadAlike(fields, value) ? Optional.empty() : WRONG_WIRE_TYPE;
    }

    /// The library skips a field of the wrong wire type, a store reads it, and etcd up to 3.6
    /// refuses the row.
    private static boolean isReadAlike(KeyValueCodec.Fields fields, byte[] value) {
        try {
            KeyValueCodec.Fields stored = KeyValueCodec.readStored(value, 0, value.length);
            return Arrays.equals(stored.key(), fields.key())
                    && stored.stamp().equals(fields.stamp())
                    && stored.valueOffset() == fields.valueOffset()
                    && stored.valueSize() == fields.valueSize();
        } catch (UncheckedIOException invalid) {
            return false;
        }
    }

    private static Optional<String> lease(byte[] key, byte[] value) {
        try {
            LeaseRow lease = LeaseRow.decode(value);
            return lease.equals(LeaseRow.decodeStored(value))
                    ? unless(Arrays.equals(key, LeaseRow.key(lease.id())),
                            "its value has another id than its key")
                    : WRONG_WIRE_TYPE;
        } catch (UncheckedIOException invalid) {
            return Optional.of("its value is not a lease");
        }
    }

    private static Optional<String> auth(byte[] key, byte[] value) {
        if (Arrays.equals(key, AuthRows.enabledKey())) {
            return unless(Arrays.equals(value, AuthRows.enabled(AuthRows.enabled(value))),
                    "its value is neither 0 nor 1");
        }
        return Arrays.equals(key, AuthRows.revisionKey()) ? number(value) : Optional.empty();
    }

    private static Optional<String> cluster(String name, byte[] value) {
        return switch (name) {
            case ClusterRows.CLUSTER_VERSION -> version(value);
            case ClusterRows.DOWNGRADE -> decodes(
                    () -> ClusterRows.Downgrade.decode(value), "its value is not a downgrade");
            case ClusterRows.RULES_INDEX -> number(value);
            case ClusterRows.UNMARKED_LEARNERS -> unless(
                    Arrays.stream(text(value).split(",")).allMatch(id -> id.matches(HEX_ID)),
                    "its value is not a list of members' ids");
            default -> name.startsWith(ClusterRows.REFUSED_LEARNER_PREFIX)
                    ? member(value) : Optional.empty();
        };
    }

    private static Optional<String> meta(String name, byte[] value) {
        return switch (name) {
            case MetaRows.CONSISTENT_INDEX, MetaRows.TERM -> number(value);
            case MetaRows.CONF_STATE -> decodes(
                    () -> ConfStateRow.decode(value), "its value is not a configuration of Raft");
            case MetaRows.STORAGE_VERSION -> version(value);
            case MetaRows.SCHEDULED_COMPACT_REVISION, MetaRows.FINISHED_COMPACT_REVISION ->
                    unless(RevisionKey.valid(value), "its value is not a revision");
            default -> Optional.empty();
        };
    }

    static boolean isRevision(byte[] key) {
        return RevisionKey.valid(key) && RevisionKey.main(key) >= 0;
    }

    private static Optional<String> memberId(byte[] key) {
        return unless(text(key).matches(HEX_ID), "its key is not a member's id");
    }

    private static Optional<String> member(byte[] value) {
        return decodes(() -> MemberRow.decode(value), "its value is not a member");
    }

    private static Optional<String> number(byte[] value) {
        return unless(value.length == Long.BYTES, "its value is not a number of 8 bytes");
    }

    private static Optional<String> version(byte[] value) {
        return unless(text(value).matches(VERSION), "its value is not a version");
    }

    private static Optional<String> decodes(Runnable decoder, String problem) {
        try {
            decoder.run();
            return Optional.empty();
        } catch (UncheckedIOException | JsonParseException invalid) {
            return Optional.of(problem);
        }
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
