package kv.house.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnlintedFilesTest {

    @Test
    void aMovedFileStaysExempt() {
        assertEquals(new UnlintedFiles(paths(), paths()), UnlintedFiles.match(
                paths("a/Log.java", "a/x/Main.java", "a/y/Main.java"),
                paths("b/Log.java", "b/x/Main.java", "a/y/Main.java")));
    }

    @Test
    void aNewFileWithAListedNameIsLinted() {
        assertEquals(new UnlintedFiles(paths("b/Log.java"), paths()),
                UnlintedFiles.match(paths("a/Log.java"), paths("a/Log.java", "b/Log.java")));
    }

    @Test
    void aCommonNameInAnotherFolderIsNoMove() {
        assertEquals(new UnlintedFiles(paths("z/Main.java"), paths("x/Main.java")),
                UnlintedFiles.match(paths("x/Main.java", "y/Main.java"),
                        paths("y/Main.java", "z/Main.java")));
    }

    @Test
    void anAmbiguousMoveExemptsNoFile() {
        assertEquals(new UnlintedFiles(paths("b/Log.java", "c/Log.java"), paths("a/Log.java")),
                UnlintedFiles.match(paths("a/Log.java"), paths("b/Log.java", "c/Log.java")));
    }

    @Test
    void theEntryOfADeletedFileIsObsolete() {
        assertEquals(new UnlintedFiles(paths(), paths("a/Log.java")),
                UnlintedFiles.match(paths("a/Log.java"), paths()));
    }

    private static List<Path> paths(String... names) {
        return Stream.of(names).map(Path::of).toList();
    }
}
