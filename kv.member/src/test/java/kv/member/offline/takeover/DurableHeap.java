package kv.member.offline.takeover;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.plugin.storage.heap.HeapProvider;

/// The heap engine, declared as durable. For tests that load many engines and never open them
/// again.
record DurableHeap(StorageProvider heap) implements StorageProvider {

    static StorageProvider create() {
        return new DurableHeap(new HeapProvider());
    }

    @Override
    public String name() {
        return "durable";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.copyOf(Arrays.asList(Capability.DURABLE));
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions options) {
        return heap.open(directory, options);
    }
}
