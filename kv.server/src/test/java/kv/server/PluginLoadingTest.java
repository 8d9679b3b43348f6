package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.http.Port;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginLog;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.text.SecretRedactor;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.flags.Flags;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginSelection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the loading rule and the settings, with real jars.
class PluginLoadingTest {

    private static final Class<?> ENGINE = StorageProvider.class;

    @TempDir
    private Path plugins;
    @TempDir
    private Path scratch;

    private static ServerConfig config(Map<String, String> variables, Stream<String> flags) {
        return ((Flags.Request.Run) Flags.read(flags.toList(), variables)).config();
    }

    private ServerConfig config(String... flags) {
        return config(Map.of(), Stream.concat(
                Stream.of("--plugin-dir=" + plugins, "--storage-engine=heap"), Stream.of(flags)));
    }

    /// Opens the configured test engine, and returns the report in its exception.
    private static String report(ServerConfig config) {
        StorageProvider engine = PluginCatalog.open(config.storage().plugins())
                .engine(config.storage().engine()).provider();
        return assertThrows(StorageException.class,
                () -> engine.open(Path.of(""), StorageOptions.small())).getMessage();
    }

    private String listing(String... flags) {
        ServerConfig config = config(flags);
        return new PluginSelection(PluginCatalog.inspect(config.storage().plugins()), config).text()
                .replaceAll("  +", " | ");
    }

    private String refusal(String... flags) {
        return assertThrows(RefusedStart.class, () -> report(config(flags))).reason();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in:\n" + text));
    }

    private void addLibraries(String folder) throws Exception {
        PluginJars.addLibrary(plugins.resolve(folder + "/lib/gson.jar"), Gson.class);
        PluginJars.addLibrary(plugins.resolve(folder + "/protobuf.jar"), ByteString.class);
        PluginJars.addLibrary(plugins.resolve(folder + "/kv.api.jar"), ENGINE);
    }

    @Test
    void ownLibrariesComeFirstWithAndWithoutModuleInfo() throws Exception {
        addLibraries("mine");
        Path jar = plugins.resolve("mine/mine.jar");
        PluginJars.writePlainJar(jar, ENGINE, TestEngines.Heap.class);
        assertEquals("gson true, protobuf true, services 1", report(config()));
        Files.delete(jar);
        PluginJars.writeModularJar(jar, ENGINE, TestEngines.Heap.class, "kv.api",
                "com.google.gson");
        assertEquals("gson true, protobuf true, services 1", report(config()));
        assertHas(listing(), "mine/mine.jar | plugin\n", "mine/lib/gson.jar | library\n",
                "mine/kv.api.jar | library; kvd's own copy comes first");
    }

