package kv.member.offline.takeover;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import kv.store.engine.KvHash;

/// The data directory of a stopped etcd member, from tests/golden/disk/members.
public record GoldenMember(Path directory, JsonObject expected) {

    private static final Path GOLDEN =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "disk", "members");

    public static GoldenMember unpack(String name, Path directory) throws IOException {
        try (Stream<Path> packed = Files.walk(GOLDEN.resolve(name))) {
            for (Path file : packed.filter(Files::isRegularFile).toList()) {
                String path = GOLDEN.resolve(name).relativize(file).toString();
                Path target = directory.resolve("member").resolve(path.replaceFirst(".gz$", ""));
                Files.createDirectories(target.getParent());
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    Files.copy(in, target);
                }
            }
        }
        return new GoldenMember(directory, JsonParser.parseString(
                Files.readString(GOLDEN.resolve(name + ".json"))).getAsJsonObject());
    }

    long id() {
        return Long.parseUnsignedLong(expected.get("member").getAsString(), 16);
    }

    long clusterId() {
        return Long.parseUnsignedLong(expected.get("cluster").getAsString(), 16);
    }

    long lastIndex() {
        return expected.get("lastIndex").getAsLong();
    }

    /// The hash that etcd has computed at a revision.
    Optional<KvHash> hash(long revision) {
        for (JsonElement each : expected.getAsJsonArray("hashes")) {
            JsonObject hash = each.getAsJsonObject();
            if (hash.get("revision").getAsLong() == revision) {
                return Optional.of(new KvHash((int) hash.get("hash").getAsLong(), revision,
                        hash.get("compactRevision").getAsLong()));
            }
        }
        return Optional.empty();
    }

    /// Names and hashes of etcd's own files in a `member` directory. The unused end of the log is
    /// ignored.
    static Map<String, Integer> files(Path member) throws IOException {
        Map<String, Integer> files = new TreeMap<>();
        for (String part : new String[] {"wal", "snap"}) {
            try (Stream<Path> listed = Files.list(member.resolve(part))) {
                for (Path file : listed.toList()) {
                    files.put(part + "/" + file.getFileName(), hash(Files.readAllBytes(file)));
                }
            }
        }
        return files;
    }

    /// Names and hashes of everything in a directory.
    static Map<String, Integer> tree(Path root) throws IOException {
        Map<String, Integer> tree = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                tree.put(root.relativize(path).toString(),
                        Files.isDirectory(path) ? 0 : hash(Files.readAllBytes(path)));
            }
        }
        return tree;
    }

    private static int hash(byte[] content) {
        int end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        return Arrays.hashCode(Arrays.copyOf(content, end));
    }
}
