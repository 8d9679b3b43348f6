package kv.integration.install;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the descriptors of the image's modules for faults that jlink accepts.
@Tag("slow")
class ModuleDescriptorsIT {

    private static final Path JLINK = Path.of(System.getProperty("kvd.root"), "jlink");
    private static final Pattern PACKAGE_USE = Pattern.compile("(?m)^ +(\\S+) +-> (\\S+)");

    /// Compares the descriptors in `jlink/src/modules` with what `jdeps` finds in their libraries.
    /// Code that lacks a `requires` fails only when it runs.
    @Test
    void eachLibraryReadsTheModulesThatItUses() {
        assertEquals(Set.of(), missingRequires(JLINK.resolve("target/mods"),
                List.of(JLINK.resolve("src/modules").toFile().list())));
    }

    @Test
    void findsAMissingRequires(@TempDir Path sources, @TempDir Path modules) throws IOException {
        run("javac", "-d", modules.resolve("library"), "--add-modules=java.sql",
                "--add-reads=library=java.sql",
                Files.writeString(sources.resolve("module-info.java"), "module library { }"),
                Files.writeString(sources.resolve("Row.java"),
                        "package rows; class Row { java.sql.Date date; }"));
        assertEquals(Set.of("library requires java.sql"),
                missingRequires(modules, List.of("library")));
    }

    /// A folder of resources counts as a package. A modular program does not start if it has a
    /// package of the same name, even if neither module exports it.
    @Test
    void ourModulesHaveOnlyPackagesBelowKv() {
        assertEquals(Set.of("kv"), ModuleFinder.of(JLINK.resolve("target/mods")).findAll().stream()
                .map(ModuleReference::descriptor).filter(module -> module.name().startsWith("kv."))
                .flatMap(module -> module.packages().stream())
                .map(name -> name.split("\\.")[0]).collect(toSet()));
    }

    /// A package that no module has belongs to an optional library, and is ignored.
    private static Set<String> missingRequires(Path folder, List<String> names) {
        var finder = ModuleFinder.compose(ModuleFinder.of(folder), ModuleFinder.ofSystem());
        Map<String, String> owners = new HashMap<>();
        finder.findAll().stream().map(ModuleReference::descriptor).forEach(
                module -> module.packages().forEach(name -> owners.put(name, module.name())));
        // Java ignores an annotation whose class it cannot load.
        owners.keySet().removeIf(name -> name.matches("(org.jspecify|com.google.errorprone).*"));
        Configuration graph = Configuration.empty().resolve(finder, ModuleFinder.of(), names);
        String uses = run("jdeps", "-verbose:package", "--multi-release", "base",
                "--module-path", folder, "--add-modules", String.join(",", names));
        Set<String> missing = new TreeSet<>();
        PACKAGE_USE.matcher(uses).results().forEach(use -> {
            String user = owners.get(use.group(1));
            String used = owners.getOrDefault(use.group(2), user);
            if (!used.equals(user) && graph.findModule(user).orElseThrow().reads().stream()
                    .noneMatch(read -> read.name().equals(used))) {
                missing.add(user + " requires " + used);
            }
        });
        return missing;
    }

    private static String run(String tool, Object... arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(writer, writer,
                Stream.of(arguments).map(Object::toString).toArray(String[]::new)),
                output::toString);
        return output.toString();
    }
}
