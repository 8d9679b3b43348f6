package kv.member.upkeep;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The [DataVerdict] on disk: one line with its kind and revision, and no file while it is clear.
/// Any thread that may block.
final class DataVerdictFile {

    private static final Log LOG = Log.of(DataVerdictFile.class);
    private static final int MAX_BYTES = 64;

    private final FileAccess files;
    private final Path path;

    DataVerdictFile(FileAccess files, Path dataDirectory) {
        this.files = files;
        path = DataDirectory.verdict(dataDirectory);
    }

    /// Reads the stored verdict. An unreadable file counts as a contradiction, which ends when a
    /// majority next agrees with this member.
    DataVerdict read() {
        if (!files.exists(path)) {
            return DataVerdict.NONE;
        }
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
            file.read(content, 0);
            String text = StandardCharsets.US_ASCII.decode(content.flip()).toString();
            if (!text.matches("(contradicted|trusted) \\d{1,18}\n")) {
                throw new IOException("it has an unknown format");
            }
            String[] words = text.strip().toUpperCase(Locale.ROOT).split(" ");
            return new DataVerdict(DataVerdict.Kind.valueOf(words[0]), Long.parseLong(words[1]));
        } catch (BrokenStore | IOException | UncheckedIOException failed) {
            LOG.warn("could not read the verdict on this member's data",
                    "path", path, "error", failed.getMessage());
            return new DataVerdict(DataVerdict.Kind.CONTRADICTED, 0);
        }
    }

    /// Stores the verdict durably, or logs why it cannot.
    ///
    /// @param current supplies the verdict under the lock, so that an older verdict never replaces
    ///     a newer one
    /// @return whether the verdict is stored
    synchronized boolean write(Supplier<DataVerdict> current) {
        DataVerdict verdict = current.get();
        try {
            if (verdict.kind() != DataVerdict.Kind.CLEAR) {
                files.replaceText(path, verdict.kind().name().toLowerCase(Locale.ROOT) + " "
                        + verdict.revision() + "\n");
            } else if (files.exists(path)) {
                files.delete(path);
                files.syncDirectory(path.getParent());
            }
            return true;
        } catch (BrokenStore | IOException | UncheckedIOException failed) {
            LOG.warn("could not store the verdict on this member's data, so a restart may lose it",
                    "path", path, "error", failed.getMessage());
            return false;
        }
    }
}
