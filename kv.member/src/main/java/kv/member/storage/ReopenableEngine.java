package kv.member.storage;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// The engine with which a member starts: read-only while the start loads and checks the data, and
/// writable afterwards. So the state that was loaded stays valid, and nothing is read twice.
final class ReopenableEngine implements StorageEngine {

    private volatile StorageEngine engine;
    private volatile long targetBytes = Long.MAX_VALUE;

    ReopenableEngine(StorageEngine readOnly) {
        engine = readOnly;
    }

    /// Replaces the read-only engine by a writable one on the same files. No other thread may use
    /// the engine meanwhile, and no snapshot may be open.
    void reopen(Supplier<StorageEngine> writable) {
        CommitPoint checked = engine.lastCommit();
        engine.close();
        engine = writable.get();
        engine.setTargetSize(targetBytes);
        if (!engine.lastCommit().equals(checked)) {
            throw new StorageException("the engine was at " + checked + " when it was checked,"
                    + " but is at " + engine.lastCommit() + " now", null);
        }
    }

    @Override
    public CommitPoint lastCommit() {
        return engine.lastCommit();
    }

    @Override
    public void commit(WriteBatch batch) {
        engine.commit(batch);
    }

    @Override
    public CommitPoint sync() {
        return engine.sync();
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return engine.get(table, key);
    }

    @Override
    public List<byte[]> getAll(Table table, List<byte[]> keys) {
        return engine.getAll(table, keys);
    }

    @Override
    public void readAhead(long listBytes) {
        engine.readAhead(listBytes);
    }

    @Override
    public byte[] getIfCached(Table table, byte[] key) {
        return engine.getIfCached(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        engine.scan(table, from, to, visitor);
    }

    @Override
    public void scanSizes(Table table, byte[] from, SizeVisitor visitor) {
        engine.scanSizes(table, from, visitor);
    }

    @Override
    public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
        engine.scanBriefly(table, from, to, visitor);
    }

    @Override
    public StorageSnapshot snapshot() {
        return engine.snapshot();
    }

    @Override
    public Sizes sizes() {
        return engine.sizes();
    }

    @Override
    public OptionalLong inUseBytes(Table table, byte[] from, byte[] to) {
        return engine.inUseBytes(table, from, to);
    }

    @Override
    public OptionalLong releasedSequence() {
        return engine.releasedSequence();
    }

    @Override
    public Garbage garbage() {
        return engine.garbage();
    }

    @Override
    public void setTargetSize(long totalBytes) {
        targetBytes = totalBytes;
        engine.setTargetSize(totalBytes);
    }

    @Override
    public Memory memory() {
        return engine.memory();
    }

    @Override
    public void defragment() {
        engine.defragment();
    }

    @Override
    public void verify() {
        engine.verify();
    }

    @Override
    public void verify(Progress progress) {
        engine.verify(progress);
    }

    @Override
    public void close() {
        engine.close();
    }
}
