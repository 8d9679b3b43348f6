package kv.tck;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.tck.IndexedFile.CheckGap;

/// A minimal storage engine on an [IndexedFile], for the damage test. It can only add rows, which
/// become visible after a sync.
final class IndexedEngine implements StorageEngine, WriteBatch.Visitor {

    private final Path path;
    private final CheckGap checkGap;
    private final SortedMap<byte[], byte[]> addedRows = new TreeMap<>(Arrays::compareUnsigned);
    private IndexedFile file;
    private CommitPoint commitPoint;

    IndexedEngine(Path directory, CheckGap checkGap) {
        this.path = directory.resolve("rows");
        this.checkGap = checkGap;
        try {
            file = Files.exists(path) ? read(checkGap) : empty();
        } catch (DamagedStorage e) {
            if (checkGap != CheckGap.STARTS_EMPTY) {
                throw e;
            }
            file = empty();
        }
        commitPoint = file.point();
    }

    private IndexedFile empty() {
        return new IndexedFile(
                path, IndexedFile.format(CommitPoint.NONE, addedRows, checkGap), checkGap);
    }

    private IndexedFile read(CheckGap unchecked) {
        try {
            return new IndexedFile(path, Files.readAllBytes(path), unchecked);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CommitPoint lastCommit() {
        return commitPoint;
    }

    @Override
    public void commit(WriteBatch batch) {
        batch.forEach(this);
        commitPoint = new CommitPoint(batch.sequence(), batch.consistentIndex());
    }

    @Override
    public void put(Table table, Slice key, Slice value) {
        addedRows.put(IndexedFile.key(table, key.toBytes()), value.toBytes());
    }

    @Override
    public void delete(Table table, Slice key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void deleteRange(Table table, Slice from, Slice to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CommitPoint sync() {
        file.read(new byte[0], Integer.MAX_VALUE, true, (key, value) -> {
            addedRows.putIfAbsent(key, value);
            return true;
        });
        try {
            Files.write(path, IndexedFile.format(commitPoint, addedRows, checkGap));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        file = read(checkGap);
        return commitPoint;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return file.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        file.scan(table, from, to, visitor);
    }

    @Override
    public StorageSnapshot snapshot() {
        return checkGap == CheckGap.SNAPSHOTS ? read(CheckGap.GET) : file;
    }

    @Override
    public Sizes sizes() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void defragment() {
        // Each sync rewrites the file.
    }

    @Override
    public void verify() {
        file.read(new byte[0], Integer.MAX_VALUE, true, (key, value) -> true);
    }

    @Override
    public void close() {
        // No file stays open.
    }
}
