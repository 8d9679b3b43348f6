package kv.store.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreFileTest {

    @Test
    void aLargeFileIsSyncedWhileItIsWritten() {
        List<String> calls = new ArrayList<>();
        var file = (StoreFile) Proxy.newProxyInstance(StoreFile.class.getClassLoader(),
                new Class<?>[] {StoreFile.class}, (proxy, method, arguments) -> {
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    calls.add(method.getName());
                    return null;
                });
        for (long offset = 0; offset < 9 << 20; offset += 3 << 20) {
            file.writePart(ByteBuffer.allocate(3 << 20), offset);
        }
        assertEquals(List.of("write", "write", "sync", "write", "sync"), calls);
    }
}
