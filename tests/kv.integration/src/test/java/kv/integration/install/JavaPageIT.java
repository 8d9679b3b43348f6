package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kv.integration.program.OutsideMaven;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/java.md` word for word in an empty folder.
@Tag("long")
@Tag("java")
class JavaPageIT {

    private static final String PAGE = "docs/java.md";
    private static final String DIRECT = "With direct calls";
    private static final Pattern FILE =
            Pattern.compile("Save this as\\s`(.+?)`:\\s+```\\w+\\n(.*?)```", Pattern.DOTALL);

    @Test
    void allExamplesRun(@TempDir Path empty, @TempDir Path maven) throws IOException {
        String text = Files.readString(Path.of(System.getProperty("kvd.root"), PAGE));
        for (MatchResult block : FILE.matcher(text).results().toList()) {
            Path file = empty.resolve(block.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, block.group(2));
        }
        try (var page = new PageCommands(PAGE, empty)) {
            OutsideMaven.installOnJava21(maven).forEach(page::set);
            String test = page.run("In a JUnit test");
            assertTrue(test.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), test);
            page.run("In a program");
            page.run("In a program");
            String spring = page.run("In Spring Boot");
            assertTrue(spring.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), spring);
            page.run("In Spring Boot");
            page.run(DIRECT);
            page.run(DIRECT);
            page.requireAllRun();
        }
    }
}
