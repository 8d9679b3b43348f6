package kv.plugin.storage.rocksdb;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.TablePropertiesCollectorFactory;

/// All settings of RocksDB, and the native objects that contain them. Must be closed after the
/// database.
///
/// Approximate memory outside the heap: the cache, the write buffers, 2 bytes for each row for the
/// block indexes (not in the cache, so that they are never evicted), and 4 MB for the library.
final class RocksSettings implements AutoCloseable {

    static final int ALL_FILES = -1;
    static final int BLOCK_BYTES = 8 << 10;
    /// Smaller values share a block, in which they compress better and are cached.
    static final int BLOB_BYTES = BLOCK_BYTES / 2;

    /// Each shard of the cache of open files has an equal part of the limit, so few files need
    /// few shards.
    private static final int FILES_FOR_ALL_SHARDS = 1024;
    private static final long LOG_FILE_BYTES = 1L << 20;
    private static final int LOG_FILES = 4;
    private static final int CACHE_SHARD_BITS = 4;
    private static final long SYNC_EVERY_BYTES = 1L << 20;
    private static final long FILE_BUFFER_BYTES = 128 << 10;
    private static final int BACKGROUND_JOBS = 2;
    /// Number of deletions that trigger a compaction of a table file before its level is full: this
    /// many among [#NEIGHBOURS] consecutive entries. The share [#DELETIONS_SHARE] of all its
    /// entries also triggers it. Not for the table `key`, whose rows differ too much in size.
    private static final int DELETIONS = 8 << 10;
    private static final int NEIGHBOURS = 16 << 10;
    private static final double DELETIONS_SHARE = 0.5;
    /// So high that all blocks of a file are looked up, even if few of them are in the cache.
    private static final String UNCACHE_AGGRESSIVENESS = "1000000";
    /// Number of flushed files that may wait for a compaction before writes are slowed. They pile
    /// up during the work of [SpaceReclaimer], but hardly overlap, and so cost reads little.
    private static final int WAITING_FILES = 64;

