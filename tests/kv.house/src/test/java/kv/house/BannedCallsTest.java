package kv.house;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BannedCallsTest {

    /// Types that a package must not reference.
    ///
    /// @param inside the package that must not reference the types
    /// @param banned prefixes of type names
    /// @param reason why the types are banned, and what to use instead
    private record Border(String inside, List<String> banned, String reason) { }

    /// A reference from the class `user` to a method or field of the type `owner`.
    private record Use(String user, String owner, String member, String descriptor) { }

    private static final Pattern LAUNCH = Pattern.compile("ProcessBuilder|getRuntime\\(\\)\\.exec");

    private static final List<Use> USES = Repository.modules().stream()
            .flatMap(module -> module.classes().stream())
            .flatMap(BannedCallsTest::uses)
            .toList();

    private static final List<Border> BORDERS = List.of(
            new Border("kv.raft", List.of("java.io.", "java.nio.file.", "java.nio.channels.",
                    "java.net.", "java.time.", "java.lang.Thread", "java.util.Random",
                    "java.util.concurrent.", "java.security."),
                    "the raft core is deterministic, without clock, thread, lock, file, socket or"
                    + " randomness: pass these in as ticks, messages or injected sources"),
            new Border("kv.api.spi.storage",
                    List.of("com.google.", "kv.api.pb.", "kv.api.service."),
                    "a storage plugin may use another protobuf version: this contract uses"
                            + " only types of the JDK and its own"),
            new Border("kv.api.spi.protocol", List.of("io.netty."),
                    "protocol plugins need not use Netty: put types that do into"
                            + " kv.transport.netty"),
            new Border("kv.store", List.of("java.net.", "io.netty.", "kv.raft."),
                    "the store does not depend on networking or consensus"));

    @Test
    void productionCodeUsesNoBannedMember() {
        for (Ban ban : Ban.ALL) {
            Findings findings = new Findings(ban.reason());
            users(ban).forEach(type -> findings.addIf(
                    !ban.allows(type), type + " uses " + ban.owner() + "." + ban.member()));
            findings.assertNone();
        }
    }

    @Test
    void everyAllowedPatternMatchesAUse() {
        Findings findings = new Findings("no class needs this exception: delete it in Ban");
        for (Ban ban : Ban.ALL) {
            for (String pattern : ban.allowed()) {
                findings.addIf(users(ban).noneMatch(type -> Ban.matches(pattern, type)),
                        ban.owner() + "." + ban.member() + ": " + pattern);
            }
        }
        findings.assertNone();
    }

    @Test
    void testsDoNotCallThreadSleep() {
        Findings findings = new Findings("a test must not sleep: wait for a condition with a"
                + " deadline, or control the clock");
        for (ModuleFolder module : Repository.modules()) {
            for (ClassModel model : module.testClasses()) {
                calls(model).forEach((call, entry) -> findings.addIf(
                        call.startsWith("java.lang.Thread.sleep("),
                        References.name(model) + " calls " + call));
            }
        }
        findings.assertNone();
    }

    /// Reads the sources, because these modules are compiled after this one.
    @Test
    void onlyTheHarnessStartsProcessesForTestsOfTheImage() {
        Findings findings = new Findings("start a program with kv.harness.ExternalCommand, and a"
                + " server with kv.harness.ProcessMember");
        Source.ALL.stream()
                .filter(source -> source.module().name().matches("tests/kv.(integration|promises)"))
                .forEach(source -> findings.addIf(
                        Repository.lines(source.file()).stream().anyMatch(LAUNCH.asPredicate()),
                        Repository.name(source.file())));
        findings.assertNone();
    }

    @Test
    void packagesReferenceNoBannedTypes() {
        for (Border border : BORDERS) {
            Findings findings = new Findings(border.reason());
            for (ModuleFolder module : Repository.modules()) {
                module.classes().stream()
                        .filter(model -> inside(References.name(model), border.inside()))
                        .forEach(model -> lookAcross(model, border, findings));
            }
            findings.assertNone();
        }
    }

    /// The production classes that use a banned member, whether they may or not.
    private static Stream<String> users(Ban ban) {
        return USES.stream().filter(use -> ban.hits(use.owner(), use.member(), use.descriptor()))
                .map(Use::user);
    }

    private static Stream<Use> uses(ClassModel model) {
        return calls(model).values().stream().map(entry -> new Use(References.name(model),
                entry.owner().asInternalName().replace('/', '.'), entry.name().stringValue(),
                entry.type().stringValue()));
    }

    private static void lookAcross(ClassModel model, Border border, Findings findings) {
        for (String type : References.of(model)) {
            boolean banned = border.banned().stream().anyMatch(type::startsWith);
            findings.addIf(banned, References.name(model) + " references " + type);
        }
    }

    private static boolean inside(String type, String packageName) {
        return type.startsWith(packageName + ".");
    }

    private static Map<String, MemberRefEntry> calls(ClassModel model) {
        Map<String, MemberRefEntry> calls = new TreeMap<>();
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                String owner = member.owner().asInternalName().replace('/', '.');
                calls.put(owner + "." + member.name().stringValue() + member.type(), member);
            }
        }
        return calls;
    }
}
