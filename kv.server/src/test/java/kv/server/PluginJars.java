package kv.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/// Installs classes of the tests, and the real libraries of the build, as plugins.
final class PluginJars {

    private PluginJars() {
    }

    /// Writes a jar with a provider and its nested classes, which `META-INF/services` declares.
    static void writePlainJar(Path jar, Class<?> kind, Class<?> provider) throws IOException {
        write(jar, provider, "META-INF/services/" + kind.getName(),
                ("# a comment\n" + provider.getName()).getBytes(StandardCharsets.UTF_8));
    }

    /// Writes a jar whose `module-info` declares the provider.
    static void writeModularJar(Path jar, Class<?> kind, Class<?> provider, String... requires)
            throws IOException {
        write(jar, provider, "module-info.class",
                ModuleInfoFile.of("acme", kind, provider, requires));
    }

    private static void write(Path jar, Class<?> provider, String name, byte[] declaration)
            throws IOException {
        Files.createDirectories(jar.getParent());
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(name));
            out.write(declaration);
            for (Class<?> type : provider.getNestMembers()) {
                String path = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(path));
                try (InputStream in = type.getResourceAsStream("/" + path)) {
                    in.transferTo(out);
                }
            }
        }
    }

    /// Puts the jar that contains a class into a plugin's folder.
    static void addLibrary(Path jar, Class<?> member) throws IOException, URISyntaxException {
        Files.createDirectories(jar.getParent());
        Files.createSymbolicLink(jar, location(member));
    }

    static Path location(Class<?> member) throws URISyntaxException {
        return Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
