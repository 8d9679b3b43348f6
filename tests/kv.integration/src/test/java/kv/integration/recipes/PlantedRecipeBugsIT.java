package kv.integration.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import kv.recipes.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Plants bugs in the source text of the recipes, each of which the [RecipeDrill] must find.
@Tag("long")
@Timeout(900)
class PlantedRecipeBugsIT {

    private static final Path SOURCES =
            Path.of(System.getProperty("kvd.root"), "kits/kv.recipes/src/main/java/kv/recipes");
    private static final int MAX_SEEDS = 8;

    enum Bug {
        WRITE_WITHOUT_GUARD("unfenced write", "Hold", ".If(guard())", ""),
        GRANT_BEHIND_ANOTHER_KEY("two holders", "Ticket",
                "older.isEmpty() && !granted", "older.size() < 2 && !granted"),
        LOSS_AFTER_THE_EXPIRY("two holders", "RenewedLease",
                "ttl.minus(ttl.dividedBy(10))", "ttl.multipliedBy(5)"),
        GIVING_UP_LEAVES_THE_KEY("stranded key", "Lock", "ticket.release();", ""),
        RELOAD_KEEPS_DELETED_KEYS("cache stays wrong", "Cache",
                "entries = loaded;", "entries.putAll(loaded);"),
        UPDATE_REPEATS_AFTER_DOUBT("update applied twice", "Update",
                "Outcome.UNKNOWN && isOvertaken(readRevision, value)", "Outcome.UNKNOWN"),
        REGISTRATION_DOES_NOT_RETURN("not one key for each user", "Registration",
                "Loop.after(pause, this::register);", "");

        private final String finding;
        private final String file;
        private final String right;
        private final String wrong;

        Bug(String finding, String type, String right, String wrong) {
            this.finding = finding;
            this.file = type + ".java";
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDrillFinds(Bug bug, @TempDir Path folder) throws Exception {
        String source = Files.readString(SOURCES.resolve(bug.file));
        assertEquals(1, Pattern.compile(bug.right, Pattern.LITERAL).matcher(source).results()
                .count(), bug.file + " has changed: adapt " + bug);
        Path planted = folder.resolve(bug.file);
        Files.writeString(planted, source.replace(bug.right, bug.wrong));
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err,
                "-proc:none", "-cp", System.getProperty("java.class.path"),
                "-d", folder.toString(), planted.toString()));
        List<Object> findings = new ArrayList<>();
        try (URLClassLoader loader = loaderWith(folder)) {
            Method drill = loader.loadClass(RecipeDrill.class.getName())
                    .getDeclaredMethod("runEmbedded", long.class, int.class, Duration.class);
            drill.setAccessible(true);
            for (long seed = 1; seed <= MAX_SEEDS && !has(findings, bug); seed++) {
                findings.addAll((List<?>) drill.invoke(null, seed, 4000, Duration.ofSeconds(10)));
            }
        }
        assertTrue(has(findings, bug), findings::toString);
    }

    private static boolean has(List<Object> findings, Bug bug) {
        return findings.stream().anyMatch(finding -> finding.toString().startsWith(bug.finding));
    }

    /// Loads own copies of the recipes and the drill, and prefers the classes in the folder.
    private static URLClassLoader loaderWith(Path folder) throws IOException {
        URL[] path = {folder.toUri().toURL(), location(Lock.class), location(RecipeDrill.class)};
        return new URLClassLoader(path, new ClassLoader(Lock.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve)
                    throws ClassNotFoundException {
                if (name.matches("kv(\\.integration)?\\.recipes\\..*")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        });
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
