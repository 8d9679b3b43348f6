package kv.promises;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the types that the manual's pages on plugins and on Java tell users to use, and all types
/// of kvd that their signatures reach. Stateless.
final class DocumentedApi {

    /// The jars of the artifacts that those pages name, and of the Raft core, which is not among
    /// them and so must export nothing.
    static final List<Path> JARS = Stream.of(
            "kv.api", "kv.bundle", "kv.junit", "kv.raft", "kv.recipes", "kv.server", "kv.tck",
            "kv.transport").map(Released::onClassPath).toList();

    /// The packages and types that the pages name, or that their example projects use.
    private static final Pattern DOCUMENTED = Pattern.compile(String.join("|",
            "kv\\.api\\.(spi\\.\\w+\\.|service\\.)?\\w+",
            "kv\\.(bundle|junit|recipes|server)\\.\\w+",
            "kv\\.tck\\.(\\w+\\.)?\\w+Contract",
            "kv\\.transport\\.netty\\.(NettyProtocol|NettyTransport|ReadGate)"));

    private static final Pattern OWN_TYPE = Pattern.compile("\\bkv(\\.[a-z]\\w*)+\\.[A-Z][\\w$]*");

    /// The parameter of a method of `Kvd.Builder` that only the program `kvd` can call.
    private static final String HOST = "kv.server.assembly.Host";

    private DocumentedApi() {
    }

    /// Returns the types in the order of their names.
    static Collection<Class<?>> types() throws IOException, ClassNotFoundException {
        SortedMap<String, Class<?>> found = new TreeMap<>();
        Queue<String> waiting = new ArrayDeque<>();
        for (Path jar : JARS) {
            for (String name : documentedNames(jar)) {
                if (isVisible(load(name).getModifiers())) {
                    waiting.add(name);
                }
            }
        }
        while (!waiting.isEmpty()) {
            Class<?> type = load(waiting.remove());
            if (found.put(type.getName(), type) == null) {
                signatures(type).flatMap(signature -> OWN_TYPE.matcher(signature).results())
                        .map(MatchResult::group).filter(name -> !name.equals(HOST))
                        .forEach(waiting::add);
            }
        }
        return found.values();
    }

    /// The packages that the jars export to all modules.
    static Set<String> exportedPackages() {
        return ModuleFinder.of(JARS.toArray(Path[]::new)).findAll().stream()
                .flatMap(module -> module.descriptor().exports().stream())
                .filter(exports -> !exports.isQualified()).map(ModuleDescriptor.Exports::source)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> documentedNames(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.stream().map(JarEntry::getName).filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .filter(DOCUMENTED.asMatchPredicate()).toList();
        }
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, DocumentedApi.class.getClassLoader());
    }

    /// The supertypes of a type, and its members that other packages can use.
    private static Stream<String> signatures(Class<?> type) {
        return Stream.of(
                        Stream.ofNullable(type.getGenericSuperclass()).map(Object::toString),
                        Stream.of(type.getGenericInterfaces()).map(Object::toString),
                        Stream.of(type.getDeclaredClasses())
                                .filter(nested -> isVisible(nested.getModifiers()))
                                .map(Class::getName),
                        Stream.of(type.getDeclaredFields())
                                .filter(field -> isVisible(field.getModifiers()))
                                .map(Field::toGenericString),
                        Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()),
                                        Stream.of(type.getDeclaredMethods()))
                                .filter(member -> isVisible(member.getModifiers()))
                                .map(Executable::toGenericString))
                .flatMap(part -> part);
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
