package kv.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class LicencesIT {

    @Test
    void theJarHasALicenceForEachLibraryInIt() throws IOException {
        try (var jar = new ZipFile(LibraryIT.bundleJar())) {
            List<String> files = jar.stream().filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName).toList();
            List<String> libraries = files.stream().filter(name -> name.endsWith(".jar"))
                    .map(name -> name.replaceFirst(".*/(.*)\\.jar", "$1"))
                    .filter(name -> !name.startsWith("kv.")).toList();
            assertTrue(libraries.toString().contains("protobuf-java-"), libraries::toString);
            assertEquals(List.of(), libraries.stream().filter(library -> files.stream()
                    .noneMatch(file -> file.startsWith("META-INF/legal/" + library + "/")))
                    .toList());
        }
    }
}
