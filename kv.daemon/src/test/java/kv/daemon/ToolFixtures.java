package kv.daemon;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import kv.api.spi.storage.StorageProvider;
import kv.member.config.PluginConfig;
import kv.server.plugin.PluginCatalog;

/// Storage engines, recorded etcd data directories and file hashes for the tests of the tools.
public final class ToolFixtures {

    private static final Path MEMBERS =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "disk", "members");

    private ToolFixtures() {
    }

    /// Finds a storage engine among the plugins on the test's module path.
    public static StorageProvider engine(String name) {
        return PluginCatalog.open(PluginConfig.STANDARD).engine(name).provider();
    }

    /// Names and hashes of everything in a directory. Zeros at the end of a file do not count,
    /// because a start extends the recorded logs to the size that they had.
    public static Map<String, Integer> fileHashes(Path root) throws IOException {
        Map<String, Integer> tree = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                byte[] content = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
                int end = content.length;
                while (end > 0 && content[end - 1] == 0) {
                    end--;
                }
                tree.put(root.relativize(path).toString(),
                        Arrays.hashCode(Arrays.copyOf(content, end)));
            }
        }
        return tree;
    }

    /// Creates the data directory of a stopped etcd member, from tests/golden/disk/members.
    public static void unpack(String name, Path directory) throws IOException {
        Path recorded = MEMBERS.resolve(name);
        try (Stream<Path> packed = Files.walk(recorded)) {
            for (Path file : packed.filter(Files::isRegularFile).toList()) {
                String path = recorded.relativize(file).toString().replaceFirst("\\.gz$", "");
                Path target = directory.resolve("member").resolve(path);
                Files.createDirectories(target.getParent());
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    Files.copy(in, target);
                }
            }
        }
    }
}
