package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the contents of the image, and how its launchers handle options.
@Tag("slow")
class ImageIT {

    private static final Map<String, List<String>> VERSIONS = new HashMap<>();

    @TempDir
    private Path directory;

    @BeforeAll
    static void runWithoutOptions() throws Exception {
        for (String program : List.of("kvd", "kvsh")) {
            VERSIONS.put(program, version(program, ""));
            assertTrue(VERSIONS.get(program).size() >= 2, VERSIONS.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvd", "kvsh"})
    void startsWithTheAotCache(String program) throws Exception {
        assertTrue(Files.size(LinkedImage.BUILT.resolve("lib/" + program + ".aot")) > 0);
        assertFalse(version(program, "-Xmx300m").isEmpty());
    }

    /// The build must raise the version of picocli's classes for this.
    @Test
    void theAotCacheHasTheParserOfCommands() throws Exception {
        assertTrue(version("kvsh", "-Xlog:class+load:stdout:none")
                .contains("picocli.CommandLine source: shared objects file"));
    }

    /// Machine code of this processor would crash on one with fewer instructions. Java is told to
    /// load such code here, so that it reports what the cache has.
    @ParameterizedTest
    @ValueSource(strings = {"kvd", "kvsh"})
    void theAotCacheHasNoMachineCode(String program) throws Exception {
        String log = String.join("\n", version(program,
                "-XX:+AOTAdapterCaching -Xlog:aot+codecache+init=debug:stdout"));
        assertTrue(log.contains("AOT Code Cache is empty"), log);
    }

    /// With some of these options, Java cannot use the AOT cache. It must report that on standard
    /// error, not on standard output.
    @ParameterizedTest
    @ValueSource(strings = {"-Xmx200m", "-XX:+UseParallelGC", "-XX:+UseZGC", "-Xshare:off",
        "-XX:-UseCompactObjectHeaders", "--add-opens=java.base/java.nio=ALL-UNNAMED", "-Da=b",
        "-Xmx24m", "-Xmx64m", "-XX:MaxRAM=128m", "-Xmx40960m", "-XX:MaxRAM=60g", "-XX:MaxRAM=1t"})
    void printsTheSameWithAnyOptions(String option) throws Exception {
        for (String program : List.of("kvd", "kvsh")) {
            assertEquals(VERSIONS.get(program), version(program, option));
        }
    }

    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=1g, G1", "-XX:MaxRAM=1000m, Serial",
        "-XX:InitialHeapSize=64m -Xmx4g, G1",
        "-XX:MaxRAM=2g -XX:MaxRAMPercentage=5.5, Serial", "-Xmx4g -XX:+UseSerialGC, Serial",
        "-Xmx64m -XX:+UseG1GC, G1"})
    void choosesTheCollectorByTheHeapUnlessTheUserDoes(String options, String collector)
            throws Exception {
        assertEquals("Using " + collector,
                version("kvd", options + " -Xlog:gc:stdout:none").getFirst());
    }

    @ParameterizedTest
    @CsvSource({"-Xmx1g, true", "-Xmx300m, false"})
    void asksForHugePagesForALargeHeap(String heap, boolean large) throws Exception {
        Path modes = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        boolean onRequest = Files.exists(modes) && Files.readString(modes).contains("[madvise]");
        String flags = ExternalCommand.of("env", "KVD_JVM_OPTS=-XX:+PrintCommandLineFlags " + heap,
                LinkedImage.BUILT.resolve("bin/kvd"), "--version").run().output();
        assertEquals(large && onRequest, flags.contains("-XX:+UseTransparentHugePages"), flags);
    }

    @ParameterizedTest
    @CsvSource({"--memory-limit=256m, , 120, 256", "-memory-limit 1GiB, , 512, 1024",
        "--name=a, 400Mi, 200, 400", "--config-file FILE, 400m, 256, 512",
        "--memory-limit=3gIb, , 1024, 2048", "--memory-limit=0.5g, , 256, 512",
        "--name=a, 420 MB, 200, 400"})
    void sizesJavaByTheMemoryLimit(String flags, String variable, int heap, int memory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("kvd.yml"),
                "# memory-limit: 1g\nmemory-limit: '512m' # 2g\n");
        List<String> output = lines(Map.of("ETCD_MEMORY_LIMIT", variable == null ? "" : variable,
                "KVD_JVM_OPTS", "-XX:MaxRAM=2g -XshowSettings:properties -Xlog:gc+init:stdout:none"
                        + " --dry-run"),
                "sh", "-c", "\"$0\" $1 2>&1", LinkedImage.BUILT.resolve("bin/kvd"),
                flags.replace("FILE", file.toString())).stream().map(String::strip).toList();
        assertTrue(output.contains("kvd.memory.megabytes = " + memory), output::toString);
        assertTrue(output.contains("Heap Max Capacity: " + (heap < 1024 ? heap + "M" : "1G")),
                output::toString);
    }

