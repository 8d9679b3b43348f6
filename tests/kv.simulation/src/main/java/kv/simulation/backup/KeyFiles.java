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
/// @param steps the files with the old key, both keys, both with the new one first, and the new
///     key. Empty if the backup is not encrypted
public record KeyFiles(List<Path> steps) {

    /// No key files, for an unencrypted backup.
    public static final KeyFiles NONE = new KeyFiles(List.of());

    private static final String OLD = "A".repeat(43) + "=\n";
    private static final String NEW = "Q".repeat(43) + "=\n";

    /// Writes the key files into a directory.
    public static KeyFiles in(Path directory) {
        try {
            return new KeyFiles(List.of(Files.writeString(directory.resolve("old.key"), OLD),
                    Files.writeString(directory.resolve("old-new.key"), OLD + NEW),
                    Files.writeString(directory.resolve("new-old.key"), NEW + OLD),
                    Files.writeString(directory.resolve("new.key"), NEW)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A key file with both the old and the new key; empty for an unencrypted backup.
    public Optional<Path> all() {
        return steps.stream().skip(1).findFirst();
    }
}
