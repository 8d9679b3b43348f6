package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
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

    @Test
    void allExamplesRun(@TempDir Path empty, @TempDir Path maven) throws IOException {
        try (var page = new PageCommands(PAGE, empty)) {
            page.saveFiles();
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
