package kv.races.fray;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// A copy of a source file of the product, with a [PlantedBug].
public record BuggySource(Path fileName, String text) {

    /// Reads the source and plants the bug.
    ///
    /// @throws AssertionError unless the code to replace occurs exactly once
    public static BuggySource of(PlantedBug bug) throws IOException {
        String module = bug.in().replaceFirst("(kv\\.\\w+).*", "$1");
        Path file = Path.of(System.getProperty("kvd.root"), module, "src/main/java",
                bug.in().replace('.', '/') + ".java");
        String pattern = Stream.of(bug.replace().split(" ")).map(Pattern::quote)
                .collect(Collectors.joining("\\s+"));
        String[] around = Files.readString(file).split(pattern, -1);
        assertEquals(1, around.length - 1, () -> "adapt the planted bug '" + bug.name() + "' to "
                + file.getFileName() + ", which must contain this code once: " + bug.replace());
        return new BuggySource(file.getFileName(), around[0] + bug.with() + around[1]);
    }

    /// Compiles the source against the class path of this process.
    public void compileTo(Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve(fileName), text);
        var errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "-proc:none",
                "-cp", System.getProperty("java.class.path"), "-d", folder.toString(),
                source.toString());
        assertEquals(0, status, errors::toString);
    }
}
