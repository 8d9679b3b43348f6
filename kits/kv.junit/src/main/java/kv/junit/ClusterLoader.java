package kv.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.bundle.loader.BundleLoader;
import kv.junit.bridge.ServerLauncher;

/// A class loader that adds `kv.junit.inside` and a test's plugins to the classes of `kv.bundle`.
/// It sees `kv.junit.bridge`, but nothing else of the test's class path. Any thread.
final class ClusterLoader extends URLClassLoader {

    private static final ClassLoader TEST_LOADER = ClusterLoader.class.getClassLoader();
    /// The cached loaders, one for each list of plugin classes. They are never removed, so that
    /// only the first cluster of a JVM waits for classes to be loaded and compiled.
    private static final Map<List<String>, ClusterLoader> LOADERS = new HashMap<>();

    static {
        registerAsParallelCapable();
    }

    private ClusterLoader(List<String> added, BundleLoader bundle) {
        super("kvd-cluster",
                added.stream().map(ClusterLoader::locationOf).toArray(URL[]::new), bundle);
        ServerLauncher.class.getModule()
                .addExports(ServerLauncher.class.getPackageName(), getUnnamedModule());
    }

    /// @param added names of classes on the test's class path, whose jars or folders the loader
    ///     adds
    static synchronized ClusterLoader with(List<String> added) {
        try {
            BundleLoader bundle = BundleLoader.shared();
            return LOADERS.computeIfAbsent(
                    List.copyOf(added), absent -> new ClusterLoader(added, bundle));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack kvd into java.io.tmpdir", e);
        }
    }

    private static URL locationOf(String className) {
        URL found = TEST_LOADER.getResource(fileOf(className));
        if (found == null) {
            throw new IllegalArgumentException(className
                    + " is not on the class path: add its jar to the dependencies of the test");
        }
        String url = found.toString();
        int depth = className.split("\\.").length - 1;
        try {
            return (url.startsWith("jar:")
                    ? URI.create(url.substring("jar:".length(), url.lastIndexOf("!/")))
                    : URI.create(url).resolve("./" + "../".repeat(depth))).toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("cannot load a plugin from " + url, e);
        }
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    /// Creates the launcher for the servers of a new cluster.
    ServerLauncher newServers() {
        try {
            return (ServerLauncher) loadClass("kv.junit.inside.MemoryServers")
                    .getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the jar of kv.junit is damaged", e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("kv.junit.bridge.")) {
            return TEST_LOADER.loadClass(name);
        }
        if (!name.startsWith("kv.junit.inside.")) {
            return super.findClass(name);
        }
        try (InputStream in = TEST_LOADER.getResourceAsStream(fileOf(name))) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] code = in.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
