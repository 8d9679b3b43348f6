package kv.tck;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kv.tck.Recording.Content;

/// Tracks the file names, lengths and open descriptors below an initially empty directory. Turns
/// the system calls of a process into the steps of a [Recording], and ignores calls for other
/// files.
final class RecordedFiles {

    private final Path directory;
    private final Recording recording;
    private final Map<Entry, Content> names = new HashMap<>();
    private final Map<Content, Long> lengths = new HashMap<>();
    private final Map<Integer, OpenFile> openFiles = new HashMap<>();
    private final Map<Integer, Long> positions = new HashMap<>();

    private record Entry(Content folder, String name) {
    }

    private record OpenFile(Path path, Content content, boolean appends, boolean syncsEachWrite) {
    }

    RecordedFiles(Path directory, Recording recording) {
        this.directory = directory;
        this.recording = recording;
    }

    boolean contains(Path path) {
        return path.startsWith(directory);
    }

    boolean isOpen(int handle) {
        return openFiles.containsKey(handle);
    }

    /// Resolves `path` against the folder with the descriptor `folder`, if that descriptor is open.
    Path resolve(int folder, String path) {
        return (isOpen(folder) ? openFiles.get(folder).path().resolve(path) : Path.of(path))
                .normalize();
    }

    void open(Path path, String flags, int handle) {
        close(handle);
        if (!contains(path)) {
            return;
        }
        if (find(path) == null) {
            setEntry(path, new Content(false));
        }
        openFiles.put(handle, new OpenFile(path, find(path), flags.contains("O_APPEND"),
                flags.contains("O_SYNC") || flags.contains("O_DSYNC")));
        positions.put(handle, 0L);
        if (flags.contains("O_TRUNC")) {
            resize(handle, 0);
        }
    }

    void close(int handle) {
        openFiles.remove(handle);
        positions.remove(handle);
    }

    void seek(int handle, long position) {
        positions.replace(handle, position);
    }

    void skip(int handle, long bytes) {
        positions.computeIfPresent(handle, (key, position) -> position + bytes);
    }

    /// Records a write at the descriptor's current position, and advances the position.
    void write(int handle, byte[] bytes) {
        if (isOpen(handle)) {
            write(handle, positions.get(handle), bytes);
            skip(handle, bytes.length);
        }
    }

    void write(int handle, long offset, byte[] bytes) {
        OpenFile file = openFiles.get(handle);
        if (file == null) {
            return;
        }
        long at = file.appends() ? lengths.getOrDefault(file.content(), 0L) : offset;
        recording.steps().add(new Recording.Write(file.content(), at, bytes));
        lengths.merge(file.content(), at + bytes.length, Math::max);
        if (file.syncsEachWrite()) {
            sync(handle, recording.steps().size());
        }
    }

    void resize(int handle, long size) {
        if (isOpen(handle)) {
            recording.steps().add(new Recording.Resize(openFiles.get(handle).content(), size));
            lengths.put(openFiles.get(handle).content(), size);
        }
    }

    void sync(int handle, int began) {
        if (isOpen(handle)) {
            recording.steps().add(new Recording.Sync(openFiles.get(handle).content(), began));
        }
    }

    void createFolder(Path path) {
        setEntry(path, new Content(true));
    }

    void rename(Path from, Path to) {
        if (contains(from)) {
            setEntry(to, find(from));
            delete(from);
        }
    }

    void delete(Path path) {
        setEntry(path, null);
    }

    private void setEntry(Path path, Content content) {
        if (contains(path) && !path.equals(directory)) {
            Entry entry = entry(path);
            names.put(entry, content);
            recording.steps().add(new Recording.Name(entry.folder(), entry.name(), content));
        }
    }

    /// The file or folder with this path below the directory, or null.
    private Content find(Path path) {
        return path.equals(directory) ? recording.root() : names.get(entry(path));
    }

    private Entry entry(Path path) {
        return new Entry(find(path.getParent()), path.getFileName().toString());
    }
}
