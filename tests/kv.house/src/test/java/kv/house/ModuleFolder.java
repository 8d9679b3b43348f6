package kv.house;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A module of the build: a folder with a POM, sources and, after compilation, classes.
///
/// @param folder absolute path
record ModuleFolder(Path folder) {

    /// Path relative to the repository, such as `plugins/storage-heap`.
    String name() {
        return Repository.name(folder);
    }

    /// Whether even its main code runs only in tests: in kvd's, or as a kit in those of users.
    boolean runsInTests() {
        return name().startsWith("tests/") || name().startsWith("kits/");
    }

    /// The required JPMS module name, which follows from the folder.
    String expectedModuleName() {
        String last = folder.getFileName().toString();
        return name().startsWith("plugins/") ? "kv.plugin." + last.replace('-', '.') : last;
    }

    /// The compiled module descriptor; empty if the module has none.
    Optional<ModuleDescriptor> descriptor() {
        Path file = folder.resolve("target/classes/module-info.class");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(ModuleDescriptor.read(in));
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    boolean declaresModule() {
        return Files.exists(folder.resolve("src/main/java/module-info.java"));
    }

    /// The Java sources of a source set.
    ///
    /// @param set `main` or `test`
    List<Path> sources(String set) {
        return Repository.files(
                folder.resolve("src/" + set + "/java"), file -> file.toString().endsWith(".java"));
    }

    /// The compiled classes of the module, without those from generated sources.
    List<ClassModel> classes() {
        return classes("main", "classes");
    }

    /// The compiled test classes of the module.
    List<ClassModel> testClasses() {
        return classes("test", "test-classes");
    }

    private List<ClassModel> classes(String set, String output) {
        Path sources = folder.resolve("src/" + set + "/java");
        Path classes = folder.resolve("target").resolve(output);
        if (!Files.exists(classes)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(classes)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> Files.exists(sources.resolve(source(classes, file))))
                    .sorted()
                    .map(ModuleFolder::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path source(Path classes, Path file) {
        Path relative = classes.relativize(file);
        String type = relative.getFileName().toString().replaceFirst("(\\$.*)?\\.class$", "");
        return relative.resolveSibling(type + ".java");
    }

    private static ClassModel read(Path file) {
        try {
            return ClassFile.of().parse(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }
}
