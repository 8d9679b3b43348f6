package kv.plugin.backup.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.process.DurableFile;
import kv.api.process.ProcessUser;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;

/// Stores backup objects as files below a directory. Each file is written to a hidden folder,
/// synced and then renamed. Only its owner can read it.
///
/// The directory itself is never created: if its volume is not mounted, the backups would fill the
/// disk below the mount point. Any thread.
record DirectoryTarget(Path root) implements BackupTarget {

    private static final Pattern NAME_SEGMENT = Pattern.compile("[\\w-][\\w.-]*");
    private static final String UNFINISHED_FOLDER = ".unfinished";

    /// An unfinished file that has not grown for this long was left by a crash.
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    /// Maximum number of attempts to move a file into its folder, which a concurrent deletion may
    /// remove.
    private static final int MAX_MOVE_ATTEMPTS = 10;

    @Override
    public void write(String name, Content content) throws IOException {
        Path file = file(name);
        Path unfinished = createUnfinished();
        try {
            deleteAbandoned(unfinished);
            writeAndSync(unfinished, content);
            publish(unfinished, file);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private Path createUnfinished() throws IOException {
        try {
            createFolder(root.resolve(UNFINISHED_FOLDER));
            return Files.createTempFile(root.resolve(UNFINISHED_FOLDER), "", "");
        } catch (AccessDeniedException e) {
            throw new IOException("user " + ProcessUser.describe()
                    + " may not write to the backup directory " + root, e);
        }
    }

    /// Deletes unfinished files that a crash has left. Takes the current time from a new file,
    /// because the clock of a file server may differ from ours.
    private static void deleteAbandoned(Path created) throws IOException {
        Instant limit = Files.getLastModifiedTime(created).toInstant().minus(ABANDONED_AFTER);
        for (Path file : entries(created.getParent())) {
            try {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
                    Files.delete(file);
                }
            } catch (NoSuchFileException e) {
                // its writer has finished
            }
        }
    }

    private static void writeAndSync(Path file, Content content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            var out = new BufferedOutputStream(DurableFile.syncingStream(channel), 1 << 16);
            content.writeTo(out);
            out.flush();
            channel.force(true);
        }
    }

    private void publish(Path unfinished, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                createFolder(file.getParent());
                Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
                break;
            } catch (NoSuchFileException e) {
                if (attempt == MAX_MOVE_ATTEMPTS) {
                    throw e;
                }
            }
        }
        // Syncs existing folders too: whoever created them may not have synced them yet.
        for (Path path = file; !path.equals(root); path = path.getParent()) {
            try (FileChannel folder = FileChannel.open(path.getParent())) {
                folder.force(true);
            }
        }
    }

    private void createFolder(Path folder) throws IOException {
        if (!folder.equals(root) && !Files.isDirectory(folder)) {
            createFolder(folder.getParent());
            try {
                Files.createDirectory(folder);
            } catch (FileAlreadyExistsException e) {
                // another writer was faster
            }
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        Path file = file(name);
        try {
            return Files.newInputStream(file);
        } catch (AccessDeniedException e) {
            throw new IOException("user " + ProcessUser.describe() + " may not read " + file, e);
        }
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        requireRoot();
        List<StoredObject> found = new ArrayList<>();
        collect(prefix, after, limit, found);
        return found;
    }

    /// @param folder empty, or ends with a slash
    private void collect(String folder, String after, int limit, List<StoredObject> found)
            throws IOException {
        // With its slash, a folder sorts as the names in it do.
        List<String> names = entries(root.resolve(folder)).stream()
                .filter(path -> isNameSegment(path.getFileName().toString()))
                .map(path -> folder + path.getFileName())
                .filter(name -> name.compareTo(after) > 0 || after.startsWith(name + "/"))
                .map(name -> Files.isDirectory(root.resolve(name)) ? name + "/" : name)
                .sorted().toList();
        for (int i = 0; i < names.size() && found.size() < limit; i++) {
            String name = names.get(i);
            if (name.endsWith("/")) {
                collect(name, after, limit, found);
            } else {
                add(name, found);
            }
        }
    }

    private void add(String name, List<StoredObject> found) throws IOException {
        try {
            found.add(new StoredObject(name, Files.size(root.resolve(name))));
        } catch (NoSuchFileException e) {
            // deleted since its folder was read
        }
    }

    /// The entries of a folder; none if it has just been deleted.
    private static List<Path> entries(Path folder) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
            stream.forEach(entries::add);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = file(name);
        Files.deleteIfExists(file);
        try {
            for (Path folder = file.getParent(); !folder.equals(root);
                    folder = folder.getParent()) {
                Files.deleteIfExists(folder);
            }
        } catch (DirectoryNotEmptyException e) {
            // only empty folders are deleted
        }
    }

    private Path file(String name) throws IOException {
        if (!Stream.of(name.split("/", -1)).allMatch(DirectoryTarget::isNameSegment)) {
            throw new IOException("not the name of an object: " + name);
        }
        requireRoot();
        return root.resolve(name);
    }

    /// Whether a text is a valid segment of an object's name. Excludes what file systems keep in a
    /// directory, such as `lost+found` and `.snapshot`.
    private static boolean isNameSegment(String part) {
        return NAME_SEGMENT.matcher(part).matches();
    }

    private void requireRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("the backup directory " + root
                    + " does not exist; create it, or mount its volume");
        }
    }
}
