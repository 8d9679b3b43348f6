package kv.fuzz.parser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.CheckedFile;
import kv.store.file.DiskFiles;
import kv.store.index.Hit;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.restore.SavedIndex;
import kv.store.restore.SavedIndexOrigin;

/// The content of a saved index that has the right checksum. Only an [IOException] may refuse it,
/// because only then does the member start without the file. The keys of an accepted file are not
/// checked: a start trusts them, so that it need not read them.
public final class SavedIndexTarget implements Target {

    private static final String OWNER = "a";

    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);
    private final MemoryPlan plan = MemoryPlan.ofProcess();
    private final CheckedFile file;

    public SavedIndexTarget(Path folder) {
        file = new CheckedFile(DiskFiles.INSTANCE, folder.resolve("index"));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        file.write(out -> out.write(input));
        try {
            SavedIndex.read(file, engine, OWNER, plan);
            return true;
        } catch (IOException refusal) {
            return false;
        }
    }

    /// A key with thousands of versions has the old ones outside its leaf.
    @Override
    public List<byte[]> seeds() throws IOException {
        return List.of(saved(1, 0), saved(5, 20), saved(600, 600), saved(1, 2_100));
    }

    private byte[] saved(int keys, int versions) throws IOException {
        var index = new KeyIndex();
        for (int main = 1; main <= versions; main++) {
            index.add(new Hit(Bytes.of("/a/" + main % keys), main, 0, main % 3, 1, main % 2));
        }
        SavedIndex.write(
                file, new SavedIndexOrigin(OWNER, 0, 0, versions, -1), engine, index::publish);
        byte[] checked = Files.readAllBytes(file.path());
        return Arrays.copyOf(checked, checked.length - Integer.BYTES);
    }

    @Override
    public void close() {
        engine.close();
    }
}
