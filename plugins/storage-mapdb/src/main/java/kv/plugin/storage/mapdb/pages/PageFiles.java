package kv.plugin.storage.mapdb.pages;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageException;

/// The file names in a store's directory. A store is a pair of files, `pages-N` and `journal-N`. A
/// defragmentation creates the pair with the next number, which becomes the store when its page
/// file is renamed from `pages-N.new`. Files of other pairs are deleted on opening, and so is the
/// temporary file `old-pages-N`, which a crash may leave.
public final class PageFiles {

    static final String UNFINISHED = ".new";

    private static final String PAGES = "pages-";
    private static final String JOURNAL = "journal-";
    private static final String OLD_PAGES = "old-pages-";
    private static final int FIRST = 1;

    private final Path directory;
    private final int number;

    private PageFiles(Path directory, int number) {
        this.directory = directory;
        this.number = number;
    }

    /// Finds the store in a directory, or the remains of an interrupted creation.
    ///
    /// @throws StorageException if the directory contains other files
    public static PageFiles in(Path directory) {
        List<String> names = names(directory);
        OptionalInt newest = names.stream().filter(name -> name.matches(PAGES + "\\d+"))
                .mapToInt(name -> Integer.parseInt(name.substring(PAGES.length()))).max();
        PageFiles files = new PageFiles(directory, newest.orElse(FIRST));
        if (newest.isEmpty()) {
            files.requireUnfinished(names);
        }
        return files;
    }

    /// Returns the next pair of files, to which the store can be copied.
    public PageFiles next() {
        return new PageFiles(directory, number + 1);
    }

    /// Whether the directory contains a store.
    public boolean exists() {
        return Files.exists(pages());
    }

    Path pages() {
        return directory.resolve(PAGES + number);
    }

    Path unfinishedPages() {
        return directory.resolve(PAGES + number + UNFINISHED);
    }

    /// The temporary file for old versions of pages, see [OldPages].
    Path oldPages() {
        return directory.resolve(OLD_PAGES + number);
    }

    void deleteOldPages() {
        try {
            Files.deleteIfExists(oldPages());
        } catch (IOException e) {
            throw Damage.failed(oldPages(), e);
        }
    }

    Path journal() {
        return directory.resolve(JOURNAL + number);
    }

    /// Renames the finished page file, which makes this pair the store.
    void takeOver() {
        try {
            Files.move(unfinishedPages(), pages(), StandardCopyOption.ATOMIC_MOVE);
            forceNames(directory);
        } catch (IOException e) {
            throw Damage.failed(pages(), e);
        }
    }

    /// Deletes the files of all other pairs.
    void removeOthers() {
        try {
            for (String name : names(directory)) {
                Path file = directory.resolve(name);
                if (name.matches("(" + PAGES + "|" + JOURNAL + "|" + OLD_PAGES + ")\\d+("
                        + UNFINISHED + ")?") && !file.equals(pages()) && !file.equals(journal())
                        && !file.equals(oldPages())) {
                    Files.deleteIfExists(file); // a reader that ends deletes its old pages too
                }
            }
        } catch (IOException e) {
            throw Damage.failed(directory, e);
        }
    }

    /// Checks a directory without a page file. It may only contain the remains of an interrupted
    /// creation.
    private void requireUnfinished(List<String> names) {
        for (String name : names) {
            if (!name.matches("(" + PAGES + "|" + JOURNAL + ")" + FIRST + UNFINISHED)
                    && !name.equals(JOURNAL + FIRST)) {
                throw new StorageException(directory + " is not a MapDB store: it contains "
                        + directory.resolve(name) + " and no " + PAGES + "N; nothing was changed."
                        + " Choose the engine that wrote it with --storage-engine, or another"
                        + " --data-dir", null);
            }
        }
        if (Files.exists(journal()) && Journal.holdsRecords(journal())) {
            throw Damage.of(pages(), "it is missing, but its journal exists; nothing was changed");
        }
    }

    static void forceNames(Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    private static List<String> names(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw Damage.failed(directory, e);
        }
    }
}
