package kv.tck;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes a directory, so that a test can tell whether anything was written to it. Stateless.
final class DirectoryState {

    private DirectoryState() {
    }

    /// Returns the modification time and a content hash of the directory and of everything in it.
    static Map<Path, String> of(Path directory) {
        Map<Path, String> state = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                int content = Files.isDirectory(file)
                        ? 0 : Arrays.hashCode(Files.readAllBytes(file));
                state.put(file, Files.getLastModifiedTime(file) + " " + content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return state;
    }
}
