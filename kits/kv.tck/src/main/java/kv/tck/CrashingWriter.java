package kv.tck;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// A process that commits until it is killed, or halts itself in the middle of a commit. It prints
/// a line for each commit and sync, from which the parent process knows which data must survive.
public final class CrashingWriter {

    private static final int SYNC_EVERY = 25;

    static final String COMMITTED = "committed ";
    static final String SYNCED = "synced ";
    static final int FAILED_EXIT = 3;

    private CrashingWriter() {
    }

    /// Options with small buffers, so that the engine writes files often.
    ///
    /// @param settings each as `name=value`
    static StorageOptions options(List<String> settings) {
        return new StorageOptions(1L << 20, 1L << 20, settings.stream()
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
    }

    /// @param args provider class, directory, seed of the workload, seed of this run, number of the
    ///     commit in which the process halts (with 0 it runs until it is killed), and the settings
    public static void main(String... args) throws ReflectiveOperationException {
        StorageProvider provider = (StorageProvider) Class.forName(args[0])
                .getDeclaredConstructor()
                .newInstance();
        Workload workload = new Workload(Long.parseLong(args[2]));
        Random random = new Random(Long.parseLong(args[3]));
        int commits = Integer.parseInt(args[4]);
        StorageOptions options = options(List.of(args).subList(5, args.length));
        try {
            write(provider.open(Path.of(args[1]), options), workload, random, commits);
        } catch (StorageException e) {
            System.out.println("failed: " + e.getMessage());
            System.out.flush();
            Runtime.getRuntime().halt(FAILED_EXIT);
        }
    }

    private static void write(
            StorageEngine engine, Workload workload, Random random, int commits) {
        PrintStream out = System.out;
        for (int done = 1; true; done++) {
            RecordedBatch batch = workload.after(engine.lastCommit());
            if (done == commits) {
                batch.interruptedBy(() -> Runtime.getRuntime().halt(1));
            }
            engine.commit(batch);
            out.println(COMMITTED + engine.lastCommit().sequence() + ";");
            if (random.nextInt(SYNC_EVERY) == 0) {
                out.println(SYNCED + engine.sync().sequence() + ";");
            }
            out.flush();
        }
    }
}