    @Test
    @Tag("slow")
    void theRuleIsTheSameIfKvdIsOnTheClassPath() throws Exception {
        addLibraries("mine");
        PluginJars.writeModularJar(plugins.resolve("mine/mine.jar"), ENGINE, TestEngines.Heap.class,
                "kv.api", "com.google.gson");
        Set<String> path = new LinkedHashSet<>();
        path.add(PluginJars.location(PluginCatalog.class).toString());
        path.add(Path.of(getClass().getResource(getClass().getSimpleName() + ".class").toURI())
                .getParent().getParent().getParent().toString());
        ModuleLayer.boot().configuration().modules().stream()
                .flatMap(module -> module.reference().location().stream())
                .filter(location -> location.getScheme().equals("file"))
                .forEach(location -> path.add(Path.of(location).toString()));
        Process java = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-cp", String.join(File.pathSeparator, path),
                Application.class.getName(), plugins.toString()).redirectErrorStream(true).start();
        assertHas(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                "gson true, protobuf true, services 1");
    }

    /// Opens the engine, whose exception ends the process.
    static final class Application {

        private Application() {
        }

        public static void main(String[] arguments) {
            PluginCatalog.open(PluginConfig.of(arguments[0], List.of(), List.of())).engine("heap")
                    .provider().open(Path.of(""), StorageOptions.small());
        }
    }

    @Test
    void anInstalledPluginReplacesAnIncludedOneButNoOtherInstalledOne() throws IOException {
        PluginJars.writePlainJar(plugins.resolve("a.jar"), ENGINE, TestEngines.Heap.class);
        assertEquals("gson false, protobuf false, services 1", report(config()));
        assertHas(listing(), "heap | storage engine | a.jar | used",
                "heap | storage engine | included | left out: replaced by heap (a.jar)");
        PluginJars.writePlainJar(plugins.resolve("b.jar"), ENGINE, TestEngines.Heap.class);
        assertEquals("heap (a.jar) and heap (b.jar) have the same kind and name", refusal());
        assertHas(listing("--disable-plugin=a.jar"), "heap | storage engine | b.jar | used",
                "a.jar | not used: --disable-plugin=a.jar");
    }

    @Test
    void anyPluginCanBeDisabled() throws IOException {
        assertHas(refusal("--disable-plugin=heap"), "is left out: --disable-plugin=heap");
        assertHas(refusal("--disable-plugin=haep"), "names \"haep\"; present: ", " heap,");
        try (var server = TestServer.start(scratch, "--disable-plugin=json-gateway",
                "--disable-plugin=http2,prometheus,grpc,unix")) {
            assertHas(server.ask("/health", ""), "'health':'true'");
            assertHas(server.ask("/v3/kv/range", "{}"), " 404 ");
            assertHas(server.ask("/metrics", ""), " 404 ");
        }
    }

    @Test
    void everyFileIsAccountedFor() throws Exception {
        PluginJars.addLibrary(plugins.resolve("gson.jar"), Gson.class);
        PluginJars.writePlainJar(plugins.resolve("later.jar"), PluginLog.class,
                TestEngines.Heap.class);
        PluginJars.writePlainJar(plugins.resolve("wrong.jar"), ENGINE, TestEngines.class);
        PluginJars.writeModularJar(plugins.resolve("needy.jar"), ENGINE,
                TestEngines.Heap.class, "a.b");
        Files.writeString(plugins.resolve("cut.jar"), "PK");
        Files.writeString(plugins.resolve("plugin.zip"), "");
        assertHas(listing(), "gson.jar | not used: no plugin is declared",
                "later.jar | not used: this kvd loads no kv.api.spi.plugin.PluginLog",
                "wrong.jar | failed: java.lang.NoSuchMethodException",
                "needy.jar | failed: needy.jar requires the module a.b",
                "cut.jar | failed: cannot read cut.jar", "plugin.zip | not used: it is neither");
        assertHas(refusal(), plugins.resolve("cut.jar").toString());
        PluginCatalog.open(
                config("--disable-plugin=cut.jar,needy.jar,wrong.jar").storage().plugins());
    }

    @Test
    void aFailureNamesThePlugin() throws IOException {
        PluginJars.writePlainJar(plugins.resolve("a.jar"), ENGINE, TestEngines.Faulty.class);
        assertHas(assertThrows(StartException.class,
                () -> TestServer.start(scratch, "--plugin-dir=" + plugins)).getMessage(),
                "plugin heap (a.jar): java.util.NoSuchElementException");
    }

    /// A plugin that claims `/version`, which the server itself serves.
    public static final class PathConflictPlugin implements HttpHandlerProvider, HttpHandler {

        @Override
        public String name() {
            return "rival";
        }

        @Override
        public Set<Port> ports() {
            return Set.of(Port.PEER);
        }

        @Override
        public HttpHandler create(PluginContext context) {
            return this;
        }

        @Override
        public Set<String> prefixes() {
            return Set.of("/version");
        }

        @Override
        public void handle(HttpExchange exchange) {
            exchange.respond(204, Map.of(), new byte[0]);
        }
    }

    @Test
    void aPathThatIsTakenNamesThePlugin() throws IOException {
        PluginJars.writePlainJar(plugins.resolve("a.jar"), HttpHandlerProvider.class,
                PathConflictPlugin.class);
        assertHas(assertThrows(StartException.class,
                () -> TestServer.start(scratch, "--plugin-dir=" + plugins)).getMessage(),
                "/version: kvd and rival (a.jar)");
    }

    @Test
    void settingsComeFromFlagsVariablesAndTheFile() throws IOException {
        PluginJars.writePlainJar(plugins.resolve("v.jar"), ENGINE, TestEngines.Vault.class);
        String vault = "--storage-engine=vault";
        assertEquals("dc=a,dc=b 3", report(config(vault, "--plugin-option=vault.key=dc=a,dc=b")));
        assertEquals("b 4", report(config(vault, "--plugin-option=vault.key=a,vault.rounds=4",
                "--plugin-option=vault.key=b")));
        assertEquals("c 5", report(config(
                Map.of("ETCD_PLUGIN_OPTION", "vault.key=c,vault.rounds=5"),
                Stream.of(vault, "--plugin-dir=" + plugins))));
        Path file = Files.writeString(scratch.resolve("kvd.yml"), """
                storage-engine: vault
                plugin-dir: %s
                disable-plugin: [heap]
                plugin-option:
                  - vault.key=d,vault.rounds=6
                """.formatted(plugins));
        assertEquals("d,vault.rounds=6 3", report(config("--config-file=" + file)));
    }

    @Test
    void wrongSettingsAreRefused() throws IOException {
        PluginJars.writePlainJar(plugins.resolve("v.jar"), ENGINE, TestEngines.Vault.class);
        assertHas(listing(), "left out: --plugin-option vault.key is not set",
                "vault.key | (required) | the key", "vault.rounds | 3 | how many");
        assertHas(refusal("--storage-engine=vault"), "--plugin-option vault.key is not set");
        assertHas(refusal("--plugin-option=vault.rounds=2"), "vault.key is not set");
        assertHas(refusal("--plugin-option=vault.key=k,vault.rounds=10"),
                "vault.rounds is invalid: it must be a whole number from 1 to 9");
        assertHas(refusal("--plugin-option=vault.kye=k"), "\"kye\"; it has: key, rounds");
        assertHas(refusal("--plugin-option=valt.key=k"), "names \"valt\"");
        assertHas(refusal("--plugin-option=vault.key=k", "--plugin-option=rounds"),
                "must be NAME.KEY=VALUE: rounds");
    }

    @Test
    void theLogShowsNoValueOfASetting() {
        assertEquals(List.of("--plugin-option", "v.pin=<hidden>", "--plugin-option=v.k=<hidden>"),
                SecretRedactor.redactArguments(
                        List.of("--plugin-option", "v.pin=1", "--plugin-option=v.k=2,v.l=3")));
    }
}
