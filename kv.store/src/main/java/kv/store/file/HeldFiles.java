package kv.store.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.api.spi.storage.StorageProvider;

/// The disk as a running member sees it. The data directory, `member` and the log's directory are
/// held open from their first use, and paths below them lead into those directories, whatever has
/// their names by then. So a restore that does not wait for the stop damages neither copy.
///
/// Callers pass the operator's paths, and get them back in exceptions. Any thread.
public final class HeldFiles implements FileAccess, AutoCloseable {

    private static final FileAccess DISK = DiskFiles.INSTANCE;

    private final Descriptors descriptors;
    private final Set<Path> pathsToHold = new HashSet<>();
    private final Map<Path, HeldDirectory> held = new ConcurrentHashMap<>();
    /// The held directories and those of open engines, each after its parent.
    private final List<HeldDirectory> watched = new CopyOnWriteArrayList<>();
    private boolean closed;

    /// Opens nothing yet, so the directories need not exist.
    public HeldFiles(Path dataDirectory, Path walDirectory) {
        this(dataDirectory, walDirectory, Descriptors.OWN);
    }

    HeldFiles(Path dataDirectory, Path walDirectory, Descriptors descriptors) {
        this.descriptors = descriptors;
        for (Path path : List.of(dataDirectory, dataDirectory.resolve("member"), walDirectory)) {
            pathsToHold.add(absolute(path));
            pathsToHold.add(absolute(path).normalize()); // as DataDirectory spells it
        }
    }

    /// Keeps `..`, because its meaning depends on symbolic links.
    private static Path absolute(Path path) {
        Path absolute = path.toAbsolutePath();
        return absolute.toString().contains("..") ? absolute : absolute.normalize();
    }

    /// Returns a provider whose engines stay in their directories too, if the plugin allows that.
    public StorageProvider holdEngines(StorageProvider provider) {
        return new HeldEngines(provider, this);
    }

    /// What has happened, if a directory was moved, replaced or deleted.
    public Optional<BrokenStore> findChange() {
        return watched.stream().flatMap(directory -> directory.findChange().stream()).findFirst();
    }

    @Override
    public <T> T withPath(Path path, PathAction<T> action) throws IOException {
        Path file = absolute(path);
        HeldDirectory directory = nearestHeld(file);
        return directory == null ? action.run(path) : directory.withPath(file, action);
    }

    /// @return null if neither the path nor any of its parents is held
    private HeldDirectory nearestHeld(Path file) throws IOException {
        for (Path path = file; path != null; path = path.getParent()) {
            if (pathsToHold.contains(path) && (held.containsKey(path) || holdIfPresent(path))) {
                return held.get(path);
            }
        }
        return null;
    }

    private synchronized boolean holdIfPresent(Path path) throws IOException {
        if (closed) {
            throw HeldDirectory.stopped(path);
        }
        if (!held.containsKey(path) && throughParent(path, Files::isDirectory)) {
            held.put(path, hold(path));
        }
        return held.containsKey(path);
    }

    /// Opens a directory, and watches it until the caller closes it.
    HeldDirectory hold(Path directory) throws IOException {
        Path path = absolute(directory);
        HeldDirectory opened =
                throughParent(path, reached -> new HeldDirectory(path, reached, descriptors));
        watched.removeIf(HeldDirectory::isClosed);
        watched.add(opened);
        return opened;
    }

    private <T> T throughParent(Path path, PathAction<T> action) throws IOException {
        HeldDirectory parent = nearestHeld(path.getParent());
        return parent == null ? action.run(path) : parent.withPath(path, action);
    }

    private interface PathChange {
        void run(Path reached) throws IOException;
    }

    private void change(Path path, PathChange change) throws IOException {
        withPath(path, reached -> {
            change.run(reached);
            return null;
        });
    }

    @Override
    public StoreFile open(Path file, OpenMode mode) throws IOException {
        StoreFile opened = withPath(file, reached -> DISK.open(reached, mode));
        opened.renamed(file);
        return opened;
    }

    @Override
    public boolean exists(Path path) {
        try {
            return withPath(path, DISK::exists);
        } catch (IOException unreachable) {
            return DISK.exists(path); // any use of the file reports the reason
        }
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return withPath(directory, DISK::list);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        change(directory, DISK::createDirectories);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change(from, source -> change(to, target -> DISK.rename(source, target)));
    }

    @Override
    public void delete(Path path) throws IOException {
        change(path, DISK::delete);
    }

    @Override
    public void deleteGradually(Path file) throws IOException {
        change(file, DISK::deleteGradually);
    }

    @Override
    public void replaceGradually(Path from, Path to) throws IOException {
        change(from, source -> change(to, target -> DISK.replaceGradually(source, target)));
    }

    @Override
    public boolean link(Path file, Path other) throws IOException {
        return withPath(file, source -> withPath(other, target -> DISK.link(source, target)));
    }

    @Override
    public void syncDirectory(Path directory) {
        DiskFiles.syncDirectory(this, directory);
    }

    @Override
    public Optional<String> permissions(Path path) {
        return DISK.permissions(path);
    }

    @Override
    public long freeBytes(Path path) throws IOException {
        return withPath(path, DISK::freeBytes);
    }

    /// From now on, a thread that has outlived the member can change nothing in its directories.
    @Override
    public synchronized void close() {
        closed = true;
        held.values().forEach(HeldDirectory::close);
    }
}
