package kv.server.plugin.jar;

import java.io.IOException;
import java.lang.module.InvalidModuleDescriptorException;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/// A jar, or a directory of classes.
///
/// @param fileNames the paths of its files, with slashes
/// @param descriptor the archive's `module-info`, if it has one
/// @param services the providers of each service, from `module-info` or `META-INF/services`
record PluginArchive(Path path, Set<String> fileNames, Optional<ModuleDescriptor> descriptor,
        Map<String, List<String>> services) {

    static final String SERVICES = "META-INF/services/";
    static final String MODULE_INFO = "module-info.class";

    private interface Source {
        byte[] read(String name) throws IOException;
    }

    private interface Reader<T> {
        T read(Set<String> names, Source source) throws IOException;
    }

    /// @throws IOException with the name of the file, if it is no valid jar
    static PluginArchive open(Path path) throws IOException {
        return read(path, (names, source) -> {
            Optional<ModuleDescriptor> descriptor = names.contains(MODULE_INFO)
                    ? Optional.of(ModuleDescriptor.read(ByteBuffer.wrap(source.read(MODULE_INFO))))
                    : Optional.empty();
            Map<String, List<String>> services = new HashMap<>();
            for (String name : names) {
                if (name.startsWith(SERVICES)) {
                    services.put(name.substring(SERVICES.length()), lines(source.read(name)));
                }
            }
            descriptor.ifPresent(module -> module.provides()
                    .forEach(provides -> services.put(provides.service(), provides.providers())));
            return new PluginArchive(path, names, descriptor, services);
        });
    }

    private static List<String> lines(byte[] file) {
        return new String(file, StandardCharsets.UTF_8).lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty()).toList();
    }

    /// Whether any class contains one of the texts, such as the name of a type that it uses.
    boolean mentions(List<String> texts) throws IOException {
        return read(path, (names, source) -> {
            for (String name : fileNames) {
                if (name.endsWith(".class") && texts.stream().anyMatch(
                        new String(source.read(name), StandardCharsets.ISO_8859_1)::contains)) {
                    return true;
                }
            }
            return false;
        });
    }

    /// Whether the archive has a class whose path begins with `prefix`.
    boolean hasClassIn(String prefix) {
        return classes().anyMatch(name -> name.startsWith(prefix));
    }

    Stream<String> classes() {
        return fileNames.stream()
                .filter(name -> name.endsWith(".class") && !name.equals(MODULE_INFO));
    }

    private static <T> T read(Path path, Reader<T> reader) throws IOException {
        try {
            return Files.isDirectory(path) ? readDirectory(path.toRealPath(), reader)
                    : readJar(path, reader);
        } catch (IOException | InvalidModuleDescriptorException e) {
            throw new IOException("cannot read " + path.getFileName() + ": " + e.getMessage(), e);
        }
    }

    private static <T> T readDirectory(Path path, Reader<T> reader) throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            return reader.read(files.filter(Files::isRegularFile)
                    .map(file -> path.relativize(file).toString()).collect(Collectors.toSet()),
                    name -> Files.readAllBytes(path.resolve(name)));
        }
    }

    private static <T> T readJar(Path path, Reader<T> reader) throws IOException {
        try (var jar = new JarFile(path.toFile(), false, ZipFile.OPEN_READ, Runtime.version())) {
            return reader.read(jar.versionedStream().filter(entry -> !entry.isDirectory())
                    .map(JarEntry::getName).collect(Collectors.toSet()),
                    name -> jar.getInputStream(jar.getEntry(name)).readAllBytes());
        }
    }
}
