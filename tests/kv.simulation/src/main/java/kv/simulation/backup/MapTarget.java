package kv.simulation.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;

/// An in-memory backup target that never fails.
///
/// @param objects the stored bytes by name
public record MapTarget(NavigableMap<String, byte[]> objects) implements BackupTarget {

    static byte[] bytes(Content content) throws IOException {
        var out = new ByteArrayOutputStream();
        content.writeTo(out);
        return out.toByteArray();
    }

    @Override
    public void write(String name, Content content) throws IOException {
        objects.put(name, bytes(content));
    }

    @Override
    public InputStream read(String name) throws IOException {
        if (!objects.containsKey(name)) {
            throw new NoSuchFileException(name);
        }
        return new ByteArrayInputStream(objects.get(name));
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
