package kv.member.config;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The plugin settings: the directory, each plugin's options, and the disabled plugins.
///
/// @param directory `--plugin-dir`; if empty, the directory `plugins` of the installation
/// @param options `--plugin-option`, by the plugin's name and the key
/// @param disabled `--disable-plugin`: names of plugins, or of entries of the directory
public record PluginConfig(
        Optional<Path> directory, Map<String, Map<String, String>> options, Set<String> disabled) {

    /// The configuration without any flag.
    public static final PluginConfig STANDARD =
            new PluginConfig(Optional.empty(), Map.of(), Set.of());

    /// Separates the values of a repeated `--plugin-option`. No command-line argument can contain
    /// this character.
    public static final String SEPARATOR = "\0";

    private static final String OPTION = "[\\w-]+\\.[\\w.-]+=";

    /// Parses the values of `--plugin-dir`, `--plugin-option` and `--disable-plugin`.
    ///
    /// @param options each has the form `NAME.KEY=VALUE`
    /// @throws RefusedStart if an option has another form
    public static PluginConfig of(String directory, List<String> options, List<String> disabled) {
        Map<String, Map<String, String>> byPlugin = new LinkedHashMap<>();
        for (String option : options) {
            if (!option.matches("(?s)" + OPTION + ".*")) {
                throw RefusedStart.because("failed to verify flags",
                        "--plugin-option must be NAME.KEY=VALUE: " + option.split("=", -1)[0])
                        .advise("kvd plugins lists the plugins with their settings");
            }
            String[] parts = option.split("=", 2);
            String[] names = parts[0].split("\\.", 2);
            byPlugin.computeIfAbsent(names[0], absent -> new LinkedHashMap<>())
                    .put(names[1], parts[1]);
        }
        Set<String> names = new TreeSet<>(disabled);
        names.remove("");
        return new PluginConfig(directory.isEmpty() ? Optional.empty()
                : Optional.of(Path.of(directory)), byPlugin, names);
    }

    /// Reads the plugin settings from environment variables, for a program that does not have the
    /// plugin flags.
    public static PluginConfig ofVariables(Map<String, String> environment) {
        return of(environment.getOrDefault("ETCD_PLUGIN_DIR", ""),
                split(environment.getOrDefault("ETCD_PLUGIN_OPTION", "")),
                List.of(environment.getOrDefault("ETCD_DISABLE_PLUGIN", "").split(",")));
    }

    /// Splits a text with several options. A value may contain commas, so only a comma before the
    /// next `NAME.KEY=` separates.
    public static List<String> split(String options) {
        return Stream.of(options.split(SEPARATOR + "|,(?=" + OPTION + ")"))
                .filter(option -> !option.isEmpty()).toList();
    }
}
