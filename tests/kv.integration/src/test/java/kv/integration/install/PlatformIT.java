package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what the build does on other machines than this one. Scripts stand in for their programs.
class PlatformIT {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root"));
    private static final Path BUILD = ROOT.resolve("jlink/src/build");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, ld-linux-x86-64.so.2, linux-amd64, linux64.so, x86_64",
        "Linux, aarch64, ld-linux-aarch64.so.1, linux-arm64, linux-aarch64.so, aarch_64",
        "Linux, amd64, ld-musl-x86_64.so.1, linux-musl-amd64, linux64-musl.so,",
        "Linux, aarch64, ld-musl-aarch64.so.1, linux-musl-arm64, linux-aarch64-musl.so,",
        "Mac OS X, x86_64, dyld, darwin-amd64, osx-x86_64.jnilib,",
        "Mac OS X, aarch64, dyld, darwin-arm64, osx-arm64.jnilib,"})
    void takesTheLibrariesOfItsJava(String system, String architecture, String linker,
            String platform, String rocksdb, String epoll) throws IOException {
        String netty = epoll == null ? "" : " libnetty_transport_native_epoll_" + epoll
                + ".so libnetty_tcnative_linux_" + epoll + ".so";

        assertEquals(platform + "\nlibrocksdbjni-" + rocksdb + netty + "\n",
                select(system, architecture, linker).requireSuccess());
    }

    @ParameterizedTest
    @CsvSource({"Windows 11, amd64, use WSL", "Linux, riscv64, not on linux-riscv64"})
    void refusesOtherPlatformsByName(String system, String architecture, String text)
            throws IOException {
        CommandResult result = select(system, architecture, "ld.so");

        assertEquals(1, result.exitCode());
        assertTrue(result.output().endsWith(text + "\n"), result.output());
    }

    @ParameterizedTest
    @CsvSource({"exit 1, echo hello, the server does not start",
        "exec sleep 60, exit 1, the server does not store a key",
        "exec sleep 60, true, the key is lost after a restart"})
    void failsIfTheServerDoesNotKeepAKey(String server, String shell, String text)
            throws IOException {
        script("bin/kvd", (server.startsWith("exec") ? "echo start-up plan\n" : "") + server);
        script("bin/kvsh", shell);

        CommandResult result = ExternalCommand.of("sh", BUILD.resolve("check.sh"), directory).run();

        assertEquals(1, result.exitCode());
        assertTrue(result.output().contains(text), result.output());
    }

    @Test
    void theWrapperRefusesAMavenWithAnotherChecksum() throws IOException {
        String url = Files.readAllLines(ROOT.resolve(".mvn/wrapper/maven-wrapper.properties"))
                .getFirst();
        script(url.substring(url.indexOf("org/apache/maven")), "not Maven");

        CommandResult result = ExternalCommand.of(ROOT.resolve("mvnw"))
                .withEnv("MVNW_REPOURL", "file:" + directory).withEnv("MAVEN_USER_HOME", directory)
                .withEnv("JAVA_HOME", System.getProperty("java.home")).run();

        assertEquals(1, result.exitCode());
        assertTrue(result.output().contains("its SHA-256 sum is"), result.output());
        try (var left = Files.list(directory.resolve("wrapper"))) {
            assertFalse(left.findAny().isPresent());
        }
    }

    private CommandResult select(String system, String architecture, String linker)
            throws IOException {
        Path java = script("java", """
                # /lib/%s
                echo '    os.arch = %s' >&2
                echo '    os.name = %s' >&2""".formatted(linker, architecture, system));
        return ExternalCommand.script(
                ". \"$1\"; p=$(platform_of \"$2\"); echo $p; native_libraries $p")
                .run(BUILD.resolve("platform.sh"), java);
    }

    private Path script(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return file;
    }
}
