package kv.server.plugin;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.console.OwnMember;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.http.Port;
import kv.member.config.ServerConfig;
import kv.member.log.Log;

/// Decides which plugins a server uses with its configuration, and why it leaves out the others.
/// The start, its log, the console and `kvd plugins` all use this record, so they agree. Any
/// thread.
public record PluginSelection(PluginCatalog catalog, ServerConfig config) {

    private static final Log LOG = Log.of(PluginSelection.class);

    /// The plugin kinds of which a server uses at most one plugin.
    private static final List<PluginKind<?>> EXCLUSIVE_KINDS =
            List.of(PluginKind.METRICS, PluginKind.CLIENT, PluginKind.CONSOLE);

    /// The HTTP handler plugins that are enabled.
    public List<Plugin<HttpHandlerProvider>> handlers() {
        return catalog.handlers().stream().filter(plugin -> unusedReason(plugin).isEmpty())
                .toList();
    }

    private Optional<String> unusedReason(Plugin<?> plugin) {
        return catalog.unusable(plugin).or(() -> notChosenReason(plugin))
                .or(() -> EXCLUSIVE_KINDS.stream().filter(kind -> kind == plugin.kind())
                        .map(kind -> catalog.usable(kind).getFirst())
                        .filter(first -> first != plugin).map(first -> first + " is used")
                        .findAny());
    }

    private Optional<String> notChosenReason(Plugin<?> plugin) {
        String engine = config.storage().engine();
        if (plugin.kind() == PluginKind.STORAGE && !plugin.name().equals(engine)) {
            return Optional.of("--storage-engine=" + engine);
        }
        if (plugin.kind() == PluginKind.CONSOLE && config.listen().admin().isEmpty()) {
            return Optional.of("--listen-admin-urls is not set");
        }
        if (plugin.kind() == PluginKind.PROGRAM) {
            return Optional.of("runs as kvd " + plugin.name());
        }
        return plugin.kind() == PluginKind.HANDLER
                ? disabledReason((HttpHandlerProvider) plugin.uninitializedProvider())
                : Optional.empty();
    }

    private Optional<String> disabledReason(HttpHandlerProvider handler) {
        if (handler.ports().stream().noneMatch(
                port -> port != Port.METRICS || !config.listen().metrics().isEmpty())) {
            return Optional.of("none of its ports is open");
        }
        return handler.enabledBy().flatMap(flag -> switch (flag) {
            case "enable-grpc-gateway" -> disabledReason(flag, config.listen().gateway());
            case "enable-v2" -> disabledReason(flag, config.listen().v2());
            default -> Optional.of("--" + flag + " is no flag that turns a handler on");
        });
    }

    private static Optional<String> disabledReason(String flag, boolean on) {
        return on ? Optional.empty() : Optional.of("--" + flag + "=false");
    }

    /// Logs the installed plugins, and warns of files that nothing uses.
    public void log() {
        catalog.loaded().stream().filter(plugin -> plugin.origin().isPresent())
                .forEach(plugin -> LOG.info("found an installed plugin", "name", plugin.name(),
                        "kind", plugin.kind().description(), "path", plugin.origin().get(),
                        "state", state(plugin)));
        catalog.files().forEach((file, use) -> {
            if (use.startsWith(PluginDirectory.UNUSED)) {
                LOG.warn("ignored a file of the plugin directory", "file", file, "reason", use);
            }
        });
    }

    private String state(Plugin<?> plugin) {
        return unusedReason(plugin).map(reason -> "left out: " + reason).orElse("used");
    }

    /// The reason for each plugin that is left out, of the kinds that have been loaded.
    public Map<String, String> leftOutReasons() {
        Map<String, String> reasons = new LinkedHashMap<>();
        catalog.loaded().forEach(plugin ->
                unusedReason(plugin).ifPresent(reason -> reasons.put(plugin.toString(), reason)));
        return reasons;
    }

    /// All plugins, for the console.
    public List<OwnMember.Plugin> describe() {
        return catalog.everything().stream().map(plugin -> new OwnMember.Plugin(
                plugin.kind().description(), plugin.name(), plugin.module(),
                plugin.origin().map(Path::toString).orElse(""), unusedReason(plugin).orElse("")))
                .toList();
    }

    /// All plugins, their settings and the files of the plugin directory, as three tables.
    public String text() {
        List<Plugin<?>> all = catalog.everything();
        return Stream.of(
                table(List.of("PLUGIN", "KIND", "FROM", "STATE"), all.stream().map(plugin ->
                        List.of(plugin.name(), plugin.kind().description(), plugin.origin()
                                .map(path -> plugin.module()).orElse("included"), state(plugin)))),
                table(List.of("SETTING", "DEFAULT", "MEANING"), all.stream().flatMap(plugin ->
                        plugin.settings().declared().stream().map(setting -> List.of(
                                plugin.name() + "." + setting.key(),
                                setting.defaultText().orElse("(required)"), setting.help())))),
                table(List.of("FILE", "USE"), catalog.files().entrySet().stream()
                        .map(file -> List.of(file.getKey(), file.getValue()))))
                .filter(table -> !table.isEmpty()).collect(Collectors.joining("\n"));
    }

    /// Aligns the columns. A table without rows is an empty text.
    private static String table(List<String> headings, Stream<List<String>> body) {
        List<List<String>> rows = Stream.concat(Stream.of(headings), body).toList();
        StringBuilder format = new StringBuilder();
        for (int i = 0; i < headings.size() - 1; i++) {
            int column = i;
            format.append("%-").append(2 + rows.stream().mapToInt(row -> row.get(column).length())
                    .max().orElseThrow()).append('s');
        }
        return rows.size() == 1 ? "" : rows.stream()
                .map(row -> (format + "%s\n").formatted(row.toArray()))
                .collect(Collectors.joining());
    }
}