    private final Cache cache;
    private final DBOptions database;
    private final TablePropertiesCollectorFactory deletions =
            TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                    NEIGHBOURS, DELETIONS, DELETIONS_SHARE);
    private final ColumnFamilyOptions family;
    private final ColumnFamilyOptions keyFamily;
    private final boolean readOnly;

    /// @param openFiles the most files to keep open; [#ALL_FILES] opens and checks every table
    /// @param created whether [EmptyDatabase] has just written the files
    RocksSettings(
            StorageOptions options, boolean readOnly, int openFiles, FileSizeScale scale,
            boolean created) {
        this.readOnly = readOnly;
        cache = new LRUCache(options.cacheBytes(), CACHE_SHARD_BITS);
        database = database(options, created)
                // Each flush and compaction appends to the manifest. RocksDB writes it anew at this
                // size, or at six times that of its live content if that is more.
                .setMaxManifestFileSize(scale.manifestBytes())
                .setManifestPreallocationSize(scale.manifestBytes())
                .setMaxOpenFiles(openFiles)
                .setTableCacheNumshardbits(
                        openFiles == ALL_FILES || openFiles >= FILES_FOR_ALL_SHARDS ? 6 : 2)
                .setCreateIfMissing(!readOnly)
                .setCreateMissingColumnFamilies(!readOnly);
        family = family(options, cache, List.of(deletions), scale);
        keyFamily = withBlobs(family(options, cache, List.of(), scale), scale);
    }

    boolean readOnly() {
        return readOnly;
    }

    DBOptions database() {
        return database;
    }

    /// The descriptors of the column families: first that of the commit point, then one for each
    /// table in the order of the enum.
    List<ColumnFamilyDescriptor> families() {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        families.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family));
        for (Table table : Table.values()) {
            byte[] name = table.bucket().getBytes(StandardCharsets.UTF_8);
            families.add(new ColumnFamilyDescriptor(name, table == Table.KEY ? keyFamily : family));
        }
        return families;
    }

    @Override
    public void close() {
        keyFamily.close();
        family.close();
        deletions.close();
        database.close();
        cache.close();
    }

    private static DBOptions database(StorageOptions options, boolean created) {
        // A new database needs no new manifest, and has its id in the one that it has. Each of the
        // two files would cost several syncs.
        Properties named = new Properties();
        named.setProperty("reuse_manifest_on_open", Boolean.toString(created));
        named.setProperty("write_identity_file", Boolean.toString(!created));
        return DBOptions.getDBOptionsFromProps(named)
                // All tables are flushed together, so that the state after a crash is the state
                // after one commit.
                .setAtomicFlush(true)
                .setDbWriteBufferSize(options.writeBufferBytes())
                // Not needed, because only one thread commits.
                .setAllowConcurrentMemtableWrite(false)
                .setEnableWriteThreadAdaptiveYield(false)
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                // Files are written to disk continuously, so that syncs of the member's log do not
                // have to wait for large writes.
                .setBytesPerSync(SYNC_EVERY_BYTES)
                // Larger blocks are then written without a copy.
                .setWritableFileMaxBufferSize(FILE_BUFFER_BYTES)
                // Lets the kernel read ahead where a file is read in order. RocksDB's own
                // read-ahead of iterators does not reach blob files.
                .setAdviseRandomOnOpen(false)
                // SparseFileMerger needs the numbers of deletions. RocksDB reads those of 20 files
                // for each table when it opens, and of 20 more with each flush or compaction.
                .setSkipStatsUpdateOnDbOpen(false)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_FILE_BYTES)
                .setKeepLogFileNum(LOG_FILES);
    }

    private static ColumnFamilyOptions family(StorageOptions options, Cache cache,
            List<TablePropertiesCollectorFactory> deletions, FileSizeScale scale) {
        return compactingDeletions(deletions)
                // There are two buffers: one is filled while the other is flushed.
                .setWriteBufferSize(options.writeBufferBytes() / 2)
                .setMaxWriteBufferNumber(4)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTargetFileSizeBase(scale.fileBytes())
                .setMaxBytesForLevelBase(scale.levelBytes())
                .setMaxCompactionBytes(scale.stepBytes())
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setBlockSize(BLOCK_BYTES)
                        // There is no Bloom filter, because the key index only refers to rows that
                        // exist.
                        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash));
    }

    /// Puts large values into blob files, so that compactions move only references to them. They
    /// are cached by the operating system, compressed, and not by RocksDB.
    private static ColumnFamilyOptions withBlobs(ColumnFamilyOptions family, FileSizeScale scale) {
        return family.setEnableBlobFiles(true)
                .setMinBlobSize(BLOB_BYTES)
                .setBlobFileSize(scale.fileBytes())
                .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
                // A few deletions may free much space, so they do not wait for further flushes. A
                // file without deletions overlaps no other, and is moved without being rewritten.
                .setLevel0FileNumCompactionTrigger(1)
                .setLevel0SlowdownWritesTrigger(WAITING_FILES)
                .setLevel0StopWritesTrigger(2 * WAITING_FILES);
    }

    /// Returns column family options with the two settings for which their class has no method: the
    /// compaction of deletions, and the removal of a deleted file's blocks from the cache, without
    /// which the cache would grow with the writes and not with the data.
    private static ColumnFamilyOptions compactingDeletions(
            List<TablePropertiesCollectorFactory> deletions) {
        Properties named = new Properties();
        named.setProperty("uncache_aggressiveness", UNCACHE_AGGRESSIVENESS);
        try (DBOptions none = new DBOptions();
                ColumnFamilyOptions uncaching =
                        ColumnFamilyOptions.getColumnFamilyOptionsFromProps(named);
                Options carrier = new Options(none, uncaching)) {
            carrier.setTablePropertiesCollectorFactory(deletions);
            return new ColumnFamilyOptions(carrier);
        }
    }
}
