package kv.server.http;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;
import kv.store.file.DiskFiles;

/// Finds a folder for flight recordings, also in a container whose root is read-only. Stateless.
final class RecordingFolder {

    private RecordingFolder() {
    }

    /// Returns the system's temporary folder if it is writable, and otherwise prepares `spare`.
    ///
    /// @throws IOException if the spare folder is needed and has less than `bytes` free
    static Path prepare(Path spare, long bytes) throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        if (Files.isWritable(temporary)) {
            return temporary;
        }
        Files.createDirectories(spare);
        // The recorder sets this property when it first writes.
        if (System.getProperty("jdk.jfr.repository") == null) {
            DiskFiles.INSTANCE.deleteTree(spare); // what a crash has left
            moveRecorder(Files.createDirectory(spare).toAbsolutePath());
        }
        // The member needs this disk too, and the recorder ends the process if it cannot write.
        if (DiskFiles.INSTANCE.freeBytes(spare) < bytes) {
            throw new IOException(spare + " has less than " + (bytes >> 20)
                    + " MiB free; free some space, or make " + temporary + " writable");
        }
        return spare;
    }

    /// Sets the flight recorder's folder through JMX, because its Java API has no such setting.
    private static void moveRecorder(Path folder) throws IOException {
        try {
            ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"), "jfrConfigure",
                    new Object[] {new String[] {"repositorypath=\"" + folder + "\""}},
                    new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IOException("cannot record into " + folder + ": " + e, e);
        }
    }
}
