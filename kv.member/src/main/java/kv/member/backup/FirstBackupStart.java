package kv.member.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The time at which a member first ran with a backup on its present data. A history that ended
/// earlier may belong to a lost cluster, even if it has the same cluster id.
final class FirstBackupStart {

    private static final int MAX_BYTES = 32;

    private FirstBackupStart() {
    }

    /// Reads the time of the first start from the data directory, or records it there. If the file
    /// is lost or truncated, the result is the current time, which only makes the retention keep
    /// more histories.
    static long timeMs(FileAccess files, Path dataDirectory, long nowMs) {
        Path path = DataDirectory.firstBackupStart(dataDirectory);
        try (StoreFile file = files.open(path, OpenMode.CREATE)) {
            ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
            file.read(content, 0);
            String text = StandardCharsets.US_ASCII.decode(content.flip()).toString();
            if (text.matches("\\d{1,18}\n")) {
                return Long.parseLong(text.strip());
            }
            files.replaceText(path, nowMs + "\n");
        } catch (IOException e) {
            // The member runs without the file, as after its loss.
        }
        return nowMs;
    }
}
