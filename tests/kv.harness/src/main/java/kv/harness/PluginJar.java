package kv.harness;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/// Installs a class of a test as a plugin.
public final class PluginJar {

    private PluginJar() {
    }

    /// Creates a folder for `--plugin-dir`, and returns it.
    public static Path createIn(Path folder, Class<?> kind, Class<?> plugin) throws IOException {
        try (var jar = new JarOutputStream(
                Files.newOutputStream(Files.createDirectory(folder).resolve("plugin.jar")))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + kind.getName()));
            jar.write(plugin.getName().getBytes(StandardCharsets.UTF_8));
            for (Class<?> type : plugin.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    in.transferTo(jar);
                }
            }
        }
        return folder;
    }
}
