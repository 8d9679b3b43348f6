package kv.house.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.puppycrawl.tools.checkstyle.api.CheckstyleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import kv.house.Findings;
import kv.house.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LintTest {

    private static final UnlintedFiles REPOSITORY = match(Repository.root());

    @TempDir
    private Path folder;

    @Tag("slow")
    @Test
    void newJavaFilesPassCheckstyle() throws CheckstyleException {
        Findings findings = new Findings("a Java file must follow the rules of checkstyle.xml");
        Checkstyle.violations(linted(REPOSITORY, Repository.root(), LintTest::isJava))
                .forEach(findings::add);
        findings.assertNone();
    }

    @Test
    void newScriptsPassShellCheck() throws IOException {
        Findings findings = new Findings("a script must pass ShellCheck: correct it, or disable the"
                + " rule for the line and say why");
        ShellCheck.violations(linted(REPOSITORY, Repository.root(), ShellCheck::isScript))
                .forEach(findings::add);
        findings.assertNone();
    }

    @Test
    void exemptFilesExist() {
        Findings findings = new Findings("unlinted.txt lists a file that is gone: delete the line,"
                + " or write the new path of the file");
        REPOSITORY.obsolete().forEach(path -> findings.add(path.toString()));
        findings.assertNone();
    }

    @Test
    void plantedFaultsInANewJavaFileAreFound() throws IOException, CheckstyleException {
        Files.writeString(folder.resolve("Planted.java"), """
                import java.util.List;
                import java.util.Map;

                /// Like a [Map], but no List.
                class Planted {
                    boolean isRoot(String name) {
                        int length = name.length();
                        try {
                            name.wait();
                        } catch (InterruptedException _) {
                        }
                        return name == "root";
                    }
                }
                """);

        assertEquals(List.of("UnusedImports", "UnusedLocalVariable", "EmptyCatchBlock",
                "StringLiteralEquality"),
                rules(Checkstyle.violations(linted(match(folder), folder, LintTest::isJava))));
    }

    @Test
    void plantedFaultsInNewScriptsAreFound() throws IOException {
        Files.writeString(folder.resolve("by-extension.sh"), "# shellcheck shell=sh\ncd a\n");
        Files.writeString(folder.resolve("by-shebang"), "#!/usr/bin/env bash\nls $1\n");
        Files.writeString(folder.resolve("no-script"), "#!/usr/bin/python3\n# not for sh\nls $1\n");

        assertEquals(List.of("SC2164", "SC2086"),
                rules(ShellCheck.violations(linted(match(folder), folder, ShellCheck::isScript))));
    }

    @Test
    void checkstyleAcceptsJava25() throws IOException, CheckstyleException {
        Path module = Files.writeString(folder.resolve("module-info.java"), """
                /// A module.
                module sample {
                    requires transitive java.sql;
                }
                """);
        Path type = Files.writeString(folder.resolve("Sample.java"), """
                class Sample extends Exception {
                    record Pair(Object left, Object right) { }

                    Sample(Object value) {
                        String text = switch (value) {
                            case Pair(String left, _) when !left.isEmpty() -> left;
                            case Integer _, Long _ -> "number";
                            case null, default -> "other";
                        };
                        super(text);
                    }
                }
                """);

        assertEquals(List.of(), Checkstyle.violations(List.of(module, type)));
    }

    private static UnlintedFiles match(Path root) {
        List<Path> listed = Repository.lines(Repository.resource("unlinted.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Path::of)
                .toList();
        List<Path> all = Repository.files(root, file -> isJava(file) || ShellCheck.isScript(file));
        return UnlintedFiles.match(listed, all.stream().map(root::relativize).toList());
    }

    private static List<Path> linted(UnlintedFiles files, Path root, Predicate<Path> kind) {
        return files.linted().stream().map(root::resolve).filter(kind).toList();
    }

    private static boolean isJava(Path file) {
        return file.toString().endsWith(".java");
    }

    private static List<String> rules(List<String> violations) {
        return violations.stream().map(line -> line.replaceAll(".*\\[|]$", "")).toList();
    }
}
