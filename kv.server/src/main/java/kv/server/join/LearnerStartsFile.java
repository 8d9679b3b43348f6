package kv.server.join;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The file `member/learner.starts`. It exists while the member is a learner, because a start may
/// fail before it has read the member list. Errors are only logged: on a full disk, the start must
/// get far enough to delete the remains of a snapshot. One thread at a time.
record LearnerStartsFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(LearnerStartsFile.class);
    private static final int MAX_BYTES = 64;

    /// The starts in a row that have not succeeded.
    ///
    /// @param memoryBytes the member's memory at the last of these starts
    /// @param lastUnixMs the time of the last of these starts
    record Starts(int count, long memoryBytes, long lastUnixMs) {

        static final Starts NONE = new Starts(0, 0, 0);
    }

    boolean exists() {
        return files.exists(path);
    }

    Starts read() {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.sizeBytes(), MAX_BYTES));
            file.read(content, 0);
            String[] words = StandardCharsets.UTF_8.decode(content.flip()).toString().split("\\s");
            return new Starts(
                    Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
        } catch (IOException | BrokenStore | NumberFormatException | IndexOutOfBoundsException e) {
            warn(e);
            return Starts.NONE;
        }
    }

    void write(Starts starts) {
        try {
            files.replaceText(path,
                    starts.count() + " " + starts.memoryBytes() + " " + starts.lastUnixMs() + "\n");
        } catch (IOException | BrokenStore e) {
            warn(e);
        }
    }

    void delete() {
        try {
            files.delete(path);
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(Throwable failure) {
        LOG.warn("cannot count the starts of this learner", "path", path, "error", failure);
    }
}
