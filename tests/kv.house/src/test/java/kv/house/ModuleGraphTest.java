package kv.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ModuleGraphTest {

    /// The kvd modules that each module may require. Plugins may require `kv.api` and `kv.net`;
    /// protocol, transport and authentication plugins also `kv.transport`.
    private static final Map<String, Set<String>> MAY_REQUIRE = Map.ofEntries(
            Map.entry("kv.api", Set.of()),
            Map.entry("kv.net", Set.of()),
            Map.entry("kv.raft", Set.of()),
            Map.entry("kv.store", Set.of("kv.api")),
            Map.entry("kv.transport", Set.of("kv.api", "kv.net")),
            Map.entry("kv.member",
                    Set.of("kv.api", "kv.net", "kv.raft", "kv.store", "kv.transport")),
            Map.entry("kv.server",
                    Set.of("kv.api", "kv.member", "kv.net", "kv.store", "kv.transport")),
            Map.entry("kv.daemon", Set.of("kv.api", "kv.client", "kv.member", "kv.net",
                    "kv.raft", "kv.server", "kv.store", "kv.transport")),
            Map.entry("kv.client", Set.of("kv.api", "kv.net")),
            Map.entry("kv.shell", Set.of("kv.api", "kv.client", "kv.net")),
            Map.entry("kv.admin", Set.of("kv.api", "kv.client", "kv.net")));

    /// Libraries that only certain modules may require, so that each library can be replaced in one
    /// place.
    private static final Map<String, Set<String>> ONLY_IN = Map.of(
            "io.grpc", Set.of("kv.plugin.protocol.grpc"),
            "io.netty", Set.of(
                    "kv.transport", "kv.plugin.protocol.grpc", "kv.plugin.protocol.http2",
                    "kv.plugin.proxy.tcp", "kv.plugin.transport.memory"),
            "simpleclient", Set.of("kv.plugin.metrics.prometheus"),
            "rocksdbjni", Set.of("kv.plugin.storage.rocksdb"),
            "com.google.crypto.tink", Set.of("kv.server"),
            "software.amazon.awssdk", Set.of("kv.plugin.backup.s3"),
            "org.dnsjava", Set.of("kv.net"),
            "mapdb", Set.of("kv.plugin.storage.mapdb"),
            "io.javalin", Set.of("kv.admin"),
            "org.jline", Set.of("kv.shell"));

    private static final List<ModuleFolder> PRODUCT = Repository.modules().stream()
            .filter(ModuleFolder::declaresModule)
            .filter(module -> !module.runsInTests())
            .toList();

    @Test
    void everyModuleIsCompiledAndNamedLikeItsFolder() {
        Findings findings = new Findings("folder, artifact, module and root package must have the"
                + " same name");
        for (ModuleFolder module : PRODUCT) {
            String name = module.descriptor().map(ModuleDescriptor::name).orElse("(not compiled)");
            findings.addIf(
                    !name.equals(module.expectedModuleName()), module.name() + " is " + name);
        }
        findings.assertNone();
        assertFalse(PRODUCT.isEmpty());
    }

    @Test
    void modulesRequireOnlyAllowedModules() {
        Findings findings = new Findings("docs/internals/architecture.md defines the allowed"
                + " dependencies: move the code to another module, or add an interface to"
                + " kv.api.spi");
        for (ModuleFolder module : PRODUCT) {
            Set<String> ours = new TreeSet<>(requires(module));
            ours.removeIf(name -> !name.startsWith("kv."));
            ours.removeAll(mayRequire(module.expectedModuleName()));
            findings.addIf(!ours.isEmpty(), module.name() + " requires " + ours);
        }
        findings.assertNone();
    }

    @Test
    void raftRequiresOnlyTheBaseModule() {
        assertEquals(Set.of("java.base"), requires(module("kv.raft")));
    }

    @Test
    void librariesAreRequiredOnlyByTheirModules() {
        Findings findings = new Findings("only certain modules may use a library, so that it can be"
                + " replaced there");
        for (ModuleFolder module : PRODUCT) {
            for (String name : requires(module)) {
                ONLY_IN.forEach((library, homes) -> findings.addIf(
                        belongsTo(name, library) && !homes.contains(module.expectedModuleName()),
                        module.name() + " requires " + name));
            }
        }
        findings.assertNone();
    }

    @Test
    void everyAllowedDependencyIsNeeded() {
        Findings findings = new Findings("a module is allowed a dependency that it does not have:"
                + " delete it in MAY_REQUIRE or ONLY_IN");
        MAY_REQUIRE.forEach((name, allowed) -> allowed.forEach(other -> findings.addIf(
                !requires(module(name)).contains(other), name + ": " + other)));
        ONLY_IN.forEach((library, homes) -> homes.forEach(name -> findings.addIf(
                requires(module(name)).stream().noneMatch(other -> belongsTo(other, library)),
                name + ": " + library)));
        findings.assertNone();
    }

    @Test
    void theApiRequiresNoLibraryTransitively() {
        Findings findings = new Findings("a plugin may use its own protobuf version, so kv.api must"
                + " not have a transitive dependency on a library");
        for (Requires r : module("kv.api").descriptor().orElseThrow().requires()) {
            findings.addIf(
                    r.modifiers().contains(Requires.Modifier.TRANSITIVE), "kv.api: " + r.name());
        }
        findings.assertNone();
    }

    @Test
    void packagesAreOpenedOnlyToNamedModules() {
        Findings findings = new Findings("open a package only to the library that needs reflection,"
                + " so that the rest stays encapsulated");
        for (ModuleFolder module : PRODUCT) {
            ModuleDescriptor descriptor = module.descriptor().orElseThrow();
            findings.addIf(descriptor.isOpen(), module.name() + " is open");
            descriptor.opens().stream()
                    .filter(opens -> !opens.isQualified())
                    .forEach(opens -> findings.add(module.name() + " opens " + opens.source()));
        }
        findings.assertNone();
    }

    @Test
    void qualifiedExportsNameModulesThatExist() {
        Set<String> names = Repository.modules().stream()
                .map(ModuleFolder::expectedModuleName)
                .collect(Collectors.toSet());
        Findings findings = new Findings("a qualified export names a module that does not exist;"
                + " the compiler does not report this");
        for (ModuleFolder module : PRODUCT) {
            module.descriptor().orElseThrow().exports().stream()
                    .flatMap(exports -> exports.targets().stream())
                    .filter(target -> target.startsWith("kv.") && !names.contains(target))
                    .forEach(target -> findings.add(module.name() + " exports to " + target));
        }
        findings.assertNone();
    }

    private static Set<String> mayRequire(String module) {
        if (!module.startsWith("kv.plugin.")) {
            return MAY_REQUIRE.getOrDefault(module, Set.of());
        }
        boolean channels = module.startsWith("kv.plugin.protocol.")
                || module.startsWith("kv.plugin.transport.")
                || module.startsWith("kv.plugin.auth.") || module.equals("kv.plugin.proxy.tcp");
        return channels ? Set.of("kv.api", "kv.net", "kv.transport") : Set.of("kv.api", "kv.net");
    }

    private static boolean belongsTo(String module, String library) {
        return module.equals(library) || module.startsWith(library + ".");
    }

    private static ModuleFolder module(String name) {
        return PRODUCT.stream()
                .filter(module -> module.expectedModuleName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " does not exist: delete its rules"));
    }

    private static Set<String> requires(ModuleFolder module) {
        return module.descriptor().orElseThrow().requires().stream()
                .map(Requires::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
