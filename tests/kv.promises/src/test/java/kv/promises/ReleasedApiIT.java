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
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Programs that were compiled against a released version must still link with this one.
@Timeout(180)
class ReleasedApiIT {

    /// The package of the interfaces that protoc generates. New fields add methods to them, which
    /// breaks no plugin, because only generated classes implement them.
    private static final String GENERATED = "kv.api.pb.";
    /// Exported only for kv.junit, and no promise.
    private static final String NEVER_RECORDED = "kv.bundle.loader.";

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

    @ParameterizedTest
    @MethodSource("modules")
    void exportedPackagesStayExported(String module) {
        Set<String> missing = ApiJar.exports(released(module));
        missing.removeAll(ApiJar.exports(Released.onClassPath(module)));
        assertEquals(Set.of(), missing);
    }

    @ParameterizedTest
    @MethodSource("modules")
    void exportedTypesStillOfferAllThatTheyDid(String module) {
        assertEquals(List.of(), compare(module).stream().flatMap(ReleasedApiIT::breaks).toList());
    }

    /// A release makes each of these types a promise, so somebody must have looked at them.
    @Test
    void newPublicTypesAreListed() throws IOException {
        List<String> found = modules().stream().flatMap(ReleasedApiIT::newTypes).sorted().toList();
        assertEquals(String.join("\n", Released.lines("api/new-types.txt")),
                String.join("\n", found), "list a type that programs or plugins need in"
                        + " new-types.txt; move any other to a package with a qualified export");
    }

    private static Stream<String> newTypes(String module) {
        Set<String> exported = ApiJar.exports(Released.onClassPath(module));
        return compare(module).stream()
                .filter(type -> type.getOldClass().isEmpty())
                .filter(type -> type.getNewClass()
                        .filter(added -> exported.contains(added.getPackageName())).isPresent())
                .map(JApiClass::getFullyQualifiedName)
                .filter(name -> !name.startsWith(GENERATED) && !name.startsWith(NEVER_RECORDED));
    }

    private static List<JApiClass> compare(String module) {
        Options options = Options.newDefault();
        options.setIgnoreMissingClasses(true);
        options.setAccessModifier(AccessModifier.PROTECTED);
        return new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(new JApiCmpArchive(released(module).toFile(), "released"),
                        new JApiCmpArchive(Released.onClassPath(module).toFile(), "built"));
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
}
