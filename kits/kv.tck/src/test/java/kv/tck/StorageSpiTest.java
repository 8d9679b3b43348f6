package kv.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks that the interfaces for storage engines only depend on the JDK, on what all plugins have
/// in common, and on the parser of sizes.
class StorageSpiTest {

    private static final String PACKAGE = "kv.api.spi.storage.";

    @Test
    void referencesOnlyTypesOfTheJdkAndItsOwn() {
        Path classes = Path.of(System.getProperty("kvd.root"), "kv.api/target/classes",
                PACKAGE.replace('.', '/'));
        var report = new StringWriter();
        var out = new PrintWriter(report);
        assertEquals(0, ToolProvider.findFirst("jdeps").orElseThrow()
                .run(out, out, "-verbose:class", classes.toString()), report::toString);
        Set<String> foreign = report.toString().lines().map(String::strip)
                .filter(line -> line.startsWith(PACKAGE)).map(line -> line.split(" +")[2])
                .filter(type -> !type.startsWith("java.")).collect(Collectors.toSet());
        assertEquals(Set.of("kv.api.spi.plugin.PluginProvider", "kv.api.text.SizeText"), foreign);
    }
}
