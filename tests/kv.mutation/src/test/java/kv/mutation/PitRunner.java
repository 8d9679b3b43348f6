package kv.mutation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the mutation tester PIT in a separate process. PIT's Maven plugin would use only the tests
/// of one module.
final class PitRunner {

    /// PIT's mutators that delete a condition, a call or an assignment, move a boundary, or change
    /// a result.
    private static final String MUTATORS = "REMOVE_CONDITIONALS,VOID_METHOD_CALLS,"
            + "EXPERIMENTAL_MEMBER_VARIABLE,CONDITIONALS_BOUNDARY,MATH,INCREMENTS,TRUE_RETURNS,"
            + "FALSE_RETURNS,PRIMITIVE_RETURNS";

    /// Lines that call these packages are not mutated.
    private static final String LOGS_AND_METRICS =
            "kv.member.log,kv.api.spi.metrics,java.lang.System$Logger";

    /// The extra time that a test may take with a mutant before PIT assumes an endless loop. The
    /// tests take milliseconds, so even a busy machine stays far below this limit.
    private static final int TIMEOUT_MS = Integer.getInteger("kvd.mutation.timeout", 10_000);

    private static final int THREADS = Integer.getInteger("kvd.mutation.threads", 2);
    private static final List<String> JVM_OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m");

    private PitRunner() {
    }

    /// Mutates the classes that match the patterns, and returns all mutants.
    static List<Mutant> run(MutationArea area, List<String> classes)
            throws IOException, InterruptedException {
        Path reports = MutationArea.ROOT.resolve("tests/kv.mutation/target/pit/" + area.name());
        Path log = Files.createDirectories(reports).resolve("pit.log");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", classPath(area),
                "org.pitest.mutationtest.commandline.MutationCoverageReport",
                "--reportDir=" + reports, "--targetClasses=" + join(classes)));
        command.addAll(options(area));
        int status = new ProcessBuilder(command).directory(area.modules().getFirst().toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
        if (status != 0) {
            throw new IOException("PIT has failed, perhaps at a test that fails without a mutant:"
                    + " see " + log);
        }
        return PitReport.read(reports.resolve("mutations.xml"), area.folders("src/main/java"));
    }

    private static List<String> options(MutationArea area) {
        return List.of("--mutators=" + MUTATORS, "--avoidCallsTo=" + LOGS_AND_METRICS,
                "--excludedClasses=" + join(area.excludedClasses(), List.of("*.package-info")),
                "--excludedMethods=" + join(area.excludedMethods(), List.of("toString")),
                "--mutableCodePaths=" + join(area.folders("target/classes")),
                "--sourceDirs=" + join(area.folders("src/main/java")),
                "--targetTests=" + join(area.tests()), "--excludedGroups=slow,long,seeds",
                "--jvmArgs=" + join(JVM_OPTIONS, List.of("-ea", "-Dkvd.root=" + MutationArea.ROOT)),
                "--threads=" + THREADS, "--timeoutConst=" + TIMEOUT_MS, "--outputFormats=XML");
    }

    private static String classPath(MutationArea area) {
        return Stream.of(area.folders("target/classes"), area.folders("target/test-classes"),
                        List.of(System.getProperty("java.class.path").split(File.pathSeparator)))
                .flatMap(List::stream).map(Object::toString).distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String join(List<?>... lists) {
        return Stream.of(lists).flatMap(List::stream).map(Object::toString)
                .collect(Collectors.joining(","));
    }
}
