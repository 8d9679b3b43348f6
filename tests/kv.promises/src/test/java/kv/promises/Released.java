package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kv.harness.ProcessMember;

/// Reads the record of the released versions in `tests/golden/released`, and compares with it.
/// With `-Dkvd.record=true`, a comparison first records what it has found. Stateless.
final class Released {

    /// Size of a log segment. Recorded segments lack the zeros at their end, which are added again.
    private static final long SEGMENT_BYTES = 64_000_000;

    static final boolean RECORDING = Boolean.getBoolean("kvd.record");
    private static final Path FOLDER =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "released");

    private Released() {
    }

    /// A recorded file or folder, such as `api.jar`.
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

    /// The lines of a recorded file.
    static List<String> lines(String name) throws IOException {
        return Files.readAllLines(file(name));
    }

    /// Fails if a line of a recorded list is no longer offered. Additions are allowed.
    static void assertOffered(String name, Set<String> offered) throws IOException {
        SortedSet<String> recorded = new TreeSet<>(lines(name));
        if (RECORDING) {
            recorded.addAll(offered);
            Files.write(file(name), recorded);
        }
        recorded.removeAll(offered);
        assertEquals(Set.of(), recorded, name + " has these, which are missing or different now");
    }

    /// Fails unless a recorded file has exactly these lines.
    static void assertSame(String name, List<String> found) throws IOException {
        if (RECORDING) {
            Files.write(file(name), found);
        }
        assertIterableEquals(lines(name), found, () -> name + " differs from\n"
                + String.join("\n", found) + "\n");
    }

    /// The jar of a dependency of this module, such as `kv.raft`. If Maven has stopped before the
    /// phase `package`, as in `.ci/long`, the class path has the folder beside that jar.
    static Path onClassPath(String artifact) {
        String built = artifact + "-" + System.getProperty("kvd.version") + ".jar";
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .map(entry -> Files.isDirectory(entry) ? entry.resolveSibling(built) : entry)
                .filter(jar -> jar.getFileName().toString().startsWith(artifact + "-"))
                .filter(Files::exists).findFirst().orElseThrow();
    }

    /// The JSON beside a data directory, a backup or an export: what its server answered last.
    static JsonObject json(String name) throws IOException {
        return new Gson().fromJson(Files.readString(file(name + ".json")), JsonObject.class);
    }

    /// Opens the archive of a data directory or a backup.
    static ZipFile archive(String name) throws IOException {
        return new ZipFile(file(name + ".zip").toFile());
    }

    /// Restores a data directory as `data` in the folder, and starts a server on it.
    ///
    /// @param name the directory's name, in the form `data/RELEASE/ENGINE-CASE`
    static ProcessMember start(String name, Path folder, String... flags) throws IOException {
        String engine = name.substring(name.lastIndexOf('/') + 1, name.indexOf('-'));
        return ProcessMember.kvd(unpack(name, folder.resolve("data")))
                .start("--storage-engine", engine, List.of(flags));
    }

    /// Restores the directory of a cluster's member, whose name ends the path, without starting it.
    /// The recorded peer URLs are Unix sockets in the working directory, so they need no free port.
    static ProcessMember clusterMember(String path, Path folder) throws IOException {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String peer = "unix://" + name + ":2380";
        return ProcessMember.kvd(unpack(path, folder.resolve(name)))
                .launchedBy(command -> command.inDirectory(folder))
                .with("--name", name, "--listen-peer-urls", peer,
                        "--initial-advertise-peer-urls", peer,
                        "--initial-cluster", name + "=" + peer);
    }

    /// Unpacks a data directory or a backup.
    static Path unpack(String name, Path target) throws IOException {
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
