package kv.house;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The files of this repository. Compiled classes are those of the last build.
public final class Repository {

    /// Folders with generated files, which are not checked.
    private static final Set<String> NOT_OURS = Set.of(
            "target", "node_modules", ".git", ".idea", "default.etcd");

    private static final Path ROOT =
            Path.of(System.getProperty("kvd.root", "../..")).toAbsolutePath().normalize();

    private Repository() {
    }

    public static Path root() {
        return ROOT;
    }

    /// Path relative to the repository, as used in messages.
    public static String name(Path path) {
        return ROOT.relativize(path.toAbsolutePath()).toString();
    }

    /// A file with rules or exceptions of these tests.
    public static Path resource(String name) {
        return ROOT.resolve("tests/kv.house/src/test/resources/kv/house").resolve(name);
    }

    /// All modules with sources, sorted by name within each parent folder.
    static List<ModuleFolder> modules() {
        List<ModuleFolder> found = new ArrayList<>();
        for (String parent : List.of("", "kits", "plugins", "plugins/examples", "tests")) {
            try (Stream<Path> folders = Files.list(ROOT.resolve(parent))) {
                folders.filter(Repository::isPartOfTheBuild)
                        .filter(folder -> Files.exists(folder.resolve("src")))
                        .sorted()
                        .map(ModuleFolder::new)
                        .forEach(found::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return found;
    }

    /// The examples that users copy are projects of their own, without kvd's parent POM.
    private static boolean isPartOfTheBuild(Path folder) {
        Path pom = folder.resolve("pom.xml");
        return Files.exists(pom) && lines(pom).stream().anyMatch(line -> line.contains("<parent>"));
    }

    /// All files below a folder that match the condition, without generated ones.
    public static List<Path> files(Path under, Predicate<Path> wanted) {
        List<Path> found = new ArrayList<>();
        if (!Files.exists(under)) {
            return found;
        }
        try {
            Files.walkFileTree(under, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes a) {
                    return NOT_OURS.contains(folder.getFileName().toString())
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (wanted.test(file)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        found.sort(null);
        return found;
    }

    public static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }
}
