package kv.plugin.storage.mapdb.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

class PageFilesTest {

    /// The reader of a snapshot deletes its old pages when it ends, even while a copy takes over.
    @RepeatedTest(5)
    void aReaderMayDeleteOldPagesWhileOtherPairsAreRemoved(@TempDir Path place) throws IOException {
        List<PageFiles> replaced =
                Stream.iterate(PageFiles.in(place), PageFiles::next).limit(500).toList();
        for (PageFiles files : replaced) {
            Files.createFile(files.oldPages());
        }
        CompletableFuture<Void> readers = CompletableFuture.runAsync(
                () -> replaced.reversed().forEach(PageFiles::deleteOldPages));

        replaced.getLast().next().removeOthers();

        readers.join();
        assertEquals(0, place.toFile().list().length);
    }
}
