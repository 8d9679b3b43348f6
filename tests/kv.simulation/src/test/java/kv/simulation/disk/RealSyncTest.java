package kv.simulation.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The simulation trusts that a sync of the real disk reaches the operating system. Only a power
/// cut or the JVM's own record can show that.
class RealSyncTest {

    @Test
    void filesAndDirectoriesAreForcedToTheDisk(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("file");
        Path events = folder.resolve("events.jfr");
        try (var recording = new Recording();
                StoreFile file = DiskFiles.INSTANCE.open(path, OpenMode.CREATE_NEW)) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            file.sync();
            file.syncAll();
            DiskFiles.INSTANCE.syncDirectory(folder);
            recording.dump(events);
        }
        assertEquals(List.of(path + " false", path + " true", folder + " true"),
                RecordingFile.readAllEvents(events).stream()
                        .map(force -> force.getString("path") + " " + force.getBoolean("metaData"))
                        .filter(force -> force.startsWith(folder.toString())).toList());
    }
}
