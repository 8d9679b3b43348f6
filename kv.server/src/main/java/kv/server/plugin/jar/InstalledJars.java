package kv.server.plugin.jar;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One entry of the plugin directory: a jar, or a folder of jars. It has a class loader of its own,
/// in which its libraries come before kvd's.
///
/// The exceptions are the types that kvd and the plugin pass to each other: kvd's API, protobuf if
/// the plugin uses etcd's messages, and Netty if it uses `kv.transport`. Jars are not loaded as
/// modules. An automatic module would read two copies of a library, and kvd itself may be on the
/// class path.
///
/// @param path the jar or folder in the plugin directory
/// @param services for each service, the names of the provider classes
/// @param jarUses every jar by its path in the plugin directory, with what it is used as
public record InstalledJars(Path path, ClassLoader loader, Map<String, List<String>> services,
        Map<String, String> jarUses) {

    private static final List<String> API = List.of("kv/api/", "kv/transport/", "kv/net/");

    /// For each library's package prefix, the kvd types that expose the library in their
    /// signatures.
    private static final Map<String, List<String>> EXPOSED_BY = Map.of(
            "com/google/protobuf/", List.of("kv/api/pb/", "kv/api/method/", "kv/api/service/Reply"),
            "io/netty/", List.of("kv/transport/"));

    /// Reads the jars of an entry. It runs none of their code.
    ///
    /// @throws IOException if a jar is damaged, or requires a module that is missing
    public static InstalledJars open(Path entry) throws IOException {
        List<PluginArchive> archives = new ArrayList<>();
        for (Path path : archivesIn(entry)) {
            archives.add(PluginArchive.open(path));
        }
        List<String> shared = sharedPrefixes(archives);
        Map<String, String> jars = new LinkedHashMap<>();
        Map<String, List<String>> services = new HashMap<>();
        List<URL> urls = new ArrayList<>();
        for (PluginArchive archive : archives) {
            String name = entry.getParent().relativize(archive.path()).toString();
            urls.add(archive.path().toUri().toURL());
            if (isWithin(archive, shared)) {
                jars.put(name, "library; kvd's own copy comes first, because they share its types");
                continue;
            }
            jars.put(name, providesPlugins(archive) ? "plugin" : "library");
            requireModules(archive, archives);
            archive.services().forEach((service, providers) -> services
                    .computeIfAbsent(service, absent -> new ArrayList<>()).addAll(providers));
        }
        return new InstalledJars(entry, new ChildFirstLoader("plugin " + entry.getFileName(),
                urls.toArray(URL[]::new), shared, services), services, jars);
    }

    private static List<Path> archivesIn(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return path.toString().endsWith(".jar") ? List.of(path) : List.of();
        }
        if (Files.exists(path.resolve(PluginArchive.MODULE_INFO))
                || Files.exists(path.resolve(PluginArchive.SERVICES))) {
            return List.of(path);
        }
        List<Path> found = new ArrayList<>();
        for (Path child : entries(path)) {
            found.addAll(archivesIn(child));
        }
        return found;
    }

    /// The entries of a directory, sorted. Hidden ones are omitted: in a volume of Kubernetes they
    /// hold the files that the others link to.
    public static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory.toAbsolutePath())) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted().toList();
        }
    }

    private static List<String> sharedPrefixes(List<PluginArchive> archives) throws IOException {
        List<String> shared = new ArrayList<>(API);
        for (var library : EXPOSED_BY.entrySet()) {
            if (archives.stream().noneMatch(archive -> archive.hasClassIn(library.getKey()))) {
                continue;
            }
            for (PluginArchive archive : archives) {
                if (!isWithin(archive, API) && archive.mentions(library.getValue())) {
                    shared.add(library.getKey());
                    break;
                }
            }
        }
        return shared;
    }

    private static boolean isWithin(PluginArchive archive, List<String> prefixes) {
        return archive.classes().findAny().isPresent() && archive.classes()
                .allMatch(name -> prefixes.stream().anyMatch(name::startsWith));
    }

    private static boolean providesPlugins(PluginArchive archive) {
        return archive.services().keySet().stream().anyMatch(InstalledJars::isPlugin);
    }

    /// Whether the name of a service is that of a kind of plugin, perhaps of a later kvd.
    public static boolean isPlugin(String service) {
        return service.startsWith("kv.api.spi.");
    }

    /// Reports a missing module at the start, and not when one of its classes is first needed.
    private static void requireModules(PluginArchive archive, List<PluginArchive> all)
            throws IOException {
        if (!providesPlugins(archive)) {
            return;
        }
        for (var required : archive.descriptor().map(ModuleDescriptor::requires).orElse(Set.of())) {
            if (!required.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC)
                    && isMissing(required.name(), all)) {
                throw new IOException(archive.path().getFileName() + " requires the module "
                        + required.name() + ", which is neither beside it nor part of kvd");
            }
        }
    }

    /// Whether a required module is certainly missing. A jar without a descriptor, or on the class
    /// path, could be any module except one of the JDK.
    private static boolean isMissing(String module, List<PluginArchive> all) {
        if (ModuleLayer.boot().findModule(module).isPresent() || all.stream().anyMatch(archive ->
                archive.descriptor().filter(found -> found.name().equals(module)).isPresent())) {
            return false;
        }
        return module.startsWith("jdk.") || module.startsWith("java.")
                || InstalledJars.class.getModule().isNamed()
                        && all.stream().allMatch(archive -> archive.descriptor().isPresent());
    }

    /// Creates a provider as ServiceLoader does in a module: by its static method `provider`, or
    /// else by its constructor.
    ///
    /// @throws ReflectiveOperationException if the class is missing or unsuitable, or has failed
    public <P> P create(Class<P> type, String className) throws ReflectiveOperationException {
        ClassLoader before = PluginProxy.swapContextLoader(loader);
        try {
            Class<?> found = loader.loadClass(className);
            Optional<Method> factory = Stream.of(found.getMethods()).filter(method ->
                    method.getName().equals("provider") && method.getParameterCount() == 0
                            && Modifier.isStatic(method.getModifiers())).findAny();
            return type.cast(factory.isPresent()
                    ? factory.get().invoke(null) : found.getConstructor().newInstance());
        } finally {
            PluginProxy.swapContextLoader(before);
        }
    }
}
