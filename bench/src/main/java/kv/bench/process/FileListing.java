package kv.bench.process;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The files and folders below a directory that a running server changes. Unlike `Files.walk`, a
/// listing does not fail if a file is deleted meanwhile.
///
/// @param bytesByName the size for each relative path
public record FileListing(SortedMap<String, Long> bytesByName) {

    /// Lists a directory and all its subdirectories.
    public static FileListing of(Path directory) {
        FileListing listing = new FileListing(new TreeMap<>());
        listing.addChildren(directory.toFile(), "");
        return listing;
    }

    private void addChildren(File folder, String prefix) {
        for (File child : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
            bytesByName.put(prefix + child.getName(), child.length());
            addChildren(child, prefix + child.getName() + "/");
        }
    }

    /// The number of the files and folders with these names.
    public long count(Predicate<String> names) {
        return bytesByName.keySet().stream().filter(names).count();
    }

    /// The size of the files and folders with these names.
    public long bytes(Predicate<String> names) {
        return bytesByName.keySet().stream().filter(names).mapToLong(bytesByName::get).sum();
    }

    /// One line with the name and the size for each file and folder.
    public List<String> lines() {
        return bytesByName.entrySet().stream().map(file -> file.getKey() + " " + file.getValue())
                .toList();
    }
}
