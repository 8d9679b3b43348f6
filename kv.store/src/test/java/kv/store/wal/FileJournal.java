package kv.store.wal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;

/// Records the changes of files and their syncs, such as `write 0.wal`, and which files are open.
/// A segment is named by its sequence number.
final class FileJournal {

    private static final Set<String> RECORDED =
            Set.of("write", "truncate", "extend", "sync", "syncAll", "rename", "syncDirectory");

    private final List<String> calls = new ArrayList<>();
    private final Set<Object> open = new HashSet<>();

    FileAccess files() {
        return recording(FileAccess.class, UnsyncedFiles.create());
    }

    /// The calls since the last time, separated by commas.
    String take() {
        String taken = String.join(", ", calls);
        calls.clear();
        return taken;
    }

    int openFileCount() {
        return open.size();
    }

    private <T> T recording(Class<T> type, T real) {
        Object identity = new Object();
        if (real instanceof StoreFile) {
            open.add(identity);
        }
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (RECORDED.contains(method.getName())) {
                        add(method.getName(),
                                real instanceof StoreFile file ? file.path() : (Path) arguments[0]);
                    } else if (method.getName().equals("close")) {
                        open.remove(identity);
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof StoreFile file
                                ? recording(StoreFile.class, file) : result;
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }

    private void add(String call, Path file) {
        calls.add(call + " " + file.getFileName().toString().replaceFirst("^0+(\\d)-\\w+", "$1"));
    }
}
