package kv.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class ClassVersionsIT {

    private static final int JAVA_21 = 65;
    private static final int PREVIEW = 0xffff;

    private final Set<String> tooNew = new TreeSet<>();
    private final Set<String> checked = new TreeSet<>();

    @Test
    void java21LoadsTheBundleAndAllItsLibraries() throws IOException {
        try (var in = new BufferedInputStream(new FileInputStream(LibraryIT.bundleJar()))) {
            check("kv.bundle", new ZipInputStream(in));
        }
        assertTrue(checked.toString().contains("protobuf-java-"), checked::toString);
        assertEquals(Set.of(), tooNew);
    }

    private void check(String jar, ZipInputStream in) throws IOException {
        for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            String name = entry.getName();
            if (name.endsWith(".jar")) {
                check(name, new ZipInputStream(in));
            } else if (name.endsWith(".class") && !name.startsWith("META-INF/versions/")) {
                ByteBuffer head = ByteBuffer.wrap(in.readNBytes(8));
                checked.add(jar);
                if (head.getChar(4) == PREVIEW || head.getChar(6) > JAVA_21) {
                    tooNew.add(jar);
                }
            }
        }
    }
}
