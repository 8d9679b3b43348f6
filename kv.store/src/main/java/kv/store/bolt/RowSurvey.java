package kv.store.bolt;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import kv.api.spi.storage.Table;
import kv.store.schema.InvalidRow;
import kv.store.schema.RevisionKey;

/// What a tool must know about the rows of a database file, collected while the file is
/// [checked][BoltFile#check(BoltFile.Buckets)]. One thread.
///
/// It only notes that there is an invalid row, because damage that is found later would be the
/// better explanation.
public final class RowSurvey implements BoltFile.Buckets {

    private long newestRevision;
    private boolean hasInvalidRow;

    @Override
    public BiConsumer<byte[], byte[]> begin(byte[] name) {
        Table table = Table.ofBucket(new String(name, StandardCharsets.UTF_8)).orElse(null);
        return (key, value) -> {
            if (table == Table.KEY && RevisionKey.valid(key)) {
                newestRevision = Math.max(newestRevision, RevisionKey.main(key));
            }
            hasInvalidRow |= table != null && InvalidRow.of(table, key, value).isPresent();
        };
    }

    /// The revision of the newest row; 0 if there is none.
    public long newestRevision() {
        return newestRevision;
    }

    /// Whether any row so far is an [InvalidRow].
    public boolean hasInvalidRow() {
        return hasInvalidRow;
    }
}
