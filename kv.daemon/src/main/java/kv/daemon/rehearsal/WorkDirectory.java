package kv.daemon.rehearsal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.api.text.SizeText;
import kv.store.file.DiskFiles;

/// A temporary directory that only its owner can enter. It is deleted when it is closed, or when a
/// signal ends the process.
final class WorkDirectory implements AutoCloseable {

    private final Path path;
    private final PrintStream err;

    WorkDirectory(Path parent, PrintStream err) throws IOException {
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new RehearsalRefusal(parent + " is not a writable directory",
                    "choose another --work-dir");
        }
        this.err = err;
        path = Files.createTempDirectory(parent, "kvd-rehearsal-");
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "kvd-stop"));
        err.println("working in " + path);
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    void requireFreeBytes(long neededBytes) throws IOException {
        long freeBytes = DiskFiles.INSTANCE.freeBytes(path);
        if (freeBytes < neededBytes) {
            throw new RehearsalRefusal("the rehearsal needs about " + SizeText.binary(neededBytes)
                    + " in " + path.getParent() + ", but only " + SizeText.binary(freeBytes)
                    + " are free", "choose another --work-dir");
        }
    }

    /// The rehearsal is still running, and fails when its files vanish. Holding this lock until the
    /// stream is closed keeps it from reporting that failure as a fault of kvd.
    private synchronized void onShutdown() {
        if (Files.exists(path)) {
            close();
            err.close();
        }
    }

    @Override
    public synchronized void close() {
        Path renamed = path.resolveSibling(path.getFileName() + ".deleted");
        try {
            // After the rename, a running storage engine can add no files.
            DiskFiles.INSTANCE.rename(path, renamed);
        } catch (IOException diskFull) {
            renamed = path;
        }
        try {
            DiskFiles.INSTANCE.deleteTree(renamed);
        } catch (IOException failure) {
            err.println("Warning: a copy of the data remains. Next: delete " + renamed + ".");
        }
    }
}
