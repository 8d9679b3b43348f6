package kv.plugin.storage.rocksdb;

import java.util.List;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.EngineGate;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageReads.BriefVisitor;
import kv.api.spi.storage.StorageReads.RowVisitor;
import kv.api.spi.storage.StorageReads.SizeVisitor;
import kv.api.spi.storage.Table;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Holder;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/// Reads from an open database, on behalf of the engine and its snapshots. Any thread; the caller
/// must hold the [EngineGate], so that the native objects are not closed during the call.
///
/// @param families the column family of the commit point, then one for each table in the order of
///        the enum
/// @param odds decides whether [#getIfCached] looks into the cache
record RocksReads(
        RocksDB db, List<ColumnFamilyHandle> families, CacheOdds odds, ConcurrentGets gets) {

    private static final int KEY_ROOM = 64;
    private static final int VALUE_ROOM = 4096;

    ColumnFamilyHandle family(Table table) {
        return families.get(1 + table.ordinal());
    }

    DataFiles files() {
        return new DataFiles(db, family(Table.KEY));
    }

    byte[] get(ColumnFamilyHandle family, ReadOptions options, byte[] key) {
        try {
            return db.get(family, options, key);
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    /// Returns a row's value if it is in the cache. Uses `keyMayExist`, because `get` throws an
    /// exception if it is not, which costs more than a read from disk.
    byte[] getIfCached(Table table, ReadOptions options, byte[] key) {
        if (!odds.worthLooking()) {
            return null;
        }
        Holder<byte[]> value = new Holder<>();
        db.keyMayExist(family(table), options, key, value);
        odds.looked(value.getValue() != null);
        return value.getValue();
    }

    void scan(
            Table table, byte[] from, byte[] to, ReadOptions options, RowVisitor visitor) {
        if (to == null) {
            visit(table, from, options, visitor);
            return;
        }
        try (Slice end = new Slice(to)) {
            visit(table, from, options.setIterateUpperBound(end), visitor);
        }
    }

    /// Scans a table without copying the values. If RocksDB gets an empty array for a value, it
    /// only returns the value's length.
    void scanSizes(Table table, byte[] from, ReadOptions options, SizeVisitor visitor) {
        byte[] none = new byte[0];
        try (RocksIterator rows = db.newIterator(family(table), options)) {
            rows.seek(from);
            while (rows.isValid() && visitor.row(rows.key(), rows.value(none))) {
                rows.next();
            }
            rows.status();
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    /// Scans a table with one array for all keys and one for all values. The arrays grow as needed.
    void scanBriefly(
            Table table, byte[] from, byte[] to, ReadOptions options, BriefVisitor visitor) {
        try (Slice end = to == null ? null : new Slice(to)) {
            if (end != null) {
                options.setIterateUpperBound(end);
            }
            visitBriefly(table, from, options, visitor);
        }
    }

    private void visitBriefly(
            Table table, byte[] from, ReadOptions options, BriefVisitor visitor) {
        byte[] key = new byte[KEY_ROOM];
        byte[] value = new byte[VALUE_ROOM];
        try (RocksIterator rows = db.newIterator(family(table), options)) {
            for (rows.seek(from); rows.isValid(); rows.next()) {
                int keySize = rows.key(key);
                int valueSize = rows.value(value);
                if (keySize > key.length) {
                    key = rows.key();
                }
                if (valueSize > value.length) {
                    value = rows.value();
                }
                if (!visitor.row(key, keySize, value, valueSize)) {
                    break;
                }
            }
            rows.status();
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    /// The space that a range of rows takes in table files, give or take a block for each file.
    long tableBytes(Table table, byte[] from, byte[] to) {
        try (Slice start = new Slice(from); Slice end = new Slice(to)) {
            return db.getApproximateSizes(family(table), List.of(new Range(start, end)),
                    SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    /// The space that a range of rows takes in blob files. RocksDB has no such figure, but it can
    /// count the compressed bytes that a thread reads from them, and does not cache them.
    long blobBytes(Table table, byte[] from, byte[] to) {
        PerfLevel before = db.getPerfLevel();
        db.setPerfLevel(PerfLevel.ENABLE_COUNT);
        try (ReadOptions options = new ReadOptions().setFillCache(false)) {
            PerfContext counts = db.getPerfContext();
            counts.reset();
            scanBriefly(table, from, to, options, (key, keySize, value, valueSize) -> true);
            return counts.getBlobReadByte();
        } finally {
            db.setPerfLevel(before);
        }
    }

    StorageException broken(RocksDBException e) {
        String failed = "RocksDB in " + db.getName() + " failed: ";
        return OpenFailure.isDamage(e) ? new DamagedStorage(failed + files().explain(e), e)
                : new StorageException(failed + OpenFailure.reason(e), e);
    }

    private void visit(Table table, byte[] from, ReadOptions options, RowVisitor visitor) {
        try (RocksIterator rows = db.newIterator(family(table), options)) {
            rows.seek(from);
            while (rows.isValid() && visitor.row(rows.key(), rows.value())) {
                rows.next();
            }
            // The iterator also ends when it finds damage. This call then throws an exception.
            rows.status();
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }
}
