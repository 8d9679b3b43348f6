package kv.promises;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kv.integration.program.RunningServer;

/// Reads the record of the released versions in `tests/golden/released`. Stateless.
final class Released {

    /// Size of a log segment. Recorded segments lack the zeros at their end, which are added again.
    private static final long SEGMENT_BYTES = 64_000_000;

    private static final Path FOLDER =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "released");

    private Released() {
    }

    /// A recorded file or folder, such as `api/kv.raft.jar`.
    static Path file(String name) {
        return FOLDER.resolve(name);
    }

    /// Returns the names of the files below a folder that have this suffix. The names are relative
    /// to the folder, and lack the suffix.
    static List<String> names(String folder, String ending) {
        try (Stream<Path> files = Files.walk(file(folder))) {
            return files.map(file -> file(folder).relativize(file).toString())
                    .filter(name -> name.endsWith(ending))
                    .map(name -> name.substring(0, name.length() - ending.length()))
                    .sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The last responses of the server that wrote a data directory.
    static JsonObject responses(String name) throws IOException {
        String json = Files.readString(file("data/" + name + ".json"));
        return new Gson().fromJson(json, JsonObject.class);
    }

    /// Opens the archive of a data directory.
    static ZipFile archive(String name) throws IOException {
        return new ZipFile(file("data/" + name + ".zip").toFile());
    }

    /// Restores a data directory as `data` in the folder, and starts a server on it.
    ///
    /// @param name the directory's name, in the form `RELEASE/ENGINE-CASE`
    static RunningServer start(String name, Path folder, String... flags) throws IOException {
        String engine = name.substring(name.indexOf('/') + 1, name.indexOf('-'));
        return RunningServer.start(unpack(name, folder.resolve("data")),
                Stream.concat(Stream.of("--storage-engine", engine), Arrays.stream(flags))
                        .toArray(String[]::new));
    }

    private static Path unpack(String name, Path target) throws IOException {
        try (ZipFile zip = archive(name)) {
            for (var entry : zip.stream().toList()) {
                Path file = target.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                    continue;
                }
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
                if (entry.getName().endsWith(".wal")) {
                    fill(file);
                }
            }
        }
        return target;
    }

    private static void fill(Path segment) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength(SEGMENT_BYTES);
        }
    }
}
