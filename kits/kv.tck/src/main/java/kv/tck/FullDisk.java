package kv.tck;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// A process that defragments an engine on a full disk, then frees the space and continues to
/// write. Its directory must be a separate small disk. Fails if the engine loses data or stops
/// working.
public final class FullDisk {

    static final String REFUSED = "refused: ";
    static final String DEFRAGMENTED = "defragmented";

    private static final int BATCHES = 60;

    private FullDisk() {
    }

    /// @param args provider class, directory, seed of the workload, and the settings
    public static void main(String... args) throws ReflectiveOperationException, IOException {
        StorageProvider provider = (StorageProvider) Class.forName(args[0])
                .getDeclaredConstructor()
                .newInstance();
        Path directory = Path.of(args[1]);
        Path data = Files.createDirectory(directory.resolve("data"));
        Workload workload = new Workload(Long.parseLong(args[2]));
        StorageOptions options = CrashingWriter.options(List.of(args).subList(3, args.length));
        try (StorageEngine engine = provider.open(data, options)) {
            write(engine, workload);
            engine.sync();
            Path ballast = directory.resolve("ballast");
            fill(ballast);
            String outcome = defragment(engine);
            workload.first(engine.lastCommit().sequence()).assertShownBy(engine);
            Files.delete(ballast);
            write(engine, workload);
            engine.sync();
            System.out.println(outcome);
        }
        try (StorageEngine engine = provider.open(data, options)) {
            workload.first(2 * BATCHES).assertShownBy(engine);
            engine.verify();
        }
    }

    private static String defragment(StorageEngine engine) {
        try {
            engine.defragment();
            return DEFRAGMENTED;
        } catch (StorageException e) {
            return REFUSED + e.getMessage();
        }
    }

    private static void fill(Path ballast) throws IOException {
        byte[] piece = new byte[4096];
        try (OutputStream out = Files.newOutputStream(ballast)) {
            while (true) {
                out.write(piece);
            }
        } catch (IOException full) {
            if (Files.size(ballast) == 0) {
                throw full;
            }
        }
    }

    private static void write(StorageEngine engine, Workload workload) {
        for (int i = 0; i < BATCHES; i++) {
            engine.commit(workload.after(engine.lastCommit()));
        }
    }
}
