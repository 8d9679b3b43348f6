package kv.server.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.server.plugin.jar.InstalledJars;

/// The content of the plugin directory. Every entry but its README appears in at least one
/// component of this record.
///
/// @param plugins the providers of all kinds
/// @param files for each jar, and each entry without jars, its use or the reason why it is unused
/// @param failures for each entry that cannot be loaded, the reason
record PluginDirectory(
        List<Plugin<?>> plugins, Map<String, String> files, List<RefusedStart> failures) {

    /// The prefix of the description of an unused file.
    static final String UNUSED = "not used";

    /// Loads all plugins of the configured directory, or of that of the installation.
    ///
    /// @throws UncheckedIOException if the directory cannot be read
    static PluginDirectory read(PluginConfig config, PluginFacilities facilities) {
        var read = new PluginDirectory(new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>());
        for (Path entry : entries(config)) {
            String name = entry.getFileName().toString();
            if (config.disabled().contains(name)) {
                read.files.put(name, UNUSED + ": --disable-plugin=" + name);
            } else if (!name.equals("README.txt")) {
                read.add(entry, config, facilities);
            }
        }
        return read;
    }

    private static List<Path> entries(PluginConfig config) {
        Path directory = config.directory()
                .orElse(Path.of(System.getProperty("java.home"), "plugins"));
        try {
            return config.directory().isPresent() || Files.isDirectory(directory)
                    ? InstalledJars.entries(directory) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the plugin directory " + directory, e);
        }
    }

    private void add(Path entry, PluginConfig config, PluginFacilities facilities) {
        String name = entry.getFileName().toString();
        try {
            InstalledJars jars = InstalledJars.open(entry);
            List<Plugin<?>> found = new ArrayList<>();
            for (PluginKind<?> kind : PluginKind.ALL) {
                found.addAll(load(kind, jars, config, facilities));
            }
            plugins.addAll(found);
            describe(jars, found.isEmpty());
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            Throwable cause = e instanceof InvocationTargetException
                    || e instanceof ExceptionInInitializerError ? e.getCause() : e;
            String reason = e instanceof IOException ? e.getMessage() : String.valueOf(cause);
            files.put(name, "failed: " + reason);
            failures.add(RefusedStart.because("a plugin cannot be opened", entry + ": " + reason)
                    .advise("put it into a folder with the libraries that it needs, or start with "
                            + "--disable-plugin=" + name));
        }
    }

    private static <P> List<Plugin<P>> load(PluginKind<P> kind, InstalledJars jars,
            PluginConfig config, PluginFacilities facilities) throws ReflectiveOperationException {
        List<Plugin<P>> found = new ArrayList<>();
        for (String provider : jars.services().getOrDefault(kind.type().getName(), List.of())) {
            found.add(new Plugin<>(kind, jars.create(kind.type(), provider),
                    Optional.of(jars.path()), jars.loader(), config, facilities));
        }
        return found;
    }

    private void describe(InstalledJars jars, boolean withoutPlugin) {
        String name = jars.path().getFileName().toString();
        List<String> unknown = jars.services().keySet().stream().filter(InstalledJars::isPlugin)
                .filter(service -> PluginKind.ALL.stream()
                        .noneMatch(kind -> kind.type().getName().equals(service)))
                .sorted().toList();
        if (jars.jarUses().isEmpty()) {
            files.put(name, UNUSED + ": it is neither a jar nor a folder of jars");
        }
        jars.jarUses().forEach((jar, use) -> files.put(jar, !withoutPlugin ? use : UNUSED
                + ": no plugin is declared in module-info or META-INF/services; a library belongs"
                + " into the folder of its plugin"));
        if (!unknown.isEmpty()) {
            files.put(name, UNUSED + (withoutPlugin ? "" : " in part")
                    + ": this kvd loads no " + String.join(", ", unknown));
        }
    }
}
