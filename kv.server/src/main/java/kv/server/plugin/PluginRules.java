package kv.server.plugin;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.plugin.Setting;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;

/// Decides which plugins may be used, and validates the flags that name plugins.
///
/// @param plugins the plugins to choose from, the installed ones of each kind first
record PluginRules(PluginConfig config, List<? extends Plugin<?>> plugins) {

    /// The reason why a plugin is unusable: disabled, replaced or not configured. Empty if usable.
    Optional<String> unusableReason(Plugin<?> plugin) {
        if (config.disabled().contains(plugin.name())) {
            return Optional.of("--disable-plugin=" + plugin.name());
        }
        Plugin<?> first = firstOfSameKindAndName(plugin);
        return first == plugin
                ? plugin.settings().unconfiguredReason() : Optional.of("replaced by " + first);
    }

    private Plugin<?> firstOfSameKindAndName(Plugin<?> plugin) {
        return named(plugin.name()).filter(other -> other.kind() == plugin.kind()).findFirst()
                .orElseThrow();
    }

    private Stream<? extends Plugin<?>> named(String name) {
        return plugins.stream().filter(plugin -> plugin.name().equals(name));
    }

    /// The errors in the plugins and their flags that must prevent a start.
    ///
    /// @param files the names in the plugin directory, which may be disabled too
    Stream<RefusedStart> problems(Set<String> files) {
        Stream<RefusedStart> unknown = Stream.concat(
                config.disabled().stream().filter(name -> !files.contains(name))
                        .flatMap(name -> unknownNameProblems("--disable-plugin", name)),
                config.options().keySet().stream().flatMap(name -> Stream.concat(
                        unknownNameProblems("--plugin-option", name), unknownKeyProblems(name))));
        return Stream.concat(unknown, plugins.stream()
                .filter(plugin -> !config.disabled().contains(plugin.name()))
                .flatMap(plugin ->
                        Stream.concat(duplicateProblems(plugin), settingProblems(plugin))));
    }

    private Stream<RefusedStart> unknownNameProblems(String flag, String name) {
        return named(name).findAny().isPresent() ? Stream.empty() : Stream.of(RefusedStart
                .because("unknown plugin", flag + " names \"" + name + "\"; present: "
                        + list(plugins.stream().map(Plugin::name)))
                .advise("choose one of those, or put the plugin's jar into --plugin-dir"));
    }

    /// Plugins of different kinds may have the same name, and then share its options.
    private Stream<RefusedStart> unknownKeyProblems(String name) {
        List<String> known = named(name).filter(plugin -> firstOfSameKindAndName(plugin) == plugin)
                .flatMap(plugin -> plugin.settings().declared().stream()).map(Setting::key)
                .toList();
        return config.options().get(name).keySet().stream()
                .filter(key -> !known.contains(key) && named(name).findAny().isPresent())
                .map(key -> RefusedStart.because("a plugin has a wrong setting", "the plugin "
                        + name + " has no setting \"" + key + "\"; it has: " + list(known.stream()))
                        .advise("correct or omit --plugin-option " + name + "." + key));
    }

    private Stream<RefusedStart> duplicateProblems(Plugin<?> plugin) {
        Plugin<?> first = firstOfSameKindAndName(plugin);
        return first == plugin || plugin.origin().isEmpty() ? Stream.empty()
                : Stream.of(RefusedStart.because("a plugin is installed twice",
                        first + " and " + plugin + " have the same kind and name")
                        .advise("remove one, or start with --disable-plugin=" + plugin.module()));
    }

    private Stream<RefusedStart> settingProblems(Plugin<?> plugin) {
        try {
            if (unusableReason(plugin).isEmpty()) {
                plugin.settings().check();
            }
            return Stream.empty();
        } catch (RefusedStart refusal) {
            return Stream.of(refusal);
        }
    }

    private static String list(Stream<String> names) {
        String all = names.distinct().sorted().collect(Collectors.joining(", "));
        return all.isEmpty() ? "none" : all;
    }
}