    @ParameterizedTest
    @CsvSource({"-Da=b, Max, 512M", "-Xmx300m, Max, 300M", "-Xms100m, Max, 512M",
        "-Xms600m, Max, 600M", "-XX:MaxRAMPercentage=62.5, Max, 640M", "@FILE, Max, 768M",
        "-XX:MaxRAMPercentage=5, Max, 126M", "-XX:InitialRAMPercentage=24.9, Initial, 256M"})
    void heapOptionsApplyToTheMemoryLimit(String option, String size, String heap)
            throws Exception {
        Path file = Files.writeString(directory.resolve("options"), "-XX:MaxRAMPercentage=75");
        List<String> output = lines(Map.of("KVD_JVM_OPTS", option.replace("FILE", file.toString())
                        + " -Xlog:gc+init,arguments:stdout:none --dry-run"),
                LinkedImage.BUILT.resolve("bin/kvd"), "--memory-limit=1g");
        assertTrue(output.contains("Heap " + size + " Capacity: " + heap), output::toString);
        // Later versions of Java deprecate this option.
        assertTrue(output.stream().anyMatch(line -> line.startsWith("jvm_args:")
                && !line.contains("MaxRAM=")), output::toString);
    }

    @Test
    void aSmallMemoryGetsSpareHeapThatNoShareTakes() throws Exception {
        try (var member = ProcessMember.kvd(directory.resolve("m")).start("--memory-limit=256m")) {
            assertEquals(59, (long) member.metric("kvd_data_limit_bytes") >> 20);
            assertTrue(member.log().matches("(?s).*\"max-heap-bytes\":12\\d{7}.*"), member::log);
            assertFalse(member.log().contains("heap may grow beyond"), member::log);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory-limit:\n  512m",
        "{\"name\": \"9\", \"MEMORY-limit\": \"512m\"}",
        "\"\\x6demory-limit\": 512m", "name: &size 512m\nmemory-limit: *size",
        "memory-limit: 512MiB\nname: 'memory-limit: 1g'"})
    void everySpellingOfTheFileGivesTheSameHeap(String text) throws Exception {
        Path file = Files.writeString(directory.resolve("kvd.yml"), text);
        assertTrue(lines(Map.of("KVD_JVM_OPTS", "-Xlog:gc+init:stdout:none --dry-run"),
                LinkedImage.BUILT.resolve("bin/kvd"), "--config-file", file)
                .contains("Heap Max Capacity: 256M"));
    }

