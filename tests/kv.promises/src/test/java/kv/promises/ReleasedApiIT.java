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
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Programs that were compiled against the last release must still link with this one, if they use
/// only the [DocumentedApi]. `-Dkvd.record=true` replaces the record with the API of this build.
@Timeout(180)
class ReleasedApiIT {

    /// The package of the interfaces that protoc generates. New fields add methods to them, which
    /// breaks no plugin, because only generated classes implement them.
    private static final String GENERATED = "kv.api.pb.";
    /// Exported to all only because kv.junit may be on the class path.
    private static final String BUNDLE_LOADER = "kv.bundle.loader";
    private static final Path RECORD = Released.file("api.jar");

    private static final Set<JApiCompatibilityChangeType> NEW_DUTIES = Set.of(
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS);

    @Test
    void documentedTypesStillOfferAllThatTheyDid() throws Exception {
        if (Released.RECORDING) {
            ApiJar.write(DocumentedApi.types(), RECORD);
        }
        assertEquals(List.of(), compare().stream().filter(type -> type.getOldClass().isPresent())
                .flatMap(ReleasedApiIT::breaks).toList());
    }

    @Test
    void exactlyThePackagesOfDocumentedTypesAreExported() throws Exception {
        Set<String> needed = new TreeSet<>(Set.of(BUNDLE_LOADER));
        DocumentedApi.types().forEach(type -> needed.add(type.getPackageName()));
        needed.remove("kv.recipes"); // it has no module descriptor, and only this package
        assertEquals(needed, DocumentedApi.exportedPackages(),
                "a package that only kvd uses needs a qualified export");
    }

    private static List<JApiClass> compare() {
        Options options = Options.newDefault();
        options.setIgnoreMissingClasses(true);
        options.setAccessModifier(AccessModifier.PROTECTED);
        return new JarArchiveComparator(JarArchiveComparatorOptions.of(options)).compare(
                List.of(new JApiCmpArchive(RECORD.toFile(), "released")),
                DocumentedApi.JARS.stream()
                        .map(jar -> new JApiCmpArchive(jar.toFile(), "built")).toList());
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
