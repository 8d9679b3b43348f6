package kv.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.junit.bridge.Servers;

/// Loads kvd and its libraries from the jars inside the extension's jar. It sees the JDK and
/// `kv.junit.bridge`, but not the class path of the test, and the test does not see it. So both can
/// have their own Netty and protobuf. Any thread.
final class PrivateLoader extends URLClassLoader {

    /// A class of RocksDB, whose jar the test brings if it wants that engine.
    static final String ROCKSDB = "org.rocksdb.RocksDB";

    private static final String JARS = "META-INF/kvd/";
    /// On a module path, Java leaves out the modules of the JDK that no module there requires.
    private static final List<String> JDK_MODULES =
            List.of("jdk.httpserver", "jdk.jfr", "jdk.management", "jdk.net", "jdk.unsupported");
    private static final ClassLoader OUTSIDE = PrivateLoader.class.getClassLoader();
    /// One loader for each list of added classes. They stay, so that only the first cluster of a
    /// JVM waits for classes to be loaded and compiled.
    private static final Map<List<String>, PrivateLoader> LOADERS = new HashMap<>();

    static {
        registerAsParallelCapable();
    }

    private PrivateLoader(List<URL> path) {
        super("kvd", path.toArray(URL[]::new), getPlatformClassLoader());
    }

    /// @param added classes on the test's class path, whose jars or folders kvd gets too
    static synchronized PrivateLoader with(List<String> added) {
        if (JDK_MODULES.stream().map(ModuleLayer.boot()::findModule).anyMatch(Optional::isEmpty)) {
            throw new IllegalStateException("kvd needs the modules " + JDK_MODULES
                    + ": start the JVM of the tests with --add-modules=ALL-DEFAULT");
        }
        return LOADERS.computeIfAbsent(List.copyOf(added), _ -> {
            try {
                List<URL> path = new ArrayList<>();
                for (String name : added) {
                    path.add(locationOf(name));
                }
                path.addAll(0, unpack(added.contains(ROCKSDB)));
                return new PrivateLoader(path);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot unpack kvd into java.io.tmpdir", e);
            }
        });
    }

    /// Java cannot load classes from a jar in a jar, so they are copied to temporary files.
    private static List<URL> unpack(boolean rocksDb) throws IOException {
        Path directory = Files.createTempDirectory("kvd-jars");
        directory.toFile().deleteOnExit();
        List<URL> jars = new ArrayList<>();
        String index = new String(read(JARS + "index.txt"), StandardCharsets.UTF_8);
        for (String entry : index.strip().split(",")) {
            String name = Path.of(entry).getFileName().toString();
            if (rocksDb || !name.contains("rocksdb")) {
                Path jar = Files.write(directory.resolve(name), read(JARS + name));
                jar.toFile().deleteOnExit();
                jars.add(jar.toUri().toURL());
            }
        }
        return jars;
    }

    private static URL locationOf(String className) throws IOException {
        URL found = OUTSIDE.getResource(fileOf(className));
        if (found == null) {
            throw new IllegalArgumentException(className + " is not on the class path: add "
                    + (className.equals(ROCKSDB) ? "org.rocksdb:rocksdbjni" : "its jar")
                    + " to the dependencies of the test");
        }
        String url = found.toString();
        if (url.startsWith("jar:")) {
            return URI.create(url.substring("jar:".length(), url.lastIndexOf("!/"))).toURL();
        }
        int depth = className.split("\\.").length - 1;
        return URI.create(url).resolve("./" + "../".repeat(depth)).toURL();
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    private static byte[] read(String resource) throws IOException {
        try (InputStream in = OUTSIDE.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("kv.junit has no " + resource
                        + ": use its packaged jar, and not its folder of classes");
            }
            return in.readAllBytes();
        }
    }

    /// Creates the servers of a new cluster.
    Servers newServers() {
        try {
            return (Servers) loadClass("kv.junit.inside.MemoryServers")
                    .getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the jar of kv.junit is damaged", e);
        }
    }

    /// Own jars come first, because the platform's loader also finds the modules of a test that
    /// runs on the module path.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith("kv.junit.bridge.")) {
            return OUTSIDE.loadClass(name);
        }
        if (name.startsWith("java.")) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : load(name);
        }
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        try {
            if (name.startsWith("kv.junit.inside.")) {
                byte[] code = read(fileOf(name));
                return defineClass(name, code, 0, code.length);
            }
            return findClass(name);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        } catch (ClassNotFoundException e) {
            Class<?> type = getParent().loadClass(name);
            if (type.getClassLoader() == OUTSIDE) {
                throw e;
            }
            return type;
        }
    }
}
