package kv.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/// Finds an external program that a test needs, such as `etcdctl`.
///
/// If the program is missing or fails its [ProgramProbe], the test is skipped. The reason goes to
/// `target/missing-programs.txt` of the repository for a summary at the end of the build. With
/// `-Dkvd.ci=true` or the environment variable `KVD_CI`, the test fails instead.
public final class ExternalProgram {

    private static final Path MISSING_PROGRAMS_FILE =
            Path.of(System.getProperty("kvd.root"), "target", "missing-programs.txt");
    private static final Map<Path, Optional<String>> UNMET_NEEDS = new ConcurrentHashMap<>();

    private ExternalProgram() {
    }

    /// Returns the path of a program.
    ///
    /// @param debianPackage the Debian package that contains the program
    public static Path require(String program, String debianPackage) {
        Optional<Path> found = find(program);
        if (found.isEmpty()) {
            skipOrFail(program + " is missing; Debian package " + debianPackage);
        }
        Path path = found.orElseThrow();
        UNMET_NEEDS.computeIfAbsent(path, ProgramProbe::unmetNeed)
                .ifPresent(need -> skipOrFail(path + " is unsuitable; the tests need " + need));
        return path;
    }

    private static void skipOrFail(String reason) {
        if (HostFeature.isCi()) {
            Assertions.fail(reason);
        }
        recordMissing(reason);
        Assumptions.abort(reason);
    }

    private static Optional<Path> find(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable).findFirst();
    }

    private static synchronized void recordMissing(String missing) {
        try {
            Files.createDirectories(MISSING_PROGRAMS_FILE.getParent());
            if (Files.notExists(MISSING_PROGRAMS_FILE)
                    || !Files.readAllLines(MISSING_PROGRAMS_FILE).contains(missing)) {
                Files.writeString(MISSING_PROGRAMS_FILE, missing + "\n",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
