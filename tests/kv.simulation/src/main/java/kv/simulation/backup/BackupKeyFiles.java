package kv.simulation.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The backup's encryption key files for each step of a key rotation. They are real files, not
/// simulated ones.
///
/// @param rotationSteps the files with the old key, both keys, both with the new one first, and the
///     new key. Empty if the backup is not encrypted
public record BackupKeyFiles(List<Path> rotationSteps) {

    /// No key files, for an unencrypted backup.
    public static final BackupKeyFiles NONE = new BackupKeyFiles(List.of());

    private static final String OLD_KEY = "A".repeat(43) + "=\n";
    private static final String NEW_KEY = "Q".repeat(43) + "=\n";

    /// Writes the key files into a directory.
    public static BackupKeyFiles createIn(Path directory) {
        try {
            return new BackupKeyFiles(List.of(
                    Files.writeString(directory.resolve("old.key"), OLD_KEY),
                    Files.writeString(directory.resolve("old-new.key"), OLD_KEY + NEW_KEY),
                    Files.writeString(directory.resolve("new-old.key"), NEW_KEY + OLD_KEY),
                    Files.writeString(directory.resolve("new.key"), NEW_KEY)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A key file with both the old and the new key; empty for an unencrypted backup.
    public Optional<Path> fileWithAllKeys() {
        return rotationSteps.stream().skip(1).findFirst();
    }
}