    @Test
    void theOptionsOfTheServerDoNotKeepTheFileFromBeingRead() throws Exception {
        Path home = Files.createDirectories(directory.resolve("home/conf")).getParent();
        Files.writeString(home.resolve("conf/kvd.jvm"), "-XX:+UseZGC -Xlog:gc:stdout\n");
        Path file = Files.writeString(directory.resolve("kvd.yml"), "memory-limit: 512m");
        assertEquals(List.of("536870912"), lines(Map.of(), "sh", "-c",
                "home=$1 java=$0/bin/java; . \"$0/lib/launch.sh\"; limit_in \"$2\"",
                LinkedImage.BUILT.home(), home, file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void startsWithTheCollectorAndHeapOfOtherPrograms(String variable) throws Exception {
        assertEquals(VERSIONS.get("kvsh"), lines(Map.of(variable, "-XX:+UseG1GC -Xms1g -Xmn600m"),
                LinkedImage.BUILT.resolve("bin/kvsh"), "version"));
        assertEquals(VERSIONS.get("kvd"), lines(
                Map.of(variable, "-XX:+UseShenandoahGC -Xms1g", "KVD_JVM_OPTS", "-XX:+UseG1GC"),
                LinkedImage.BUILT.resolve("bin/kvd"), "--version"));
    }

    @ParameterizedTest
    @CsvSource({"-XX:MaxPermSize=256m, true", "-Xss1k, true", "-Xmx300m, false",
        "-Duser-agent=a -XX:+UseConcMarkSweepGC, true", "-Duser-agent=a, false"})
    void namesJavaOptsIfJavaRefusesIt(String options, boolean refused) throws Exception {
        String output = ExternalCommand.of("env", "-u", "KVD_JVM_OPTS", "JAVA_OPTS=" + options,
                LinkedImage.BUILT.resolve("bin/kvd"), "--version").run().output();
        assertEquals(refused, output.contains("JAVA_OPTS"), output);
        assertEquals(!refused, output.contains(VERSIONS.get("kvd").getFirst()), output);
    }

    @Test
    void ignoresJavaOptsBesideItsOwnVariable() throws Exception {
        assertEquals(VERSIONS.get("kvd"), lines(Map.of("JAVA_OPTS", "-Xss1k", "KVD_JVM_OPTS", ""),
                LinkedImage.BUILT.resolve("bin/kvd"), "--version"));
    }

    @Test
    void runsThroughASymbolicLink() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("shell"),
                LinkedImage.BUILT.resolve("bin/kvsh"));
        assertEquals(VERSIONS.get("kvsh"), lines(Map.of(), link, "version"));
    }

    /// Relative paths depend on it. root may list every folder, unless it gives that right up.
    @ParameterizedTest
    @CsvSource({"kvd, --version", "kvsh, version"})
    void staysInAWorkingFolderThatItMayNotList(String program, String argument) throws Exception {
        Path folder = Files.createDirectory(directory.resolve("folder"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("--x------")));
        String limited = Files.isReadable(folder)
                ? "setpriv --bounding-set=-dac_override,-dac_read_search" : "";
        List<String> output = lines(Map.of("JDK_JAVA_OPTIONS", "-XshowSettings:properties"),
                "sh", "-c", "cd \"$0\" && " + limited + " \"$1\" $2 2>&1", folder,
                LinkedImage.BUILT.resolve("bin/" + program), argument);
        assertEquals(List.of("user.dir = " + folder.toRealPath()), output.stream()
                .map(String::strip).filter(line -> line.startsWith("user.dir")).toList());
    }

    /// Many clients of SSH pass on a locale that the machine does not have.
    @Test
    void readsArgumentsInAnyLocale() throws Exception {
        for (String locale : List.of("C", "xx_YY.UTF-8", "de_DE.ISO-8859-1")) {
            assertEquals(VERSIONS.get("kvsh"), lines(Map.of("LC_ALL", locale), "sh", "-c",
                    "\"$0\" version --cacert \"$(printf 'gr\\303\\274n')\"",
                    LinkedImage.BUILT.resolve("bin/kvsh")));
        }
    }

    @Test
    void keepsTheMessagesOfTheSystemInEnglish(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        String output = String.join("\n", lines(Map.of("LANGUAGE", "de"), "sh", "-c",
                "\"$0\" --config-file \"$1/below\" 2>&1 || true",
                LinkedImage.BUILT.resolve("bin/kvd"), file)).toLowerCase(Locale.ROOT);
        assertTrue(output.contains("not a directory"), output);
    }

    @Test
    void containsOneNativeLibraryOfRocksDb() throws IOException {
        try (Stream<Path> files = Files.walk(LinkedImage.BUILT.resolve("lib"))) {
            assertEquals(1, files.filter(file -> file.toString().contains("rocksdbjni")).count());
        }
    }

    @Test
    void containsALicenceForEachLibrary() throws IOException {
        Path legal = LinkedImage.BUILT.resolve("legal");
        try (Stream<Path> parts = Files.list(legal)) {
            List<Path> without = parts.filter(part -> !hasFile(part)).toList();
            assertEquals(List.of(), without);
        }
        assertTrue(Files.readString(LinkedImage.BUILT.resolve("LICENSE"))
                .contains("Apache License"));
    }

    private static boolean hasFile(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns the output of `--version` when the program runs with these JVM options.
    private static List<String> version(String program, String options) throws Exception {
        String variable = program.equals("kvd") ? "KVD_JVM_OPTS" : "KVSH_JVM_OPTS";
        return lines(Map.of(variable, options),
                LinkedImage.BUILT.resolve("bin/" + program),
                program.equals("kvd") ? "--version" : "version");
    }

    /// Runs a program, which must succeed, and returns the lines of its standard output.
    private static List<String> lines(Map<String, String> environment, Object... command)
            throws IOException {
        CommandResult outcome = ExternalCommand.of(command).withEnv(environment).run();
        outcome.requireSuccess();
        return outcome.out().lines().toList();
    }
}
