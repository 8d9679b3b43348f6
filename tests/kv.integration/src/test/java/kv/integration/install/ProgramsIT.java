package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.harness.ExternalCommand;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.program.OutsideMaven;
import kv.integration.program.ThreadLimit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Builds the programs in `tests/programs` from the artifacts of this build, and runs them.
@Tag("long")
@Tag("java")
class ProgramsIT {

    private static final Path PROGRAMS = Path.of(System.getProperty("kvd.root"), "tests/programs");
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(4);
    private static final String JAVA =
            "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED ";
    private static final String JAVA_25 =
            JAVA.replace("$JAVA_HOME", System.getProperty("java.home"));
    private static final String LIBRARIES =
            " dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=lib";
    /// Limit for the size of a program's files at its end: a quarter of the bytes written. The
    /// programs delete all but a fortieth of their data.
    private static final long MAX_BYTES_LEFT = 500_000;

    @TempDir
    Path project;
    private Map<String, String> environment;

    @BeforeEach
    void installMaven(@TempDir Path maven) throws IOException {
        environment = OutsideMaven.installOnJava21(maven);
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, 4.1", "4.2.1, 4.2"})
    void runsInTheFatJarOfSpringBoot(String boot, String netty) throws IOException {
        copy("spring-boot", boot);
        sh("mvn -q package");
        String output = run(JAVA + "-jar target/spring-boot-1.jar");
        assertTrue(output.contains("own Netty: netty-common-" + netty), output);
        assertTrue(output.lines().anyMatch(line -> line.matches(
                ".* INFO \\d+ --- .* : ready to serve client requests")), output);
    }

    @Test
    void runsBesideJetcdAndAnotherRocksDb() throws IOException {
        copy("jetcd", "");
        sh("mvn -q compile" + LIBRARIES + " && ls lib/grpc-netty-* lib/protobuf-java-3*"
                + " lib/netty-codec-4.1*");
        String output = run("ROCKSDB_SHAREDLIB_DIR=$PWD " + JAVA
                + "-cp 'target/classes:lib/*' example.Main");
        assertTrue(output.contains("own RocksDB: 9.7"), output);
    }

    @Test
    void runsOnTheModulePathInAGermanLocale() throws IOException {
        copy("modular", "");
        assertTrue(sh("mvn test" + LIBRARIES).contains("Tests run: 1, Failures: 0, Errors: 0"));
        assertEquals(List.of("kv.bundle-" + OutsideMaven.version() + ".jar"),
                sh("ls lib").lines().toList());
        sh("localedef -i de_DE -f UTF-8 \"$PWD/de_DE.UTF-8\"");
        String output = run("LOCPATH=$PWD LC_ALL=de_DE.UTF-8 " + JAVA
                + "-p target/classes:lib -m example/example.Main");
        assertTrue(output.contains("a half: 0,5"), output);
    }

    @Test
    void buildsFromTheZipWithAnEmptyLocalRepository() throws IOException {
        OutsideMaven.unpackZip(project);
        copy("modular", "");
        String repositories = Files.readString(PROGRAMS.resolve("../../docs/java.md"))
                .replaceFirst("(?s).*(<repositories>.*</repositories>).*", "$1");
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("<build>", repositories + "<build>"));
        String output = sh("'" + System.getProperty("kvd.maven")
                + "/bin/mvn' -B -ntp --strict-checksums -Dmaven.repo.local=empty test");
        assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0"), output);
    }

    @Test
    void kvdEmbeddedRunsWithTheOldestLibrariesOfTheManual() throws IOException {
        String output = runEmbedded("");
        assertEquals(2, output.lines().filter("put: 200"::equals).count(), output);
        String links = sh(JAVA_25 + "-cp 'lib/*' Links.java lib/kv.*.jar");
        assertTrue(links.contains("missing: []"), links);
    }

    @ParameterizedTest
    @CsvSource({"netty.version=4.1.133.Final, netty-.*-4.1.133.Final.jar .* needs Netty 4.2",
        "netty.version=4.2.0.Final, netty-.*-4.2.0.Final.jar .* needs Netty 4.2.1",
        "protobuf.version=3.25.8, protobuf-java-3.25.8.jar lacks protobuf-java 4"})
    void kvdEmbeddedRefusesAnOlderLibraryBeforeItOpensAnything(String version, String reason)
            throws IOException {
        String output = runEmbedded("-D" + version);
        assertTrue(output.lines().anyMatch(line -> line.matches(
                "refused: .*" + reason + ".* Next: depend on kv.bundle.* or .*")), output);
        assertFalse(Files.exists(project.resolve("data")));
    }

    @Test
    void aMemberWithoutThreadsClosesItselfAndTellsTheProgram() throws IOException {
        copy("embedded", "");
        sh("mvn -q" + LIBRARIES);
        ExternalCommand java =
                ExternalCommand.of("sh", "-c", "exec " + JAVA + "-cp 'lib/*' Threads.java");
        try (RunningProcess program =
                ThreadLimit.limitable(java).inDirectory(project).withEnv(environment).start()) {
            String url = program.awaitLine("client URL: ").replaceFirst(".*URL: ", "").strip();
            ThreadLimit.forbidNewThreads(program);
            ExternalCommand.of("curl", "-s", "-m", "9", "-d", "{}",
                    url + "/v3/maintenance/hashkv").run();
            assertEquals(0, program.awaitExit());
            assertTrue(program.log().contains("stopped: java.lang.OutOfMemoryError: unable to"));
        }
    }

    private String runEmbedded(String mavenOption) throws IOException {
        copy("embedded", "");
        sh("mvn -q " + mavenOption + LIBRARIES);
        try (var ports = new ReservedPorts()) {
            return sh(JAVA + "-cp 'lib/*' Main.java https://127.0.0.1:" + ports.reserve()
                    + " https://127.0.0.1:" + ports.reserve());
        }
    }

    private void copy(String program, String bootVersion) throws IOException {
        for (Path source : List.of(PROGRAMS.resolve("common"), PROGRAMS.resolve(program))) {
            try (Stream<Path> files = Files.walk(source)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copy = project.resolve(source.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.writeString(copy, Files.readString(file)
                            .replace("${kvd.version}", OutsideMaven.version())
                            .replace("${boot.version}", bootVersion));
                }
            }
        }
    }

    /// Runs a program, which must end by itself, and checks what all programs print.
    private String run(String command) throws IOException {
        String output = sh(command);
        assertEquals(3, output.lines().filter("read: red"::equals).count(), output);
        assertTrue(output.lines().anyMatch(
                line -> line.matches("refused: .*bind: address already in use.*")), output);
        assertTrue(Long.parseLong(output.replaceFirst("(?s).*bytes of files: (\\d+).*", "$1"))
                < MAX_BYTES_LEFT, output);
        assertFalse(output.contains("does not fit"), output);
        return output;
    }

    private String sh(String command) throws IOException {
        RunningProcess process = ExternalCommand.of("sh", "-c", command).inDirectory(project)
                .withEnv(environment).start();
        try {
            int code = process.awaitExit(COMMAND_TIMEOUT);
            assertEquals(0, code, command + "\n" + process.log());
            return process.log();
        } finally {
            process.kill();
        }
    }
}
