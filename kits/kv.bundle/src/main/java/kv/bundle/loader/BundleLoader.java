package kv.bundle.loader;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Loads kvd and its libraries from the jars inside this module. The loaded classes see the JDK,
/// but are isolated from the host program in both directions. So kvd and the program can use
/// different versions of Netty, protobuf and RocksDB. Any thread.
public final class BundleLoader extends ClassLoader {

    /// The resource folder of RocksDB's native libraries. They are kept outside RocksDB's jar, so
    /// that a start copies only the library for its platform.
    private static final String NATIVE_LIBRARIES = NestedJar.FOLDER + "native/";

    private static BundleLoader shared;

    static {
        registerAsParallelCapable();
    }

    private final List<NestedJar> jars;

    private BundleLoader() throws IOException {
        super("kvd", getPlatformClassLoader());
        jars = NestedJar.openAll();
    }

    /// Returns the loader that all servers share, so that a further start loads no classes and no
    /// native library again. The first call opens the jars, which then stay open.
    ///
    /// @throws IOException if the jars cannot be copied to `java.io.tmpdir`
    public static synchronized BundleLoader shared() throws IOException {
        if (shared == null) {
            shared = new BundleLoader();
        }
        return shared;
    }

    /// Searches the bundled jars before the parent, because the platform class loader also finds
    /// the modules of a program that runs on the module path.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith("java.")) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        try {
            for (NestedJar jar : jars) {
                Optional<byte[]> code = jar.read(path);
                if (code.isPresent()) {
                    definePackageOf(name, jar);
                    return defineClass(name, code.get(), 0, code.get().length);
                }
            }
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
        Class<?> type = getParent().loadClass(name);
        if (type.getClassLoader() != null && type.getClassLoader() != getParent()) {
            throw new ClassNotFoundException(name + " belongs to the program");
        }
        return type;
    }

    /// Defines a class's package with the version of its jar, because kvd reads its version there.
    private synchronized void definePackageOf(String className, NestedJar jar) throws IOException {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (getDefinedPackage(name) == null) {
            definePackage(name, null, null, null, null, jar.version().orElse(null), null, null);
        }
    }

    /// Unpacks a private copy of RocksDB's native library. Otherwise RocksDB would prefer the
    /// program's library on `java.library.path`, or share a file with the program in
    /// `ROCKSDB_SHAREDLIB_DIR`.
    @Override
    protected String findLibrary(String name) {
        if (!name.equals("rocksdbjni")) {
            return null;
        }
        try (InputStream in = getResourceAsStream((String) loadClass("org.rocksdb.util.Environment")
                .getMethod("getJniLibraryFileName", String.class).invoke(null, "rocksdb"))) {
            if (in == null) {
                return null;
            }
            Path copy = Files.createTempFile(Path.of(System.getenv().getOrDefault(
                    "ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir"))),
                    "librocksdbjni", null).toAbsolutePath();
            copy.toFile().deleteOnExit();
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return copy.toString();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot unpack it: " + e, e);
        }
    }

    @Override
    protected URL findResource(String name) {
        return resourcesInJars(name).findFirst()
                .orElseGet(() -> BundleLoader.class.getResource(NATIVE_LIBRARIES + name));
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(resourcesInJars(name).toList());
    }

    private Stream<URL> resourcesInJars(String name) {
        return jars.stream().flatMap(jar -> jar.find(name).stream());
    }
}
