package kv.integration.install;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kv.harness.ExternalCommand;
import kv.integration.program.OutsideMaven;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the contents of a release's Maven repository. [ProgramsIT] builds a program with it.
@Tag("long")
@Tag("java")
class MavenZipIT {

    private static final List<String> APIS = List.of(
            "kv.api", "kv.bundle", "kv.junit", "kv.server", "kv.tck", "kv.transport");

    /// An API without a module descriptor, because jetcd has none.
    private static final String RECIPES = "kv.recipes";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        OutsideMaven.unpackZip(folder);
    }

    @Test
    void hasTheLibraryAndNothingElse() throws IOException {
        Set<String> expected = modules();
        expected.addAll(List.of("kvd", "kvd-embedded", RECIPES));
        assertEquals(expected, Set.of(folder.resolve("kvd-maven/kvd").toFile().list()));
        for (String artifact : expected) {
            checkedFile(artifact, ".pom");
        }
    }

    @Test
    void eachJarHasItsDescriptorAndSourcesAndEachApiItsJavadoc() throws IOException {
        for (String name : modules()) {
            assertTrue(ModuleFinder.of(checkedFile(name, ".jar")).find(name)
                    .filter(module -> !module.descriptor().isAutomatic()).isPresent(), name);
            Set<String> sources = fileNames(checkedFile(name, "-sources.jar"));
            assertTrue(sources.contains("module-info.java"), name);
        }
        for (String name : APIS) {
            Set<String> pages = fileNames(checkedFile(name, "-javadoc.jar"));
            assertTrue(pages.contains("package-summary.html"), name);
        }
        assertTrue(fileNames(checkedFile(RECIPES, "-sources.jar")).contains("Lock.java"));
        assertTrue(fileNames(checkedFile(RECIPES, "-javadoc.jar")).contains("Lock.html"));
    }

    @Test
    void theBillOfMaterialsListsTheNestedJars() throws IOException {
        String bill = Files.readString(checkedFile("kv.bundle", "-cyclonedx.json"));
        Set<String> listed = JsonParser.parseString(bill).getAsJsonObject()
                .getAsJsonArray("components").asList().stream().map(JsonElement::getAsJsonObject)
                .map(jar -> jar.get("name").getAsString() + "-" + jar.get("version").getAsString()
                        + ".jar").collect(toSet());
        assertEquals(fileNames(checkedFile("kv.bundle", ".jar")).stream()
                .filter(name -> name.endsWith(".jar")).collect(toSet()), listed);
    }

    private static Set<String> modules() {
        Set<String> names = new TreeSet<>(APIS);
        names.addAll(
                List.of("kv.admin", "kv.client", "kv.member", "kv.net", "kv.raft", "kv.store"));
        Stream.of(Path.of(System.getProperty("kvd.root"), "plugins").toFile().list())
                .filter(name -> !name.equals("examples"))
                .forEach(name -> names.add("kv.plugin." + name.replace('-', '.')));
        return names;
    }

    /// Returns a file of the repository, which must match its checksum.
    private static Path checkedFile(String artifact, String ending) throws IOException {
        Path file = folder.resolve("kvd-maven/kvd/%1$s/%2$s/%1$s-%2$s%3$s"
                .formatted(artifact, OutsideMaven.version(), ending));
        ExternalCommand.of("sha1sum", "--check")
                .withInput(Files.readString(Path.of(file + ".sha1")) + "  " + file).succeed();
        return file;
    }

    private static Set<String> fileNames(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).map(name -> name.replaceFirst(".*/", ""))
                    .collect(toSet());
        }
    }
}
