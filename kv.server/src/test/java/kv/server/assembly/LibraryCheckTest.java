package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryCheckTest {

    private static final String OLD = "netty-codec.version=4.1.133.Final\n";
    private static final String NEW = "netty-codec-base.version=4.2.22.Final\n";

    @TempDir
    Path folder;

    private URL codecJar(String name, String versions) throws IOException {
        Path jar = folder.resolve(name);
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/io.netty.versions.properties"));
            out.write(versions.getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("io/netty/handler/codec/DecoderException.class"));
        }
        return jar.toUri().toURL();
    }

    private static void check(URL... path) throws IOException {
        try (var loader = new URLClassLoader(path, null)) {
            LibraryCheck.checkNetty(loader);
        }
    }

    @Test
    void refusesAnOldNettyOnlyIfItsClassesWouldBeUsed() throws IOException {
        URL older = codecJar("netty-codec-4.1.133.Final.jar", OLD);
        URL newer = codecJar("netty-codec-base-4.2.22.Final.jar", NEW);
        RefusedStart refusal = assertThrows(RefusedStart.class, () -> check(older, newer));
        assertEquals("netty-codec-4.1.133.Final.jar has Netty 4.1.133.Final, but kvd needs"
                + " Netty 4.2.1 or later", refusal.reason());
        assertTrue(refusal.nextStep().orElseThrow().matches(".*kv.bundle.* or .*docs/java.md.*"));
        assertDoesNotThrow(() -> check(newer, older));
    }

    @Test
    void refusesAMergedJarOnlyIfItsClassesAreKnownToBeOld() throws IOException {
        assertDoesNotThrow(() -> check(codecJar("mixed.jar", OLD + NEW)));
        assertDoesNotThrow(() -> check(codecJar("dns.jar", "netty-codec-dns.version=4.1.1.Final")));
        URL old = codecJar("app.jar", OLD + "netty-buffer.version=4.1.133.Final\n");
        assertTrue(assertThrows(RefusedStart.class, () -> check(old)).reason()
                .startsWith("app.jar has Netty 4.1"));
    }
}
