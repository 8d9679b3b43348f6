package kv.store.bolt;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import kv.api.spi.storage.Table;
import kv.store.schema.ClusterRows;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The result of `snapshot status` for a database file.
///
/// @param hash CRC-32C over names, keys and values of all buckets
/// @param revision the newest revision
/// @param totalKeys number of keys at that revision
/// @param totalBytes size of the database, without the checksum that may follow it in the file
/// @param version storage version, such as `3.7.0`; empty before etcd 3.6
public record SnapshotStatus(
        int hash, long revision, long totalKeys, long totalBytes, String version) {

    /// Checks the whole file and computes its status, in one pass. Holds all keys in memory.
    ///
    /// @param survey a new one. If it finds an invalid row, the status is incomplete
    /// @throws BoltDamage if the file is damaged
    public static SnapshotStatus of(BoltFile file, RowSurvey survey) {
        Totals totals = new Totals(survey);
        file.check(totals);
        return new SnapshotStatus((int) totals.crc.getValue(), survey.newestRevision(),
                totals.liveKeys.size(), file.databaseBytes(), totals.version);
    }

    private static final class Totals implements BoltFile.Buckets {

        private final RowSurvey survey;
        private final CRC32C crc = new CRC32C();
        /// One character for each byte, which takes less memory than a buffer around the bytes.
        private final Set<String> liveKeys = new HashSet<>();
        private String version = "";

        Totals(RowSurvey survey) {
            this.survey = survey;
        }

        @Override
        public BiConsumer<byte[], byte[]> begin(byte[] name) {
            crc.update(name);
            Table table = Table.ofBucket(text(name)).orElse(null);
            return survey.begin(name).andThen((key, value) -> {
                if (!survey.hasInvalidRow()) {
                    add(table, key, value);
                }
            });
        }

        private void add(Table table, byte[] key, byte[] value) {
            crc.update(key);
            crc.update(value);
            if (table == Table.KEY && RevisionKey.tombstone(key)) {
                liveKeys.remove(text(KeyValueCodec.key(value)));
            } else if (table == Table.KEY) {
                liveKeys.add(text(KeyValueCodec.key(value)));
            } else if (table == Table.META && text(key).equals(MetaRows.STORAGE_VERSION)) {
                version = ClusterRows.version(value);
            }
        }

        private static String text(byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
