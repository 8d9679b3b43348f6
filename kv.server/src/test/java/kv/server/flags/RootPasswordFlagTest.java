package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.member.config.RootPasswordFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootPasswordFlagTest {

    @TempDir
    private Path folder;

    private static Flags.Request.Run run(Map<String, String> environment) {
        return (Flags.Request.Run) Flags.read(List.of(), environment);
    }

    @Test
    void besideAConfigurationFileOnlyItsKeyCounts() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), " a b \r\n");
        Path config =
                Files.writeString(folder.resolve("kvd.yml"), "root-password-file: " + password);
        var run = run(
                Map.of("ETCD_CONFIG_FILE", config.toString(), "ETCD_ROOT_PASSWORD_FILE", "other"));
        assertEquals(" a b ", run.config().auth().rootPassword().orElseThrow().read());
        assertTrue(run.notices().toString().contains("ETCD_ROOT_PASSWORD_FILE is ignored"));
    }

    @Test
    void refusesAProtectionThatTheConfigurationFileWouldDrop() throws IOException {
        String config = Files.writeString(folder.resolve("kvd.yml"), "name: m1").toString();
        assertEquals("ETCD_ROOT_PASSWORD_FILE is ignored beside a configuration file",
                assertThrows(RefusedStart.class, () -> run(Map.of(
                        "ETCD_CONFIG_FILE", config, "ETCD_ROOT_PASSWORD_FILE", "a"))).reason());
        assertThrows(RefusedStart.class, () ->
                Flags.read(List.of("--config-file", config, "--client-cert-auth"), Map.of()));
    }

    @Test
    void describesWhitespaceAndKeepsItInThePassword() throws IOException {
        Map<String, String> descriptions = Map.of("a b", "", "a\n", "ends with a line break",
                "a\u00a0", "ends with a blank", "a\u200b", "ends with an invisible character",
                "\r\na\t", "begins with a line break and ends with a blank");
        for (String password : descriptions.keySet()) {
            Path path = Files.writeString(folder.resolve("password"), password + "\r\n");
            var file = new RootPasswordFile(path);
            assertEquals(descriptions.get(password), file.describeWhitespace().orElse(""));
            assertEquals(password, file.read());
        }
    }

    @Test
    void theSearchForWhitespaceRefusesNoFile() throws IOException {
        Path path = folder.resolve("password");
        assertTrue(new RootPasswordFile(path).describeWhitespace().isEmpty());
        Files.writeString(path, "\n");
        assertTrue(new RootPasswordFile(path).describeWhitespace().isEmpty());
    }

    @Test
    void warnsOfAPasswordInTheEnvironment() {
        assertTrue(run(Map.of("ETCD_ROOT_PASSWORD", "x")).notices().toString()
                .contains("ETCD_ROOT_PASSWORD is ignored"));
        assertFalse(run(Map.of("ETCD_ROOT_PASSWORD_FILE", "x")).notices().toString()
                .contains("is ignored"));
    }

    @Test
    void refusesUnusableFilesWithoutTheirNames() throws IOException {
        Path path = folder.resolve("s3cret");
        var file = new RootPasswordFile(path);
        assertFalse(assertThrows(RefusedStart.class, file::read).reason().contains("s3cret"));
        for (String content : List.of("", "\n", "x".repeat(73), "café")) {
            Files.writeString(path, content, StandardCharsets.ISO_8859_1);
            assertThrows(RefusedStart.class, file::read, content);
        }
        Files.writeString(path, "x".repeat(72) + "\n");
        assertEquals(72, file.read().length());
        Files.delete(path);
        assertEquals(72, file.read().length(), "a pipe can be read only once");
    }
}
