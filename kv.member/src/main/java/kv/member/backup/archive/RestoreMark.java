package kv.member.backup.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The file that a restore leaves in the data directory to tell the new member which backup history
/// its data comes from.
///
/// @param index the last restored entry of the history
public record RestoreMark(String historyId, long index) {

    private static final int MAX_BYTES = 256;
    private static final Pattern CONTENT = Pattern.compile("([\\w-]+) (\\d{1,18})\n");

    /// Reads the restore mark of a data directory; empty if it is missing or incomplete, which only
    /// leaves the lineage unknown.
    public static Optional<RestoreMark> read(FileAccess files, Path dataDirectory) {
        try (StoreFile file = files.open(DataDirectory.restoreMark(dataDirectory), OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
            file.read(content, 0);
            return Optional.of(CONTENT.matcher(StandardCharsets.UTF_8.decode(content.flip())))
                    .filter(Matcher::matches)
                    .map(words -> new RestoreMark(words.group(1), Long.parseLong(words.group(2))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Creates the file in a restored data directory.
    public void write(FileAccess files, Path dataDirectory) throws IOException {
        files.replaceText(DataDirectory.restoreMark(dataDirectory), historyId + " " + index + "\n");
    }
}
