package kv.api.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SystemErrorsTest {

    /// A program that prints the error of a full disk, and the resource shortage that is recognised
    /// in it.
    static final class FullDisk {

        private FullDisk() {
        }

        public static void main(String[] arguments) {
            try (var full = new FileOutputStream("/dev/full")) {
                full.write(1);
            } catch (IOException e) {
                System.out.print(e.getMessage() + ": " + ResourceShortage.in(e));
            }
        }
    }

    @Test
    @Timeout(60)
    void recognisesAFullDiskInGerman() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")),
                "the C library speaks no German: install the Debian package locales");
        var program = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "-cp", Path.of(System.getProperty("kvd.root"), "kv.api/target") + "/classes:"
                        + Path.of(System.getProperty("kvd.root"), "kv.api/target/test-classes"),
                FullDisk.class.getName()).redirectErrorStream(true);
        program.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "de"));
        assertEquals("Auf dem Gerät ist kein Speicherplatz mehr verfügbar: Optional[SPACE]",
                new String(program.start().getInputStream().readAllBytes(),
                        StandardCharsets.UTF_8));
    }

    @Test
    void asksTheLibraryOnlyIfTheVariablesMaySelectAnotherLanguage() {
        assertTrue(SystemErrors.isEnglish(Map.of()));
        assertTrue(SystemErrors.isEnglish(Map.of("LC_ALL", "C.UTF-8", "LANG", "de_DE.UTF-8")));
        assertTrue(SystemErrors.isEnglish(Map.of("LANG", "en_US.UTF-8", "LANGUAGE", "en_US:en")));
        assertFalse(SystemErrors.isEnglish(Map.of("LC_ALL", "", "LANG", "de_DE.UTF-8")));
        assertFalse(SystemErrors.isEnglish(Map.of("LC_MESSAGES", "fr_FR", "LANG", "C")));
        assertFalse(SystemErrors.isEnglish(Map.of("LANG", "en_US.UTF-8", "LANGUAGE", "en_US:de")));
    }
}
