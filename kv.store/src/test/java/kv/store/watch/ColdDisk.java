package kv.store.watch;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import kv.api.spi.storage.StorageEngine;

/// Makes an engine behave as if no row were cached, and counts the rows that are read in batches.
final class ColdDisk {

    int readRowCount;
    int batchCount;
    int scanCount;
    int lookupCount;
    /// Runs at the start of each read of a batch.
    Runnable onRead = () -> { };

    StorageEngine under(StorageEngine engine) {
        return (StorageEngine) Proxy.newProxyInstance(StorageEngine.class.getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getAll")) {
                        onRead.run();
                        batchCount++;
                        readRowCount += ((List<?>) arguments[1]).size();
                    }
                    scanCount += method.getName().equals("scan") ? 1 : 0;
                    lookupCount += method.getName().equals("get") ? 1 : 0;
                    try {
                        return method.getName().equals("getIfCached")
                                ? null : method.invoke(engine, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}
