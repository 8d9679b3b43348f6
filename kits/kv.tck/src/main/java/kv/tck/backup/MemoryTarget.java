package kv.tck.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;

/// A backup target that keeps its objects on the heap, for tests. Any thread.
public final class MemoryTarget implements BackupTarget {

    private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    /// The content of each stored object, by name. A test may change the map and the contents.
    public NavigableMap<String, byte[]> objects() {
        return objects;
    }

    @Override
    public void write(String name, Content content) throws IOException {
        var out = new ByteArrayOutputStream();
        content.writeTo(out);
        objects.put(name, out.toByteArray());
    }

    @Override
    public InputStream read(String name) throws IOException {
        byte[] content = objects.get(name);
        if (content == null) {
            throw new NoSuchFileException(name);
        }
        return new ByteArrayInputStream(content);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) {
        return objects.tailMap(after, false).entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix)).limit(limit)
                .map(object -> new StoredObject(object.getKey(), object.getValue().length))
                .toList();
    }

    @Override
    public void delete(String name) {
        objects.remove(name);
    }
}
