package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the messages about `--tls-provider`, and the warm-up of Java's cipher.
@EnabledOnOs(OS.LINUX)
class TlsProviderIT {

    private static final String BORINGSSL = "--tls-provider=boringssl";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ec -pkeyopt ec_paramgen_curve:P-521"})
    @Tag("long")
    void theTipAndTheRefusalNameTheFlag(String keyKind) throws IOException {
        try (ProcessMember member = member()) {
            issueClientCertificate(keyKind);
            assertTrue(kvsh(member.start()).succeed("advice").contains(BORINGSSL));
            member.stop();

            String refusal = kvsh(member.start(BORINGSSL)).run("get", "a").err();
            assertTrue(refusal.contains(BORINGSSL + " refuses"), refusal);
            member.process().await("the log names the flag",
                    () -> member.log().contains(BORINGSSL + " refuses"));
            member.stop();

            member.start("--tls-provider=auto");
            assertFalse(kvsh(member).succeed("advice").contains(BORINGSSL));
        }
    }

    @Test
    @Tag("long")
    void aMemberWithoutTheLibraryServesAndWarnsOnce() throws IOException {
        try (ProcessMember member = member().launchedBy(command ->
                command.withEnv("KVD_JVM_OPTS", "-Dio.netty.handler.ssl.noOpenSsl=true"))) {
            issueClientCertificate("ed25519");
            assertFalse(kvsh(member.start()).succeed("advice").contains(BORINGSSL));
            member.stop();

            kvsh(member.start(BORINGSSL)).succeed("put", "a", "1");
            assertEquals(1, member.log().lines()
                    .filter(line -> line.contains("Java's TLS is used")).count(), member.log());
        }
    }

    @Test
    @Tag("long")
    void theCipherIsOptimizedBeforeTheFirstClient() throws IOException {
        // The image for tests is trained with the first compiler only, and a replay would keep that
        // choice. On a busy machine, the warm-up could also end before a background compilation.
        String options = "-XX:TieredStopAtLevel=4 -XX:+UnlockDiagnosticVMOptions"
                + " -XX:-AOTReplayTraining -Xbatch -Xlog:jit+compilation=debug:file="
                + folder.resolve("compiled");
        try (ProcessMember member = member()
                .launchedBy(command -> command.withEnv("KVD_JVM_OPTS", options)).start()) {
            for (String method : List.of("CounterMode::crypt", "GHASH::update")) {
                Pattern optimized = Pattern.compile(" 4 +com.sun.crypto.provider." + method);
                member.process().await(method + " is optimized", () ->
                        optimized.matcher(Files.readString(folder.resolve("compiled"))).find());
            }
        }
    }

    /// Java ignores an option for a method that a later JDK has renamed.
    @Test
    void theCipherMethodsInTheJvmOptionsExist() throws IOException, ClassNotFoundException {
        String options = Files.readString(LinkedImage.BUILT.resolve("conf/kvd.jvm"));
        List<MatchResult> named = Pattern.compile("(com\\.sun\\.crypto[\\w.]+)::(\\w+)")
                .matcher(options).results().toList();
        assertFalse(named.isEmpty());
        for (MatchResult name : named) {
            assertTrue(Stream.of(Class.forName(name.group(1)).getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals(name.group(2))), name.group());
        }
    }

    private ProcessMember member() throws IOException {
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        return ProcessMember.kvd(folder.resolve("data"))
                .withTls(ca.issue("own.pem", "/CN=own", "IP:127.0.0.1"))
                .with("--client-cert-auth", "--trusted-ca-file", ca.file());
    }

    private void issueClientCertificate(String keyKind) throws IOException {
        ExternalCommand.script("""
                openssl req -newkey %s -nodes -subj /CN=app -keyout app.key |
                    openssl x509 -req -CA ca.pem -CAkey ca.key -set_serial 7 -out app.pem
                """.formatted(keyKind)).inDirectory(folder).succeed();
    }

    private ExternalCommand kvsh(ProcessMember member) {
        return LinkedImage.BUILT.kvsh().inDirectory(folder).with("--endpoints", member.clientUrl(),
                "--cacert=ca.pem", "--cert=app.pem", "--key=app.key", "--dial-timeout=30s",
                "--command-timeout=30s");
    }
}
