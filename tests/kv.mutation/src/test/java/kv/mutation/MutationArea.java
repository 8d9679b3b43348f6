package kv.mutation;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/// Classes that are mutated together, as described by `areas/NAME.properties`. In the patterns of
/// classes and methods, `*` matches any characters.
///
/// @param modules the module folders with the classes and the tests; the tests run in the first one
/// @param classes patterns of the classes to mutate
/// @param excludedClasses patterns of the classes that only log, count or format
/// @param excludedMethods patterns of the methods that guard nothing of the area
/// @param tests patterns of the test classes that must kill the mutants
record MutationArea(String name, List<Path> modules, List<String> classes,
        List<String> excludedClasses, List<String> excludedMethods, List<String> tests) {

    static final Path ROOT = Path.of(System.getProperty("kvd.root"));
    private static final Path FOLDER = ROOT.resolve("tests/kv.mutation/areas");
    private static final String SUFFIX = ".properties";

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.replace(SUFFIX, "")).sorted().toList();
        }
    }

    static MutationArea read(String name) throws IOException {
        Properties values = new Properties();
        try (Reader reader = Files.newBufferedReader(FOLDER.resolve(name + SUFFIX))) {
            values.load(reader);
        }
        return new MutationArea(name, words(values, "modules").stream().map(ROOT::resolve).toList(),
                words(values, "classes"), words(values, "excludedClasses"),
                words(values, "excludedMethods"), words(values, "tests"));
    }

    Path survivorsFile() {
        return FOLDER.resolve(name + "-survivors.txt");
    }

    /// The given subfolder of each module that has it.
    List<Path> folders(String subfolder) {
        return modules.stream().map(module -> module.resolve(subfolder))
                .filter(Files::exists).toList();
    }

    private static List<String> words(Properties values, String key) {
        return Arrays.stream(values.getProperty(key, "").split("\\s+"))
                .filter(word -> !word.isEmpty()).toList();
    }
}
