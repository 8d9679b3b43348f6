package kv.simulation.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kv.api.process.DurableFile;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// The simulation trusts that a sync of the real disk reaches the operating system. Only a power
/// cut or the JVM's own record can show that.
class RealSyncTest {

    @TempDir
    Path folder;

    /// The syncs of an action in the folder, each as its path and whether it includes metadata.
    private List<String> syncsOf(Executable action) throws Throwable {
        Path events = folder.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.execute();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(force -> force.getString("path") + " " + force.getBoolean("metaData"))
                .filter(force -> force.startsWith(folder.toString())).toList();
    }

    @Test
    void filesAndDirectoriesAreForcedToTheDisk() throws Throwable {
        Path path = folder.resolve("file");
        try (StoreFile file = DiskFiles.INSTANCE.open(path, OpenMode.CREATE_NEW)) {
            List<String> syncs = syncsOf(() -> {
                file.sync();
                file.syncAll();
                DiskFiles.INSTANCE.syncDirectory(folder);
            });
            assertEquals(List.of(path + " false", path + " true", folder + " true"), syncs);
        }
    }

    @Test
    void aLargeFileIsSyncedWhileItIsWritten() throws Throwable {
        Path path = folder.resolve("large");
        assertEquals(Collections.nCopies(3, path + " false"), syncsOf(() -> write13MiB(path)));
    }

    private static void write13MiB(Path path) throws IOException {
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            OutputStream out = DurableFile.syncingStream(file);
            for (int i = 0; i < 13; i++) {
                out.write(new byte[1 << 20]);
            }
        }
    }
}
