package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AbstractModifier;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.integration.program.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plugins that were compiled against a released version must work with this one.
@Timeout(180)
class ReleasedApiIT {

    /// The package of the interfaces that protoc generates. New fields add methods to them, which
    /// breaks no plugin, because only generated classes implement them.
    private static final String GENERATED = "kv.api.pb.";

    private static final Set<JApiCompatibilityChangeType> NEW_DUTIES = Set.of(
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS);

    static List<String> modules() {
        return Released.names("api", ".jar");
    }

    private static Path released(String module) {
        return Released.file("api/" + module + ".jar");
    }

    private static Path built(String module) throws IOException {
        String folder = module.equals("kv.tck") ? "kits/kv.tck" : module;
        Path target = Path.of(System.getProperty("kvd.root"), folder, "target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.toString().endsWith(".jar")).findFirst().orElseThrow();
        }
    }

    @ParameterizedTest
    @MethodSource("modules")
    void exportedPackagesStayExported(String module) throws IOException {
        Set<String> missing = exports(released(module));
        missing.removeAll(exports(built(module)));
        assertEquals(Set.of(), missing);
    }

    private static Set<String> exports(Path jar) {
        ModuleReference module = ModuleFinder.of(jar).findAll().iterator().next();
        return module.descriptor().exports().stream().filter(exports -> !exports.isQualified())
                .map(exports -> exports.source())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void exportedTypesStillOfferAllThatTheyDid(String module) throws IOException {
        Options options = Options.newDefault();
        options.setIgnoreMissingClasses(true);
        options.setAccessModifier(AccessModifier.PROTECTED);
        List<JApiClass> types = new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(new JApiCmpArchive(released(module).toFile(), "released"),
                        new JApiCmpArchive(built(module).toFile(), "built"));
        assertEquals(List.of(), types.stream().flatMap(ReleasedApiIT::breaks).toList());
    }

    /// Returns a line `type member CHANGE` for each change of the type that breaks compiled
    /// plugins.
    private static Stream<String> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        return Stream.of(
                        breaks(name, type),
                        breaks(name + " superclass", type.getSuperclass()),
                        type.getInterfaces().stream().flatMap(parent ->
                                breaks(name + ' ' + parent.getFullyQualifiedName(), parent)),
                        type.getConstructors().stream().flatMap(constructor ->
                                breaks(name + " constructor", constructor)),
                        type.getMethods().stream().flatMap(method ->
                                breaks(name + ' ' + method.getName(), method)
                                        .filter(line -> !isHarmlessDefault(method, line))),
                        type.getFields().stream().flatMap(field ->
                                breaks(name + ' ' + field.getName(), field)))
                .flatMap(found -> found);
    }

    private static Stream<String> breaks(String place, JApiCompatibility compared) {
        return compared.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || isNewDuty(place, change))
                .map(change -> place + ' ' + change.getType());
    }

    /// Old implementations keep working if an interface gets a default method, or one for a method
    /// that they have. japicmp reports both.
    private static boolean isHarmlessDefault(JApiMethod method, String line) {
        return line.matches(".* METHOD_(ABSTRACT_NOW_DEFAULT|ADDED_TO_INTERFACE)")
                && method.getAbstractModifier().getNewModifier()
                        .filter(AbstractModifier.NON_ABSTRACT::equals).isPresent();
    }

    /// Whether a change adds an abstract method. Existing implementations and subclasses do not
    /// have such a method, so it breaks them.
    private static boolean isNewDuty(String place, JApiCompatibilityChange change) {
        return NEW_DUTIES.contains(change.getType()) && !place.startsWith(GENERATED);
    }

    @Test
    void anOldStoragePluginServes(@TempDir Path folder) throws IOException {
        Path plugins = Files.createDirectories(folder.resolve("plugins"));
        Files.copy(Released.file("plugin/filetree.jar"), plugins.resolve("filetree.jar"));
        String[] flags = {"--plugin-dir", plugins.toString(), "--storage-engine", "filetree"};

        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            KeyClient.put(server, "key", "value");
        }
        try (RunningServer server = RunningServer.start(folder.resolve("data"), flags)) {
            assertEquals("value", KeyClient.get(server, "key"));
        }
    }
}
