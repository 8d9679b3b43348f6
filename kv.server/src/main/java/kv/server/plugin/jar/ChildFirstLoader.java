package kv.server.plugin.jar;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

/// The class loader of one installed plugin. It looks in the JDK, then in the plugin's jars, then
/// in kvd.
///
/// kvd's loader is not its parent. ServiceLoader searches the modules of all parents, and would
/// offer providers of kvd's copy of a library to the plugin's copy.
final class ChildFirstLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final ClassLoader KVD_LOADER = ChildFirstLoader.class.getClassLoader();

    private final List<String> sharedPrefixes;
    private final Map<String, List<String>> services;

    /// @param name appears in stack traces
    /// @param sharedPrefixes prefixes of the paths of classes that come from kvd if it has them
    /// @param services the providers of each service in the plugin's jars
    ChildFirstLoader(String name, URL[] jars, List<String> sharedPrefixes,
            Map<String, List<String>> services) {
        super(name, jars, ClassLoader.getPlatformClassLoader());
        this.sharedPrefixes = sharedPrefixes;
        this.services = services;
    }

    /// Loads a class without asking the parent first, because the JDK's loaders also find the
    /// classes of kvd's modules.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            String path = name.replace('.', '/') + ".class";
            if (findResource(path) == null) {
                return KVD_LOADER.loadClass(name);
            }
            boolean fromKvd = sharedPrefixes.stream().anyMatch(path::startsWith)
                    && KVD_LOADER.getResource(path) != null;
            return fromKvd || getParent().getResource(path) != null
                    ? KVD_LOADER.loadClass(name) : findClass(name);
        }
    }

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own != null ? own : KVD_LOADER.getResource(name);
    }

    /// Finds resources, and generates service files from the providers that the jars declare,
    /// because `provides` in a `module-info` has no effect outside of a module layer.
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        boolean service = name.startsWith(PluginArchive.SERVICES);
        String type = service ? name.substring(PluginArchive.SERVICES.length()) : "";
        List<URL> found = new ArrayList<>();
        if (services.containsKey(type)) {
            found.add(TextUrl.of(name, String.join("\n", services.get(type))));
        } else {
            found.addAll(Collections.list(findResources(name)));
        }
        if (!service || findResource(type.replace('.', '/') + ".class") == null) {
            found.addAll(Collections.list(KVD_LOADER.getResources(name)));
        }
        return Collections.enumeration(found);
    }
}
