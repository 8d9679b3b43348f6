package kv.bundle.loader;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;

/// A jar inside the jar of this module. Any thread.
///
/// Java cannot read a jar inside a jar, so this class reads a temporary copy. The copy is deleted
/// as soon as it is open, so that even a killed process leaves no file behind.
///
/// @param name the jar's file name, including its version
record NestedJar(String name, JarFile file) {

    /// The folder of this module that has the jars.
    static final String FOLDER = "/META-INF/kv.bundle/";

    /// Opens all bundled jars, in class path order.
    static List<NestedJar> openAll() throws IOException {
        String index;
        try (InputStream in = resource("index.txt")) {
            index = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<NestedJar> jars = new ArrayList<>();
        try {
            for (String entry : index.strip().split(",")) {
                jars.add(open(entry.substring(entry.indexOf('/') + 1)));
            }
        } catch (IOException e) {
            for (NestedJar jar : jars) {
                jar.file.close();
            }
            throw e;
        }
        return List.copyOf(jars);
    }

    private static NestedJar open(String name) throws IOException {
        Path copy = Files.createTempFile("kvd", ".jar");
        try {
            try (InputStream in = resource(name); OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return new NestedJar(name, new JarFile(copy.toFile(), false,
                    ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, JarFile.runtimeVersion()));
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    private static InputStream resource(String name) {
        InputStream in = NestedJar.class.getResourceAsStream(FOLDER + name);
        if (in == null) {
            throw new IllegalStateException("kv.bundle lacks its file " + FOLDER + name
                    + ": use its packaged jar, and keep that folder if you repackage it");
        }
        return in;
    }

    /// The content of an entry, if the jar has it.
    Optional<byte[]> read(String path) throws IOException {
        JarEntry entry = file.getJarEntry(path);
        if (entry == null) {
            return Optional.empty();
        }
        try (InputStream in = file.getInputStream(entry)) {
            return Optional.of(in.readAllBytes());
        }
    }

    /// The version in the manifest, if there is one.
    Optional<String> version() throws IOException {
        return Optional.ofNullable(file.getManifest()).map(Manifest::getMainAttributes)
                .map(attributes -> attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION));
    }

    /// A URL from which an entry can be read, if the jar has it.
    Optional<URL> find(String path) {
        return Optional.ofNullable(file.getJarEntry(path)).map(entry -> {
            try {
                return URL.of(new URI("kvd", null, "/" + name + "!/" + path, null),
                        new EntryHandler(file, entry));
            } catch (URISyntaxException | MalformedURLException e) {
                throw new IllegalArgumentException("no URL can name " + path, e);
            }
        });
    }

    private static final class EntryHandler extends URLStreamHandler {

        private final JarFile file;
        private final JarEntry entry;

        EntryHandler(JarFile file, JarEntry entry) {
            this.file = file;
            this.entry = entry;
        }

        @Override
        protected URLConnection openConnection(URL address) {
            return new URLConnection(address) {
                @Override
                public void connect() {
                    // The jar is open already.
                }

                @Override
                public InputStream getInputStream() throws IOException {
                    return file.getInputStream(entry);
                }
            };
        }
    }
}
