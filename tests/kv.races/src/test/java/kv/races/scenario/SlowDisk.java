package kv.races.scenario;

import java.lang.reflect.Proxy;
import java.util.concurrent.locks.LockSupport;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;

/// An engine without a cache, whose commits and reads may take until all other threads wait.
/// Random choices alone would hardly ever fit a whole compaction into one read.
final class SlowDisk {

    private SlowDisk() {
    }

    static StorageEngine with(HeapState content) {
        var engine = new HeapEngine(content);
        return (StorageEngine) Proxy.newProxyInstance(StorageEngine.class.getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getIfCached")) {
                        return null;
                    }
                    if (method.getName().equals("commit")
                            || method.getName().startsWith("get") && arguments[0] == Table.KEY) {
                        // Fray ends this wait at once, or else when no other thread can run.
                        LockSupport.parkNanos(1);
                    }
                    return method.invoke(engine, arguments);
                });
    }
}
